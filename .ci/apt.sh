#!/usr/bin/env bash
# Install Debian packages if ALLOW_APT is set, or else print the command to run: `.ci/apt.sh REQUIRED_BY PACKAGE...`.
# With `--unpack FOLDER` first, only extract their files into that folder, without dependencies.
set -euo pipefail
folder=
if [ "$1" = --unpack ]; then
    folder=$2
    shift 2
fi
required_by=$1
shift

if ! command -v apt-get >/dev/null; then
    echo "$required_by needs $* (Debian package names), but apt-get was not found. Install your system's equivalents, then run make again." >&2
    exit 1
elif [ -z "$folder${ALLOW_APT:-}" ]; then
    echo "$required_by needs $*. Run 'sudo apt install $*', then run make again." >&2
    exit 1
elif [ -n "$folder" ] || [ "$(id -u)" -eq 0 ]; then
    as_root=()
elif sudo -n true 2>/dev/null; then
    as_root=(sudo -n)
else
    echo "$required_by needs $*, which only root can install. Run 'sudo apt install $*', then run make again." >&2
    exit 1
fi
echo "system packages: installing $*"
mkdir -p .build
install() {
    ${as_root[@]+"${as_root[@]}"} env DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends "$@"
}
unpack() {
    # This has its own package lists, so that it cannot collide with the lock of another stage's apt-get.
    local work=$PWD/$folder.partial package
    local apt=(apt-get -qq -o Acquire::Retries=3 -o "Dir::State::Lists=$work/lists" -o "Dir::Cache=$work/cache")
    rm -rf "$work" && mkdir -p "$work/lists/partial" "$work/cache" "$work/files" || return
    "${apt[@]}" update && (cd "$work" && "${apt[@]}" download "$@") || return
    for package in "$work"/*.deb; do
        dpkg-deb --extract "$package" "$work/files" || return
    done
    rm -rf "$folder" && mv "$work/files" "$folder" && rm -rf "$work"
}
log=.build/apt${folder:+-unpack}.log
if [ -n "$folder" ]; then unpack "$@"; else ${as_root[@]+"${as_root[@]}"} apt-get update -qq && install "$@"; fi >"$log" 2>&1 ||
    { tail -n 30 "$log" >&2; echo "apt-get could not install $* (see the output above)." >&2; exit 1; }
