# What TLS clients see while certificates with a short lifetime are renewed.
# shellcheck shell=bash disable=SC2154,SC2317  # $work is the test's

lifetime=60 # seconds; a certificate is renewed after half of it
via=()      # the command through which clients reach the cluster
watchers=()

write_client() { # BOOTSTRAP USER PASSWORD, with the CA in $work/client-ca.crt
  printf '%s\n' "bootstrap.servers=$1" security.protocol=sasl_ssl sasl.mechanism=PLAIN "sasl.username=$2" \
    "sasl.password=$3" "ssl.ca.location=$work/client-ca.crt" ssl.endpoint.identification.algorithm=https \
    message.timeout.ms=60000 >"$work/client.conf"
}

# Each record comes from a new process, so it needs new connections.
produce_anew() {
  local number=0
  until [ -e "$work/stop-watching" ]; do
    number=$((number + 1))
    echo "$number" >>"$work/sent"
    "${via[@]}" kcat -F "$work/client.conf" -E -P -t renewals -p $((number % 3)) <<<"$number" 2>>"$work/client.log" ||
      echo "$number" >>"$work/not-acknowledged"
    sleep 1
  done
}

# Prints "ADDRESS:PORT EXPIRY NOW" for the certificate on each port that answers.
sample_ports() { # ADDRESS:PORT...
  "${via[@]}" python3 - "$work" "$@" <<'PYTHON'
import os, socket, ssl, sys, time
work, *ports = sys.argv[1:]
context = ssl.create_default_context(cafile=f"{work}/client-ca.crt")
while not os.path.exists(f"{work}/stop-watching"):
    for port in ports:
        host, number = port.rsplit(":", 1)
        try:
            with socket.create_connection((host, int(number)), timeout=2) as plain:
                with context.wrap_socket(plain, server_hostname=host) as secure:
                    print(port, ssl.cert_time_to_seconds(secure.getpeercert()["notAfter"]), int(time.time()), flush=True)
        except ssl.SSLCertVerificationError as error:
            print(port, "rejected", int(time.time()), error.verify_message, flush=True)
        except OSError:
            pass  # The node is down.
    time.sleep(3)
PYTHON
}

start_watching() { # ADDRESS:PORT...
  ports=("$@")
  touch "$work"/{sent,not-acknowledged,client.log,presented}
  produce_anew >/dev/null 2>&1 &
  watchers+=($!)
  sample_ports "$@" >>"$work/presented" 2>>"$work/client.log" &
  watchers+=($!)
}

stop_watching() {
  touch "$work/stop-watching"
  [ "${#watchers[@]}" -eq 0 ] || wait "${watchers[@]}"
  watchers=()
}

expiries_on() { # ADDRESS:PORT
  awk -v port="$1" '$1 == port && $2 != "rejected" && !seen[$2]++ { print $2 }' "$work/presented"
}

have_renewed() { # TIMES SECONDS [ADDRESS:PORT...]: every port, within so many seconds
  local end=$((SECONDS + $2)) port wanted=("${@:3}")
  [ "${#wanted[@]}" -gt 0 ] || wanted=("${ports[@]}")
  for port in "${wanted[@]}"; do
    until [ "$(expiries_on "$port" | wc -l)" -gt "$1" ]; do
      [ "$SECONDS" -lt "$end" ] || { echo "$port presented only these:"; expiries_on "$port"; return 1; }
      sleep 1
    done
  done
}

wait_until() { # UNIX_TIME, which is an expiry
  [ "$1" -le $(($(date +%s) + lifetime)) ] || { echo "the certificate lasts until $1"; return 1; }
  while [ "$(date +%s)" -le "$1" ]; do sleep 1; done
}

# shellcheck disable=SC2120  # only one caller has an exception
nothing_was_rejected() { # [ADDRESS:PORT UNIX_TIME]: this port counts only after that time
  awk -v port="${1:-}" -v after="${2:-0}" '$2 == "rejected" && ($1 != port || $3 > after) { print; found = 1 }
    END { exit found }' "$work/presented" && ! grep -Ei 'certificate|Traceback' "$work/client.log"
}

no_record_failed() {
  "${via[@]}" kcat -F "$work/client.conf" -C -t renewals -e -q | sort -nu >"$work/read"
  echo "$(wc -l <"$work/sent") records were sent"
  [ "$(wc -l <"$work/sent")" -ge 20 ] && ! grep . "$work/not-acknowledged" && diff "$work/sent" "$work/read"
}
