# What the scripts of the real Kubernetes share; source it.
# shellcheck shell=bash disable=SC2034  # for those who source this

RIG_HOME=${BALLAST_K8S:-$HOME/.cache/ballast-k8s}
RIG_BIN=$RIG_HOME/bin
RIG_RUN=$RIG_HOME/run # all that one node leaves, gone after `down`
RIG_PROGRAMS=(kube-apiserver kube-controller-manager kube-scheduler kubelet kube-proxy kubectl helm helm3 coredns)
RIG_PACKAGES=(etcd-server containerd runc containernetworking-plugins conntrack iptables iproute2 ipset)

die() {
  printf 'error: %s\n' "$*" >&2
  exit 1
}

# The programs that `build` makes and that are not there.
missing_programs() {
  local program
  for program in "${RIG_PROGRAMS[@]}"; do
    [ -x "$RIG_BIN/$program" ] || echo "$program"
  done
}

# The Debian packages whose programs are not there; a containerd of another package will do.
missing_rig_packages() {
  local pair
  for pair in etcd-server=etcd containerd=containerd runc=runc conntrack=conntrack iptables=iptables \
    iproute2=ip ipset=ipset containernetworking-plugins=/usr/lib/cni/bridge; do
    command -v "${pair#*=}" >/dev/null || echo "${pair%=*}"
  done
}

start_of() {
  awk '{ print $22 }' "/proc/$1/stat" 2>/dev/null
}

# The node's first process; fails where it has ended, also when its number is another's by now.
node_pid() {
  local pid start
  read -r pid start 2>/dev/null <"$RIG_RUN/pid" && [ "$(start_of "$pid")" = "$start" ] && echo "$pid"
}

# start_with_images FOLDER: the node, and in it the images, which are made in the folder.
start_with_images() {
  local scripts image
  scripts=$(dirname "${BASH_SOURCE[0]}")
  "$scripts/../../images/build" --yes --kafka 3.9.2 --preset "${BALLAST_PRESET:-release}" --output "$1"
  "$scripts/up"
  for image in "$1"/*.tar; do
    in_node ctr images import "$image"
  done
}

# in_node command...: in the node's network, with kubectl, helm and ctr set up for it.
in_node() {
  local pid
  pid=$(node_pid) || die "no Kubernetes runs here; tests/k8s/up starts one"
  nsenter --target "$pid" --net env KUBECONFIG="$RIG_RUN/kubeconfig" PATH="$RIG_BIN:$PATH" \
    CONTAINERD_ADDRESS="$RIG_RUN/containerd.sock" CONTAINERD_NAMESPACE=k8s.io "$@"
}

# until_true SECONDS WHAT command...
until_true() {
  local limit=$1 end=$((SECONDS + $1)) what=$2
  shift 2
  until "$@" >/dev/null 2>&1; do
    node_pid >/dev/null || { tail -n 15 "$RIG_RUN/log/node.log" >&2; die "the node ended; its logs: $RIG_RUN/log"; }
    [ "$SECONDS" -lt "$end" ] || die "after $limit s still without $what; logs: $RIG_RUN/log"
    sleep 0.2
  done
}

node_is_ready() { # NAME
  [ "$(in_node kubectl get node "$1" -o 'jsonpath={.status.conditions[?(@.type=="Ready")].status}')" = True ]
}

# Gives the image archive to every node that runs pods.
import_image() { # FILE
  local socket
  for socket in "$RIG_RUN"/{,worker-*/}containerd.sock; do
    [ ! -S "$socket" ] || in_node ctr --address "$socket" images import "$1" >/dev/null
  done
}
