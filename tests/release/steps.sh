# What the tests of a release share. BALLAST_RELEASE can name a directory from images/release with
# Kafka 4, which is then tested instead of a new build.
# shellcheck shell=bash disable=SC2154  # $here and $steps are the test's

# shellcheck source=common/scripts/lib.sh
source "$here/../../common/scripts/lib.sh"
# shellcheck source=common/scripts/packages.sh
source "$here/../../common/scripts/packages.sh"
# shellcheck source=common/scripts/kafka.sh
source "$here/../../common/scripts/kafka.sh"
# shellcheck source=common/scripts/debian.sh
source "$here/../../common/scripts/debian.sh"
# shellcheck source=common/scripts/sysroot.sh
source "$here/../../common/scripts/sysroot.sh"

# enter [--net] command...: runs it in $root, and ends all processes that it leaves. With --net, it has
# only a loopback interface of its own.
enter() {
  local option=()
  [ "$1" != --net ] || { option=("$1") && shift; }
  # shellcheck disable=SC2016  # for the shell inside
  unshare --mount --pid --fork --kill-child --propagation private "${option[@]}" bash -euc '
    ip link set lo up
    mount -t proc proc "$1/proc"
    mount --bind /dev "$1/dev"
    mount -t tmpfs tmpfs "$1/dev/shm"
    exec chroot "$1" /usr/bin/env -i PATH=/usr/sbin:/usr/bin:/sbin:/bin HOME=/root DEBIAN_FRONTEND=noninteractive "${@:2}"
  ' _ "$root" "$@"
}

# run_steps [STEP...]: runs these or all $steps, and stops at the first failure.
run_steps() {
  local step
  [ "$(id -u)" -eq 0 ] || { say "skipped: this needs root" && exit 77; }
  make_temporary work
  # shellcheck disable=SC2034  # for the test
  release=${BALLAST_RELEASE:-$work/release}
  for step in "${@:-${steps[@]}}"; do
    [[ " ${steps[*]} " == *" $step "* ]] || die 2 "there is no step '$step'; the steps are: ${steps[*]}"
    phase "$step" "$step"
  done
}
