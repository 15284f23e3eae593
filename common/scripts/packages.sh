# What must be installed to build and to test; source after lib.sh.
# shellcheck shell=bash disable=SC2034

LIBRARY_PACKAGES=(libboost1.81-dev libboost-filesystem1.81-dev libjsoncpp-dev libyaml-cpp-dev libssl-dev
  prometheus-cpp-dev librdkafka-dev libsqlite3-dev zlib1g-dev libarchive-dev libfmt-dev libcli11-dev libgtest-dev libgmock-dev
  librapidcheck-dev libkrb5-dev libsnappy-dev)
BUILD_PACKAGES=(clang-19 lld-19 llvm-19 cmake ninja-build ccache pkg-config "${LIBRARY_PACKAGES[@]}" esbuild python3)
# Every run of the tests needs these. tests/suite/needs.sh has what only some tests need.
TEST_PACKAGES=(git curl iproute2)

as_root() {
  if [ "$(id -u)" -eq 0 ]; then
    "$@"
  else
    sudo "$@"
  fi
}

is_installed() {
  [ "$(dpkg-query -W -f '${db:Status-Status}' "$1" 2>/dev/null)" = installed ]
}

# The Java that `ballast up` would take is 17 or newer.
has_java() {
  local java major
  if [ -n "${JAVA_HOME:-}" ]; then
    [ -x "$JAVA_HOME/bin/java" ] ||
      die 1 "JAVA_HOME is $JAVA_HOME, which has no bin/java: point it to Java 17, or unset it"
    return 0
  fi
  for java in /usr/lib/jvm/*17*/bin/java; do
    [ ! -x "$java" ] || return 0
  done
  java=$(command -v java) || return 1
  major=$("$java" -version 2>&1 | sed -n 's/.* version "\([0-9]*\).*/\1/p')
  [ "${major:-0}" -ge 17 ]
}

# missing_packages package...: those that are not there, one a line.
missing_packages() {
  local package
  for package in "$@"; do
    is_installed "$package" || say "$package"
  done
  has_java || say openjdk-17-jre-headless
  command -v mvn >/dev/null || say maven
}

# may_install ASSUME_YES: asks when a person is at the terminal.
may_install() {
  local answer
  [ "$1" = no ] && [ -t 0 ] || return 0
  read -r -p "  install them? [Y/n] " answer || return 1
  case "$answer" in
    '' | [yY] | [yY][eE][sS]) ;;
    *) return 1 ;;
  esac
}

# A package manager that is broken off half way would leave half a package: Ctrl-C waits for it.
unpack() {
  trap '' INT
  logged "$@"
}

run_apt() {
  local log=$1
  shift
  local apt=(as_root env DEBIAN_FRONTEND=noninteractive
    apt-get -y -o DPkg::Lock::Timeout=300 --no-install-recommends --no-remove)
  logged "$log" "${apt[@]}" update || return
  logged "$log" "${apt[@]}" install --download-only "$@" || return
  (unpack "$log" "${apt[@]}" install "$@")
}

# install_packages ASSUME_YES package...
install_packages() {
  local yes=$1 listed missing log
  shift
  listed=$(missing_packages "$@")
  if [ -z "$listed" ]; then
    say "  all packages are installed"
    return
  fi
  mapfile -t missing <<<"$listed"
  say "  Debian packages to install: ${missing[*]}"
  command -v apt-get >/dev/null ||
    die 1 "apt-get was not found: Ballast is built on Debian 12; install the packages yourself"
  [ "$(id -u)" -eq 0 ] || command -v sudo >/dev/null ||
    die 1 "sudo was not found; run as root: apt-get install --no-install-recommends ${missing[*]}"
  may_install "$yes" || die 1 "Ballast cannot be built without these packages"
  as_root true || die 1 "sudo denied root access"
  make_temporary log
  if ! run_apt "$log/apt" "${missing[@]}"; then
    tail -n 15 "$log/apt" >&2
    die 1 "apt-get could not install the packages: check the network connection, that this is \
Debian 12, and that no installed package conflicts with them"
  fi
}

# Prometheus and its promtool from Debian's package, into the cache: an installed one would be
# started by Debian, on all addresses.
fetch_prometheus() {
  local folder=$BALLAST_CACHE/prometheus unpacked log
  if [ -x "$folder/bin/promtool" ]; then
    say "  $folder/bin already exists"
    return
  fi
  mkdir -p "$folder"
  make_temporary unpacked "$folder"
  make_temporary log
  if ! (cd "$unpacked" && logged "$log/apt" apt-get download prometheus); then
    logged "$log/apt" as_root apt-get update || true
    (cd "$unpacked" && logged "$log/apt" apt-get download prometheus) || {
      tail -n 5 "$log/apt" >&2
      die 1 "Debian's package prometheus could not be fetched: check the network connection"
    }
  fi
  dpkg-deb -x "$unpacked"/prometheus_*.deb "$unpacked/root"
  rm -rf "${folder:?}/bin"
  mv -T "$unpacked/root/usr/bin" "$folder/bin"
  say "  fetched Prometheus into $folder/bin"
}
