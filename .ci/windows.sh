#!/usr/bin/env bash
# Follow the README under Wine, in a clone of the last commit, with Windows' Python, uv and Node.js: `make test-windows`.
# This is a release check. It needs Wine 10, micromamba and ../shared. The tools are kept in WORK (default: .build/windows).
set -euo pipefail
work=${WORK:-$PWD/.build/windows}
setup=../shared/tools/windows_python.sh
version=$(wine --version 2>/dev/null | sed -E 's/wine-([0-9]+).*/\1/') || version=0
if [ "$version" -lt 10 ] || ! command -v micromamba >/dev/null || [ ! -e $setup ]; then
    echo "This check needs Wine 10 or newer (uv and Node.js 24 crash under Wine 8), micromamba and $setup." >&2
    exit 1
fi

# Under Wine, Python's standard streams must be pipes.
piped() {
    : | "$@" 2>&1 | cat
}

mkdir -p "$work"
PATH=$PWD/.build/uv/bin:$PATH piped sh $setup "$work" --version
.ci/uv.sh pip install --quiet --target "$work/uv" --python-platform windows -r .ci/requirements-uv.txt
.venv/bin/synod simulate classroom --seed 7 --json >"$work/linux.json"

# Wine's C library lacks functions that NumPy calls, so Python uses Microsoft's, which is installed beside it.
export WINEPREFIX=$work/wine WINEDEBUG=-all WINEDLLOVERRIDES='mscoree=;mshtml=;ucrtbase=n,b' LANG=C.UTF-8
export WINEPATH="Z:$work/uv/bin" UV_PYTHON="Z:$work/python/python.exe"
unset DISPLAY UV PYTHONDONTWRITEBYTECODE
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
