# Unpacks Debian packages of any release and architecture for the compiler, without installing them.
# Source it after lib.sh, packages.sh and debian.sh.
# shellcheck shell=bash

NATIVE_ARCH=$(dpkg --print-architecture)
NATIVE_PRESET=optimized
SYSROOTS=$BALLAST_ROOT/build/sysroots

check_architecture() {
  [ "$1" = amd64 ] || [ "$1" = arm64 ] || die 2 "unknown architecture '$1': use amd64 or arm64"
  [ "$1" = "$NATIVE_ARCH" ] || [ "$1" = arm64 ] || die 2 "$1 can be built only on an $1 machine"
}

# machine_of ARCH: prints the name that the kernel, the compiler and RPM use for the architecture.
machine_of() {
  if [ "$1" = amd64 ]; then say x86_64; else say aarch64; fi
}

# use_preset NAME: tests pack the programs that they have already built.
use_preset() {
  [ "$1" = optimized ] || [ "$1" = release ] || die 2 "unknown preset '$1': use optimized or release"
  NATIVE_PRESET=$1
}

# preset_of ARCH: prints the CMake preset that builds the programs for the architecture.
preset_of() {
  if [ "$1" = "$NATIVE_ARCH" ]; then say "$NATIVE_PRESET"; else say "$1"; fi
}

# private_apt SUITE ARCH arguments...: runs apt-get with its own package lists and nothing installed.
private_apt() {
  local state=$BALLAST_CACHE/apt/$1-$2
  apt-get -qq --no-install-recommends -o "APT::Architecture=$2" -o "APT::Architectures=$2" \
    -o "Dir::State=$state" -o Dir::State::status=/dev/null -o "Dir::Cache=$state" \
    -o "Dir::Etc::SourceList=$state/sources.list" -o Dir::Etc::SourceParts=/dev/null \
    -o Debug::NoLocking=true -o "APT::Sandbox::User=$(id -un)" -o Acquire::Languages=none "${@:3}"
}

# update_private_apt SUITE ARCH
update_private_apt() {
  local state=$BALLAST_CACHE/apt/$1-$2 key='[signed-by=/usr/share/keyrings/debian-archive-keyring.gpg]'
  mkdir -p "$state"/{lists,archives}/partial
  if [ "$1" = bookworm ]; then
    printf '%s\n' {deb,deb-src}" $key http://deb.debian.org/"{"debian $1","debian-security $1-security"}" main"
  else
    say "deb $key $(debian_mirror "$1") $1 main"
  fi >"$state/sources.list"
  private_apt "$1" "$2" --error-on=any update ||
    die 1 "cannot download the package lists of Debian $1 for $2: check the network connection"
}

# make_sysroot SUITE ARCH package...: unpacks the packages and their dependencies into
# $SYSROOTS/SUITE-ARCH, unless it already has their current versions.
make_sysroot() {
  local suite=$1 arch=$2 root=$SYSROOTS/$1-$2 wanted work package link
  shift 2
  update_private_apt "$suite" "$arch"
  wanted=$(private_apt "$suite" "$arch" --print-uris install "$@" | cut -d ' ' -f 2 | sort)
  [ "$wanted" != "$(cat "$root/packages" 2>/dev/null)" ] || return 0
  mkdir -p "$SYSROOTS"
  make_temporary work "$SYSROOTS"
  mkdir -p "$work/partial" "$work/root/control"
  private_apt "$suite" "$arch" -o "Dir::Cache::archives=$work" --download-only install "$@" ||
    die 1 "cannot download the packages of Debian $suite for $arch: check the network connection"
  for package in "$work"/*.deb; do
    dpkg-deb --extract "$package" "$work/root"
    dpkg-deb --field "$package" >"$work/root/control/$(dpkg-deb --field "$package" Package)"
  done
  # An absolute link would lead to this machine's own file.
  find "$work/root" -type l -lname '/*' | while read -r link; do
    ln -sfn "$(realpath -ms --relative-to "${link%/*}" "$work/root$(readlink "$link")")" "$link"
  done
  say "$wanted" >"$work/root/packages"
  rm -rf "$root"
  mv -T "$work/root" "$root"
}

# make_library_sysroot ARCH: unpacks every Debian 12 library that Ballast links.
make_library_sysroot() {
  make_sysroot bookworm "$1" "${LIBRARY_PACKAGES[@]}" libstdc++-12-dev liblz4-dev libzstd-dev
}

# run_built ARCH PROGRAM arguments...: runs a program, under qemu if it is for another architecture.
run_built() {
  if [ "$1" = "$NATIVE_ARCH" ]; then
    "${@:2}"
  else
    qemu-aarch64-static -L "$SYSROOTS/bookworm-$1" "${@:2}"
  fi
}

# needed_libraries PROGRAM...: prints the names of the shared libraries that they link directly.
needed_libraries() {
  llvm-readelf-19 --dynamic "$@" | sed -n 's/.*(NEEDED).*\[\(.*\)\]/\1/p' | grep -v ^ld-linux | sort -u
}

# package_of LIBRARY: prints its Debian package, whose name is the same on all architectures.
package_of() {
  dpkg --search "*/lib/*-linux-gnu/$1" | sed -n '1s/:.*//p'
}

# build_for ARCH target...
build_for() {
  [ "$1" = "$NATIVE_ARCH" ] || make_library_sysroot "$1"
  build "$(preset_of "$1")" "${@:2}"
}
