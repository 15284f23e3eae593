#!/usr/bin/env bash
# Builds the images and installs the chart on a real Kubernetes node. Exit code 77, "skipped", without
# root or where tests/k8s/build was not run.
# shellcheck disable=SC2317  # functions that are called by their names
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
# shellcheck source=tests/k8s/rig.sh
source "$here/rig.sh"
# shellcheck source=tests/k8s/release.sh
source "$here/release.sh"
steps=(install public_cas)

public_cas() {
  check "a broker's pod has the public CAs" \
    kube exec demo-kafka-0 -- grep -q 'BEGIN CERTIFICATE' /etc/ssl/certs/ca-certificates.crt
}

run_steps '' "$@"
