# Machines as network namespaces, and clients that watch their cluster.
# shellcheck shell=bash disable=SC2034,SC2154,SC2317  # $here and $machines are the test's

work=$(mktemp -d /tmp/ballast-machines-XXXXXX)
export PATH=${BALLAST_BIN:-$here/../../build/release/bin}:$PATH XDG_DATA_HOME=$work/operator BALLAST_CLUSTER=machines
failed=0
coordinator=a
clients=
version=3.9.2
url=https://10.77.0.1:8443

on_exit() {
  if [ $? -ne 0 ]; then
    "$here/print_logs" "$work"
    [ -z "${BALLAST_KEEP:-}" ] || { "$here/keep_cluster" "$work"; return; }
  fi
  pkill -KILL -f -- "$work/" || true
  rm -rf "$work" /dev/shm/ballast-0/machines-0
}
trap on_exit EXIT

say() {
  printf '%s %s\n' "$(date +%T)" "$*"
}

# check WHAT command...: says whether it holds.
check() {
  local what=$1
  shift
  if "$@" >"$work/said" 2>&1; then
    say "ok      $what"
  else
    say "FAILED  $what"
    tail -n 30 "$work/said"
    failed=1
    [ -z "${BALLAST_KEEP:-}" ] || exit 1
  fi
}

make_machine() { # NAME NUMBER: it is 10.77.0.NUMBER
  ip netns add "$1"
  ip link add "to-$1" type veth peer name eth0 netns "$1"
  ip link set "to-$1" master bridge up
  ip -n "$1" link set lo up
  ip -n "$1" addr add "10.77.0.$2/24" dev eth0
  ip -n "$1" link set eth0 up
}

make_machines() { # a 10.77.0.1, b 10.77.0.2 and so on; the operator is 10.77.0.9
  local number=0 machine
  mkdir -p /run/netns
  mount -t tmpfs none /run/netns
  ip link add bridge type bridge
  ip addr add 10.77.0.9/24 dev bridge
  ip link set bridge up
  for machine in "${machines[@]}"; do
    number=$((number + 1))
    make_machine "$machine" "$number"
  done
}

write_hosts() { # MACHINE...
  local number=0 machine
  echo 'hosts:' >"$work/hosts.yaml"
  for machine in "$@"; do
    number=$((number + 1))
    echo "  $machine: {address: 10.77.0.$number, rack: r$(((number - 1) % 3 + 1))}" >>"$work/hosts.yaml"
  done
  echo "coordinator: $coordinator" >>"$work/hosts.yaml"
}

prepare() { # MACHINE...
  # Each broker would take a quarter of the memory, which these hosts share.
  printf 'apiVersion: ballast/v1\nname: machines\nsecurity: open\nkafka: {version: %s, replicas: %s, jvm: {heap: 512Mi}}\n' "$version" "$#" >"$work/cluster.yaml"
  write_hosts "$@"
  ballast nodes prepare "$work/cluster.yaml" "$work/hosts.yaml" --output "$work/archives"
}

on() { # MACHINE command...
  ip netns exec "$@"
}

install() {
  on "$1" ballast node install "$work/archives/machines-$1.tar.gz" --dir "$work/$1"
}

new_token() {
  ballast join-token create | sed -n "s|.*ballast join $url --token \([0-9a-f.]*\).*|\1|p" >"$work/token" &&
    [ -s "$work/token" ]
}

join_host() { # MACHINE OPTION...
  on "$1" ballast join "$url" --token-file - --dir "$work/$1" "${@:2}" <"$work/token"
}

join_new() { # MACHINE OPTION...
  new_token && join_host "$@"
}

# Creates the cluster of $work/cluster.yaml on the joined hosts a, b and c.
create_on_hosts() {
  XDG_DATA_HOME=$work/admin on a ballast init "$work/cluster.yaml" --address 10.77.0.1 --host-name a --dir "$work/a" |
    grep -Po -- '--token \K\S+' >"$work/token" && join_host b --host-name b && join_host c --host-name c &&
    XDG_DATA_HOME=$work/admin patience=180 eventually_prints "3 of 3 nodes ready" on a ballast status &&
    XDG_DATA_HOME=$work/admin on a ballast context export "$work/access.tar.gz" &&
    ballast context add machines --archive "$work/access.tar.gz" && well
}

refused() { # TEXT command...
  local text=$1 code=0
  shift
  "$@" >"$work/refusal" 2>&1 || code=$?
  cat "$work/refusal"
  [ "$code" -eq 4 ] && grep -q -- "$text" "$work/refusal"
}

# eventually_prints PATTERN command...: within $patience seconds (default 60), and whatever its exit code is.
eventually_prints() {
  local end=$((SECONDS + ${patience:-60}))
  until { "${@:2}" 2>&1 || true; } | tee "$work/printed" | grep -E -- "$1"; do
    [ "$SECONDS" -lt "$end" ] || { cat "$work/printed"; return 1; }
    sleep 0.5
  done
}

jvms() {
  pgrep -f -- "java .*$work/" | sort
}

# Within two minutes. Nothing is out of sync, and any node may go next.
well() {
  local end=$((SECONDS + 120))
  until ballast status >/dev/null 2>&1 && ballast health >/dev/null 2>&1; do
    [ "$SECONDS" -lt "$end" ] || { ballast status; ballast health; return 1; }
    sleep 0.5
  done
}

shows() { # whatever its exit code is
  { ballast status || true; } | grep -q -- "$1"
}

waits_for_all() { # no ensemble begins before all its servers are there
  local end=$((SECONDS + 30))
  until shows 'there is no response from zookeeper-3'; do
    [ "$SECONDS" -lt "$end" ] || { ballast status; return 1; }
    sleep 0.5
  done
}

# shellcheck disable=SC2120  # most callers pass no options
start_clients() { # [OPTION...] of `ballast canary run`
  ballast topic create judged --partitions 6 --replication-factor 3 --config min.insync.replicas=2 >/dev/null 2>&1 || true
  rm -f "$work/report"
  ballast canary run --topic judged "$@" >"$work/report" 2>"$work/clients.log" &
  clients=$!
  local end=$((SECONDS + 60))
  until grep -qs ' records a second ' "$work/report"; do # all its clients are at work
    [ "$SECONDS" -lt "$end" ] || return 0 # its end tells why
    sleep 0.2
  done
}

clients_noticed_nothing() {
  local code=0
  kill -INT "$clients"
  wait "$clients" || code=$?
  cat "$work/clients.log" "$work/report"
  return "$code"
}

# One that is lost is missed until the others have noticed, which a limit of 5 s may not outlast.
clients_lost_nothing() {
  clients_noticed_nothing >"$work/felt" || true # no pipe: only this shell can wait for them
  cat "$work/felt"
  grep -q ' 0 failed, 0 lost, 0 duplicated' "$work/felt"
}

lose_machine() {
  pkill -KILL -f -- "$work/$1/"
  while pgrep -f -- "$work/$1/" >/dev/null; do sleep 0.1; done
}
