"""The controls of the baseline level. Each returns a violation, or None."""

from __future__ import annotations

from app.orchestration.pod_security.subject import Subject, Violation, at, inflect, named, quoted

CAPABILITIES = (
    "AUDIT_WRITE CHOWN DAC_OVERRIDE FOWNER FSETID KILL MKNOD NET_BIND_SERVICE SETFCAP SETGID SETPCAP SETUID SYS_CHROOT"
).split()
PROFILE_TYPES = ("RuntimeDefault", "Localhost")
SELINUX_TYPES = {
    "": 0,
    "container_t": 0,
    "container_init_t": 0,
    "container_kvm_t": 0,
    "container_engine_t": 31,
}
"""The allowed types, and the minor version that first allowed each."""
SYSCTLS = {
    "kernel.shm_rmid_forced": 0,
    "net.ipv4.ip_local_port_range": 0,
    "net.ipv4.ip_unprivileged_port_start": 0,
    "net.ipv4.ping_group_range": 0,
    "net.ipv4.tcp_syncookies": 0,
    "net.ipv4.ip_local_reserved_ports": 27,
    "net.ipv4.tcp_fin_timeout": 29,
    "net.ipv4.tcp_keepalive_intvl": 29,
    "net.ipv4.tcp_keepalive_probes": 29,
    "net.ipv4.tcp_keepalive_time": 29,
    "net.ipv4.tcp_rmem": 32,
    "net.ipv4.tcp_wmem": 32,
}
"""The allowed sysctls, likewise."""
_APP_ARMOR = "container.apparmor.security.beta.kubernetes.io/"
_HANDLERS = ("livenessProbe", "readinessProbe", "startupProbe", "lifecycle.postStart", "lifecycle.preStop")


def app_armor(pod: Subject) -> Violation | None:
    setters, types = pod.setters("appArmorProfile.type", lambda value: value not in PROFILE_TYPES)
    annotations = sorted(
        f'{key}="{value}"'
        for key, value in pod.annotations.items()
        if key.startswith(_APP_ARMOR)
        and value not in ("", "runtime/default")
        and not value.startswith("localhost/")
    )
    setters += [inflect(annotations, "annotation")] if annotations else []
    values = [*sorted(set(types)), *annotations]
    detail = f"{' and '.join(setters)} must not set AppArmor profile type to {quoted(values)}"
    return Violation(inflect(values, "forbidden AppArmor profile"), detail) if values else None


def added_capabilities(pod: Subject, allowed: list[str]) -> str:
    """Describe the added capabilities that are not allowed, or return ""."""
    added = pod.where("capabilities.add", lambda names: any(name not in allowed for name in names or ()))
    names = sorted({name or "" for names in added.values() for name in names if name not in allowed})
    return (
        f"{named(added)} must not include {quoted(names)} in securityContext.capabilities.add"
        if added
        else ""
    )


def capabilities(pod: Subject) -> Violation | None:
    detail = added_capabilities(pod, CAPABILITIES)
    return Violation("non-default capabilities", detail) if detail else None


def host_namespaces(pod: Subject) -> Violation | None:
    used = [f"{name}=true" for name in ("hostNetwork", "hostPID", "hostIPC") if pod.spec.get(name)]
    return Violation("host namespaces", ", ".join(used)) if used else None


def host_path_volumes(pod: Subject) -> Violation | None:
    names = [volume["name"] for volume in pod.spec.get("volumes", ()) if "hostPath" in volume]
    return Violation("hostPath volumes", named(names, "volume")) if names else None


def _uses(reason: str, values: dict[str, list[str]]) -> Violation | None:
    """Build a violation from the forbidden values of each container."""
    names = [name for name, own in values.items() if own]
    found = sorted({value for own in values.values() for value in own})
    detail = f"{named(names)} {inflect(names, 'uses', 'use')} {inflect(found, reason)} {', '.join(found)}"
    return Violation(reason, detail) if names else None


