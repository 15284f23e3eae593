#!/usr/bin/env bash
# Pushes a release to a registry in the node's network, and installs its charts from there.
# BALLAST_RELEASE can name a directory from images/release with Kafka 4.4.0, which saves the build.
# The exit code is 77, "skipped", without root or where tests/k8s/build was not run.
# shellcheck disable=SC2317  # functions that are called by their names
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
# shellcheck source=tests/k8s/rig.sh
source "$here/rig.sh"
# shellcheck source=tests/k8s/release.sh
source "$here/release.sh"
steps=(published)
imports_images=no
registry=127.0.0.1:5000/team/ballast
version=$(sed -n 's/^version: //p' "$chart/Chart.yaml")

# It is not installed, because Debian would start it on all addresses.
start_registry() {
  (cd "$work" && apt-get -qq download docker-registry && dpkg-deb --extract docker-registry_*.deb registry)
  printf '%s\n' 'version: 0.1' "storage: {filesystem: {rootdirectory: $work/blobs}}" \
    "http: {addr: '${registry%%/*}'}" >"$work/registry.yaml"
  nsenter --target "$(node_pid)" --net setpriv --pdeathsig KILL \
    "$work/registry/usr/bin/docker-registry" serve "$work/registry.yaml" >"$work/registry.log" 2>&1 &
  until_true 30 "the registry" in_node curl -sf "http://${registry%%/*}/v2/"
}

push() {
  in_node "$here/../../images/release" --yes --no-build --output "$release" --push "$registry" --plain-http "$@"
}

from_registry() { # VERB NAME CHART [OPTION...]
  in_node helm "$1" "$2" "oci://$registry/charts/$3" --version "$version" --plain-http "${@:4}"
}

pushed_architectures() { # IMAGE
  in_node skopeo inspect --raw --tls-verify=false "docker://$registry/$1" | jq -r '.manifests[].platform.architecture' | sort | xargs
}

selected_architectures() {
  kube get pods --output json | jq -r '.items[].spec | .nodeSelector["kubernetes.io/arch"] //
    (.affinity.nodeAffinity[].nodeSelectorTerms[].matchExpressions[].values | join(" "))' | sort -u
}

keeps_own_affinity() {
  local term='{"matchExpressions": [{"key": "own-label", "operator": "Exists"}]}' rendered
  rendered=$(from_registry template demo ballast --show-only templates/coordinator.yaml \
    --set 'kafka.version=4.4.0,image.architecture={amd64,arm64}' \
    --set-json "coordinator.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms=[$term,$term]")
  [ "$(grep -oE 'own-label|arm64' <<<"$rendered" | xargs)" = 'own-label arm64 own-label arm64' ]
}

published() {
  local built node=node:$version-kafka-4.4.0
  release=${BALLAST_RELEASE:-$work/release}
  [ -d "$release" ] || "$here/../../images/release" --yes --kafka 4.4.0 --output "$release"
  built=$(printf '%s\n' "$release"/ballast-coordinator-*.tar | sed 's/.*-//; s/.tar$//' | xargs)
  check "the checksums match" env -C "$release" sha256sum --check SHA256SUMS
  check "every SBOM lists the agent" jq -es 'all(any(.packages[]; .name == "ballast-agent"))' "$release"/*.spdx.json
  start_registry
  check "the release is pushed" push
  check "each tag has $built" test "$(pushed_architectures "$node"), $(pushed_architectures "coordinator:$version")" = "$built, $built"
  check "a second push overwrites nothing" prints 'kept .*/node|Nothing was pushed' push
  in_node skopeo copy --quiet --{src,dest}-tls-verify=false "docker://$registry/"{"coordinator:$version","$node"}
  check "a tag with other contents stops the push" fails_with 'already exists' push
  check "unless it is to be replaced" push --replace

  check "Helm installs from the registry" from_registry install demo ballast --values "$here/cluster_test.yaml" \
    --set security=open,kafka.replicas=1 --wait
  check "the broker's image was pulled from there" prints "^$registry/$node$" node_image
  check "a record is written and read" in_node helm test demo
  check "the other chart attaches to the cluster" from_registry install attached ballast-attach \
    --set bootstrapServers=demo-kafka-bootstrap:9092 --wait
  check "all pods select $built" prints "^$built$" echo "$(selected_architectures | xargs)"
  check "a list of architectures narrows the user's node affinity" keeps_own_affinity
  in_node helm uninstall attached >/dev/null
}

run_steps '' "$@"
