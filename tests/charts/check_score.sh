#!/usr/bin/env bash
# What kube-score says of the chart. Exit code 77, "skipped", where there is no kube-score or helm.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
PATH=$PATH:${BALLAST_K8S:-$HOME/.cache/ballast-k8s}/bin
if ! command -v helm >/dev/null || ! command -v kube-score >/dev/null; then
  echo "skipped: there is no helm or no kube-score; tests/k8s/build makes them with Go"
  exit 77
fi

# What it wants and is not good for a broker, or for this chart:
options=(
  --ignore-container-cpu-limit                                  # a throttled broker falls out of the ISR
  --ignore-test container-ephemeral-storage-request-and-limit   # nothing is written there but the log, which kubelet rotates; a limit would evict a broker for it
  --ignore-test container-image-pull-policy                     # tags are versions, and images may be imported
  --ignore-test pod-probes-identical                            # a coordinator that answers can do all it does
  --ignore-test pod-networkpolicy                               # the chart's are about who gets in, not out
  --ignore-test poddisruptionbudget-has-policy                  # the coordinator sets maxUnavailable
  --ignore-test deployment-replicas                             # there is one coordinator
  --ignore-test deployment-strategy                             # and never two
)
helm template demo "$here/../../charts/ballast" --kube-version 1.34.0 --set kafka.version=3.9.2,networkPolicy.enabled=true,controllers.replicas=3 |
  kube-score score - --kubernetes-version v1.34 --exit-one-on-warning --output-format ci "${options[@]}"