def host_ports(pod: Subject) -> Violation | None:
    field = "containerPort" if pod.spec.get("hostNetwork") else "hostPort"
    ports = {
        container["name"]: [str(port[field]) for port in container.get("ports", ()) if port.get(field)]
        for container in pod.containers
    }
    return _uses("hostPort", ports)


def probe_hosts(pod: Subject) -> Violation | None:
    paths = [f"{handler}.{action}.host" for handler in _HANDLERS for action in ("httpGet", "tcpSocket")]
    hosts = {
        container["name"]: [quoted([host]) for path in paths if (host := at(container, path))]
        for container in sorted(pod.containers, key=lambda container: container["name"])
    }
    return _uses("probe or lifecycle host", hosts) if pod.minor >= 34 else None


def privileged(pod: Subject) -> Violation | None:
    names = pod.where("privileged", bool)
    return (
        Violation("privileged", f"{named(names)} must not set securityContext.privileged=true")
        if names
        else None
    )


def any_proc_mount(pod: Subject) -> Violation | None:
    types = pod.where("procMount", lambda value: value not in (None, "Default"))
    detail = f"{named(types)} must not set securityContext.procMount to {quoted(sorted(set(types.values())))}"
    return Violation("procMount", detail) if types else None


def proc_mount(pod: Subject) -> Violation | None:
    return None if pod.has_user_namespace else any_proc_mount(pod)


def se_linux(pod: Subject) -> Violation | None:
    def is_forbidden(type_: str) -> bool:
        return type_ not in SELINUX_TYPES or SELINUX_TYPES[type_] > pod.minor

    setters, options = pod.setters(
        "seLinuxOptions", lambda it: is_forbidden(it.get("type", "")) or it.get("user") or it.get("role")
    )
    types = sorted({it["type"] for it in options if is_forbidden(it.get("type", ""))})
    problems = [named(types, "type")] if types else []
    problems += [
        f"{field} may not be set" for field in ("user", "role") if any(it.get(field) for it in options)
    ]
    detail = f"{' and '.join(setters)} set forbidden securityContext.seLinuxOptions: {'; '.join(problems)}"
    return Violation("seLinuxOptions", detail) if setters else None


def seccomp_type(pod: Subject) -> Violation | None:
    setters, types = pod.setters("seccompProfile.type", lambda value: value not in PROFILE_TYPES)
    detail = f"{' and '.join(setters)} must not set securityContext.seccompProfile.type to {quoted(sorted(set(types)))}"
    return Violation("seccompProfile", detail) if setters else None


def seccomp(pod: Subject) -> Violation | None:
    """Check the fields, or before v1.19 the annotations."""
    if pod.minor >= 19:
        return seccomp_type(pod)
    keys = [
        f"container.seccomp.security.alpha.kubernetes.io/{container['name']}" for container in pod.containers
    ]
    found = sorted(
        f'{key}="{value}"'
        for key in ("seccomp.security.alpha.kubernetes.io/pod", *keys)
        if (value := pod.annotations.get(key, "runtime/default")) not in ("runtime/default", "docker/default")
        and not value.startswith("localhost/")
    )
    return (
        Violation("seccompProfile", f"forbidden {inflect(found, 'annotation')} {', '.join(found)}")
        if found
        else None
    )


def sysctls(pod: Subject) -> Violation | None:
    names = [at(sysctl, "name") or "" for sysctl in at(pod.spec, "securityContext.sysctls") or ()]
    forbidden = [name for name in names if name not in SYSCTLS or SYSCTLS[name] > pod.minor]
    return Violation("forbidden sysctls", ", ".join(forbidden)) if forbidden else None


def host_process(pod: Subject) -> Violation | None:
    setters, _ = pod.setters("windowsOptions.hostProcess", bool)
    detail = f"{' and '.join(setters)} must not set securityContext.windowsOptions.hostProcess=true"
    return Violation("hostProcess", detail) if setters else None
