# What the first processes of the control plane and of a worker share. The caller sets $here, $folder,
# $name, $address, $pods and $cgroup.
# shellcheck shell=bash disable=SC2034,SC2154

# These addresses exist only in the test's network namespaces, which have no way out.
server=10.99.0.1
services=10.96.0.0/16
declare -A names=()

run() {
  local name=$1
  shift
  "$@" >"log/$name.log" 2>&1 &
  names[$!]=$name
}

until_true() {
  until "$@" >/dev/null 2>&1; do sleep 0.1; done # `up` has a limit
}

own_folders() {
  local place
  mount --make-rshared / # mounts of pods pass from the kubelet to containers
  for place in /var/log /var/lib/cni /var/lib/kubelet /run/containerd; do
    mkdir -p "$place"
    mount -t tmpfs tmpfs "$place"
  done
}

# fill FILE [VOLUME] prints the template of that name for this node.
fill() {
  sed "s|@FOLDER@|$folder|g; s|@NAME@|$name|g; s|@ADDRESS@|$address|g; s|@SERVER@|$server|g; s|@PODS@|$pods|g
    s|@CGROUP@|$cgroup|g; s|@NUMBER@|${2:-}|g" "$here/config/$1"
}

# Worker N has the address 10.99.0.1N, and its pods have 10.244.N.0/24.
route_to_workers() {
  local other
  for other in {1..9}; do
    [ "$address" = "10.99.0.1$other" ] || ip route add "10.244.$other.0/24" via "10.99.0.1$other"
  done
}

start_runtime() { # VOLUME...
  local file number
  # shellcheck disable=SC2094  # from the template of that name
  for file in containerd.toml kubelet.yaml proxy.yaml; do
    fill "$file" >"$file"
  done
  mkdir -p cni
  fill network.conflist >cni/network.conflist
  for number in "$@"; do
    mkdir -p "volumes/$number"
    fill volume.yaml "$number" >>storage.yaml
  done
  run containerd containerd --config "$folder/containerd.toml"
}

start_kubelet() { # PAUSE_IMAGE OPTION...
  until_true ctr -a "$folder/containerd.sock" -n k8s.io images import "$1"
  run kubelet kubelet --config=kubelet.yaml --kubeconfig=kubeconfig --root-dir="$folder/kubelet" --hostname-override="$name" \
    --node-ip="$address" "${@:2}"
  run proxy kube-proxy --config=proxy.yaml
}

wait_for_failure() {
  local code=0 ended
  wait -n -p ended || code=$?
  echo "${names[$ended]} ended with $code:"
  tail -n 10 "log/${names[$ended]}.log"
}
