#!/usr/bin/env bash
# Upgrades a release of commit 65c573c as the manual describes it, while clients write and read. The
# exit code is 77, "skipped", if tests/k8s/build was not run.
# shellcheck disable=SC2317  # functions that are called by their names
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
# shellcheck source=tests/k8s/rig.sh
source "$here/rig.sh"
# shellcheck source=tests/k8s/release.sh
source "$here/release.sh"
steps=(install_released take_over)
values=(--set zookeeper.replicas=1
  --set-json 'kafka.listeners=[{"name":"login","port":9095,"type":"internal","tls":true,"authentication":"scram-sha-512"}]')
pods=5

# Both versions have the same tag, so the released images are imported under another repository.
install_released() {
  local tree image tag
  tree=$("$here/../integration/released/build" 65c573c)
  for image in $(in_node ctr images list --quiet | grep /ballast/); do
    in_node ctr images tag --force "$image" "${image/\/ballast\//\/current\/}" >/dev/null
  done
  "$tree/images/build" --yes --output "$work/released"
  for tag in "$work"/released/*.tar; do
    in_node ctr images import "$tag"
  done
  chart=$tree/charts/ballast helm_demo install "${values[@]}"
  check "the released cluster is ready" ready
  check "and healthy" settled
  check "it has a user" ballast user create billing
}

jvms() {
  pgrep -f 'java .*/ballast/node' | sort
}

upgrade() {
  local coordinator=(kube exec -i deploy/demo-coordinator -c coordinator --)
  "${coordinator[@]}" tar -C /data/ballast/demo -cf - users >"$work/users.tar" </dev/null &&
    helm_demo upgrade "${values[@]}" --set image.repository=current,image.pullPolicy=Never &&
    "${coordinator[@]}" mkdir /data/import </dev/null &&
    "${coordinator[@]}" tar -C /data/import -xf - <"$work/users.tar" &&
    ballast secrets import --from /data/import
}

take_over() {
  local processes login
  start_clients
  processes=$(jvms)
  login=$(ballast client-config billing --with-password)
  check "the chart is upgraded and the password is imported" upgrade
  kube delete pod --selector "$cluster,app.kubernetes.io/component=coordinator" >/dev/null
  ready >/dev/null
  check "the next coordinator has the same password" \
    test "$(grep -o 'password="[^"]*"' <<<"$login")" = "$(ballast client-config billing --with-password | grep -o 'password="[^"]*"')"
  check "it manages topics through the old agents" ballast topic create later --partitions 2
  check "the cluster is healthy" settled
  check "no JVM has restarted" test "$(wc -l <<<"$processes") $processes" = "4 $(jvms)"
  helm_demo upgrade "${values[@]}" --set image.repository=current,image.pullPolicy=Never,kafka.replicas=4
  check "the chart adds a broker beside the old pods" says '^scale-.*DONE' ballast operations list
  check "clients notice nothing" clients_noticed_nothing
}

run_steps '' "$@"
