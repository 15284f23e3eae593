#!/usr/bin/env bash
# Builds the images and installs the chart on a real Kubernetes node. Exit code 77, "skipped", without
# root or where tests/k8s/build was not run.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
# shellcheck source=tests/k8s/rig.sh
source "$here/rig.sh"
# shellcheck source=tests/k8s/release.sh
source "$here/release.sh"
steps=(install)

run_steps '' "$@"
