"""A manifest and conformance cases that several tests of the command line use."""

WEB = """\
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: web, image: "web:1"}]}
"""
NODE = {"metadata": {"name": "n"}}
FITS = {
    "id": "one",
    "plugin": "NodeName",
    "extension_point": "filter",
    "nodes": [NODE],
    "pod": {"spec": {"nodeName": "n"}},
    "expected": {"fits": True, "code": "Success", "reasons": []},
}
WRONG = FITS | {"id": "two", "pod": {"spec": {"nodeName": "m"}}}
UNKNOWN = FITS | {"id": "three", "plugin": "VolumeBinding"}
