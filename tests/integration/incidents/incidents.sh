# The cluster of the incident tests, and their ways to see a fault and to follow the advice.
# shellcheck shell=bash disable=SC2034,SC2154,SC2317  # $here and $work are the test's

nodes=$XDG_DATA_HOME/ballast/machines/nodes
disk=$nodes/kafka-2/volume/more
patience=90

release_disk() {
  local code=$?
  fsfreeze --unfreeze "$disk" 2>/dev/null || true
  chattr -i "$disk" 2>/dev/null || true
  umount --lazy "$disk" "$nodes/../coordinator" 2>/dev/null || true
  jobs -p | xargs -r kill 2>/dev/null || true
  return "$code"
}
trap 'release_disk && on_exit || on_exit' EXIT

# The second log directory of kafka-2 gets a disk of its own.
start_cluster() { # VERSION KAFKA-LINE-OR-TOP-LEVEL-LINE...
  cat >"$work/cluster.yaml" <<YAML
apiVersion: ballast/v1
name: machines
kafka:
  version: $1
  replicas: 3
  jvm: {heap: 256Mi, options: ['-XX:TieredStopAtLevel=1']}
  storage: {dirs: [data, more]}
  config:
    offsets.topic.num.partitions: 1
    group.initial.rebalance.delay.ms: 0
    log.cleaner.backoff.ms: 1000
    log.cleaner.dedupe.buffer.size: 8388608
    listener.name.clients.max.connections: 100
    transaction.partition.verification.enable: false
$(printf '%s\n' "${@:2}")
YAML
  ballast up --file "$work/cluster.yaml" && ballast node stop kafka-2 --force && mv "$disk" "$work/more" &&
    truncate --size 8G "$work/disk" && mkfs.ext4 -q "$work/disk" && mkdir "$disk" &&
    mount -o loop "$work/disk" "$disk" && rmdir "$disk/lost+found" && cp -a "$work/more/." "$disk" &&
    ballast node start kafka-2 && bootstrap=$(ballast status -o json | jq -r .bootstrap) &&
    new_topic events --partitions 12 && well
}

new_topic() { # NAME OPTION...
  ballast topic create "$@" --replication-factor 3 >/dev/null && says "^kafka-" leader_of "$1"
}

leader_of() { # TOPIC: of its first partition
  ballast topic describe "$1" -o json | jq -r '.partitions[0].leader | numbers | "kafka-\(.)"'
}

other_than() { # BROKER
  echo "kafka-$(((${1#kafka-} + 1) % 3))"
}

address_of() { # BROKER
  cut -d, -f "$((${1#kafka-} + 1))" <<<"$bootstrap"
}

pid_of() { # BROKER
  ballast status -o json | jq -r --arg name "$1" '.nodes[] | select(.name == $name).pid'
}

damage() { # BROKER TOPIC: overwrites the length of its first record
  local segment=("$nodes/$1"/volume/*/"$2"-0/00000000000000000000.log)
  printf '\177\177\177\177' | dd of="${segment[0]}" bs=1 seek=61 conv=notrunc,nocreat status=none
}

write() { # TOPIC COUNT
  seq "$2" | timeout 40 kcat -b "$bootstrap" -P -t "$1" -X acks=all
}

reads() { # TOPIC COUNT
  [ "$(timeout 15 kcat -b "$bootstrap" -C -t "$1" -e -q -X check.crcs=true | wc -l)" = "$2" ]
}

# Prints how many of the twelve partitions took a record from a new client within three seconds.
writable_partitions() {
  local partition
  for partition in {0..11}; do
    echo x | timeout 6 kcat -b "$bootstrap" -P -t events -p "$partition" -X acks=all \
      -X message.timeout.ms=3000 2>/dev/null && echo "$partition" &
  done | wc -l
}

fails() {
  ! "$@"
}

finding() { # CODE [MEMBER]
  { ballast health -o json || true; } | jq -r --arg code "$1" --arg member "${2:-}" \
    '.findings[] | select(.code == $code) | .[$member] // "\(.severity) \(.message)"'
}

names() { # CODE PATTERN: waits until health has that finding, with the severity and message
  eventually_prints "$2" finding "$1" || { show_health; return 1; }
}

ends() { # CODE
  says '^0$' eval "finding $1 | wc -l"
}

advised() { # CODE WORDS: prints the first command in the advice that begins with these words
  finding "$1" next_step | grep -o "\`$2[^\`]*" | sed -n '1s/^.//p' | grep .
}

follow() { # CODE WORDS [ARGUMENT...]
  local command
  command=$(advised "$1" "$2") && echo "$command" && $command "${@:3}"
}

show_health() {
  ballast health || true
}
