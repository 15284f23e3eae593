# A step for a running release.
# shellcheck shell=bash disable=SC2317  # functions that are called by their names

times_told() { # TEXT
  ballast events --since 1h | grep -c -- "$1"
}

events_outlive_the_pod() {
  local told
  ballast topic create before-the-new-pod >/dev/null
  check "a change is an event" says before-the-new-pod ballast events --since 1h
  told=$(times_told before-the-new-pod)
  kube delete pod --selector app.kubernetes.io/component=coordinator >/dev/null
  check "a new coordinator answers" coordinator_answers
  check "and has the events of the deleted pod once" prints "^$told$" times_told before-the-new-pod
  ballast topic delete before-the-new-pod --yes >/dev/null
}
