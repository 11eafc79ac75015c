#!/usr/bin/env bash
# Follow the README under Wine, in a clone of the last commit, with Windows' Python, uv and Node.js: `make test-windows`.
# This is a release check. It needs Wine 10 and micromamba. The tools are kept in WORK (default: .build/windows).
set -euo pipefail
work=${WORK:-$PWD/.build/windows}
python=$(<.python-version)
version=$(wine --version 2>/dev/null | sed -E 's/wine-([0-9]+).*/\1/') || version=0
if [ "$version" -lt 10 ] || ! command -v micromamba >/dev/null; then
    echo "This check needs Wine 10 or newer (uv and Node.js 24 crash under Wine 8) and micromamba." >&2
    exit 1
fi

# Under Wine, Python's standard streams must be pipes.
piped() {
    : | "$@" 2>&1 | cat
}

mkdir -p "$work"
if [ ! -e "$work/python$python/python.exe" ]; then
    micromamba create --yes --quiet --prefix "$work/python$python" --platform win-64 --channel conda-forge \
        "python=$python.*=*_cp${python/./}" || {
        echo "Could not install Python $python for Windows from conda-forge." >&2
        exit 1
    }
fi
.ci/uv.sh pip install --quiet --target "$work/uv" --python-platform windows -r .ci/requirements-uv.txt
.venv/bin/synod simulate classroom --seed 7 --json >"$work/linux.json"

export WINEPREFIX=$work/wine WINEDEBUG=-all WINEDLLOVERRIDES='mscoree=;mshtml=;winemenubuilder.exe=d' LANG=C.UTF-8
unset DISPLAY UV PYTHONDONTWRITEBYTECODE
piped wine winecfg -v win10

# Wine's C library lacks functions that NumPy calls, so Python uses Microsoft's, which is installed beside it.
WINEDLLOVERRIDES+=';ucrtbase=n,b'
export WINEPATH="Z:$work/uv/bin" UV_PYTHON="Z:$work/python$python/python.exe"
clone="$WINEPREFIX/drive_c/My Courses/synod"
rm -rf "$clone"
git clone --quiet --no-checkout --config core.autocrlf=true --config core.fileMode=false . "$clone"
cd "$clone"

# Override .gitattributes, because a clone from before that file still has CRLF.
echo '* text=auto eol=crlf' >.git/info/attributes
git reset --quiet --hard
piped wine uv run python -m tests.setup.journey "Z:$work/linux.json"
[ -z "$(git status --porcelain)" ] || { git status --short; exit 1; }

rm .git/info/attributes .git/index
git reset --quiet --hard
piped wine uv run --group test .ci/stages.py --maxfail=0
