# Runs the stages that are given as arguments. Standard output is reserved for JSON.
#
# ROOT is the build's directory. The lists of packages are next to this script and, in stages that
# have network access, so are the passwords. No code of a package runs while they are downloaded.
set -euf
umask 022

given=$(dirname "$0")
prefix=$ROOT/env
work=$ROOT/work
mkdir -p "$work"
cd "$work"

export HOME="$work" TMPDIR="$work" MAMBA_ROOT_PREFIX="$work/mamba" NETRC="$given/netrc"
export PIP_CONFIG_FILE=/dev/null PIP_DISABLE_PIP_VERSION_CHECK=1 PIP_NO_CACHE_DIR=1 PIP_NO_INPUT=1
export PIP_PROGRESS_BAR=off PIP_RETRIES=2 PIP_ROOT_USER_ACTION=ignore
# Building a source distribution would run its code, with unlocked build dependencies.
export PIP_ONLY_BINARY=:all:

if [ -f "$given/proxy" ]; then
    https_proxy=$(cat "$given/proxy")
    export https_proxy http_proxy="$https_proxy"
fi
if [ -f "$given/pip.pem" ]; then
    # This variable would take precedence over pip's option.
    export PIP_CERT="$given/pip.pem" REQUESTS_CA_BUNDLE="$given/pip.pem"
fi
trusted=${SSL_CERT_FILE:-}
[ ! -f "$given/conda.pem" ] || trusted=$given/conda.pem

conda_create() {
    "$MICROMAMBA" create --yes --no-rc --log-level error \
        ${trusted:+--ssl-verify "$trusted"} "$@"
}

conda_solve() {
    set --
    while read -r channel; do set -- "$@" --channel "$CONDA_MIRROR/$channel"; done <"$given/channels"
    while read -r package; do set -- "$@" "$package"; done <"$given/conda"
    set -- --prefix "$work/unused" --dry-run --channel-alias "$CONDA_MIRROR" --override-channels \
        --strict-channel-priority "$@"
    # Only the text output explains a conflict.
    conda_create --json "$@" || { conda_create "$@" >/dev/null; exit 1; }
}

conda_download() {
    {
        echo @EXPLICIT
        while read -r package; do printf '%s/%s\n' "$CONDA_MIRROR" "$package"; done <"$given/conda"
    } >explicit.txt
    echo "downloading conda packages: $(wc -l <"$given/conda")" >&2
    conda_create --prefix "$work/unused" --file explicit.txt --download-only >/dev/null
}

# Copies, because the downloaded files may belong to another user.
conda_install() {
    echo "installing conda packages" >&2
    conda_create --prefix "$prefix" --file explicit.txt --offline --always-copy >/dev/null
}

pip_create() {
    "$PYTHON" -m venv pip >&2
}

pip_solve() {
    if [ -f explicit.txt ]; then
        "$prefix/bin/python" -m pip install --dry-run --report report.json -r "$given/pip" >&2
    else
        pip/bin/python -m pip install --dry-run --report report.json -r "$given/pip" \
            --ignore-installed >&2
    fi
    cat report.json
}

pip_download() {
    pip/bin/python -m pip download --dest wheels --python-version "$VERSION" --no-deps \
        --require-hashes -r "$given/pip" >&2
}

venv_create() {
    "$PYTHON" -m venv --without-pip "$prefix" >&2
}

pip_install() {
    set -- install --no-index --find-links wheels --no-deps --require-hashes \
        --no-warn-script-location -r "$given/pip"
    if [ -f explicit.txt ]; then
        "$prefix/bin/python" -m pip "$@" >&2
    else
        pip/bin/python -m pip --python "$prefix/bin/python" "$@" >&2
    fi
}

# Each sandbox can have another user. The directory is inside the private home.
share() {
    chmod -R a+rwX "$work"
}

finish() {
    chmod -R u+rwX,go+rX,go-w,a-s "$prefix"
}

for stage; do "$stage"; done
