#!/usr/bin/env bash
# Run `make test` on the last commit as a new user does: in a clone with nothing beside it, with an empty home directory,
# without root, and with no variables except those that lead to the package registries.
set -euo pipefail
home=$(mktemp -d /tmp/synod-user.XXXXXX)
clone="$home/my synod"  # Paths often have spaces.
trap 'rm -rf "$home"' EXIT
git -c advice.detachedHead=false clone --quiet --no-hardlinks . "$clone"
mkdir "$home/tmp"

variables=("HOME=$home" "TMPDIR=$home/tmp" PATH=/usr/local/bin:/usr/bin:/bin LANG=C.UTF-8)
for name in $(compgen -e | grep -iE '_proxy$|^SSL_CERT_|_CA_(CERTS|BUNDLE)$|^(PIP|UV)_.*(INDEX|CERT|TIMEOUT)|^npm_config_registry$'); do
    variables+=("$name=${!name}")
done
unprivileged=()
if [ "$(id -u)" -eq 0 ]; then
    chown -R nobody: "$home"
    unprivileged=(setpriv --reuid=nobody "--regid=$(id -g nobody)" --clear-groups --no-new-privs)
fi

status=0
(cd "$clone" && ${unprivileged[@]+"${unprivileged[@]}"} env -i "${variables[@]}" make test "MAXFAIL=${MAXFAIL:-}") || status=$?
rm -rf .build/plain-clone && mkdir -p .build && cp -r "$clone/.build/stages" .build/plain-clone
if grep -E '^SKIPPED|Tests .* skipped' .build/plain-clone/*.log; then
    echo "CI runs the quick tests only here, so none may be skipped. Mark these tests slow." >&2
    exit 1
fi
exit $status
