# A small Debian in a folder, to be entered with chroot; source after lib.sh and packages.sh.
# shellcheck shell=bash

# debian_mirror SUITE: prints its URL. Debian moves a release to the archive when its support ends.
debian_mirror() {
  local mirror=http://deb.debian.org/debian
  [ "$1" != bullseye ] || [ "$(curl -sIL -m 30 -o /dev/null -w '%{http_code}' "$mirror/dists/$1/Release")" != 404 ] ||
    mirror=http://archive.debian.org/debian
  say "$mirror"
}

# Lets the kernel run arm64 programs through qemu. With systemd, installing qemu-user-static does that.
enable_arm64_emulation() {
  local formats=/proc/sys/fs/binfmt_misc
  [ ! -e $formats/qemu-aarch64 ] || return 0
  say "  registering qemu-aarch64 in $formats until the next boot"
  [ -e $formats/register ] || as_root mount -t binfmt_misc binfmt_misc $formats ||
    die 1 "this kernel cannot emulate arm64 programs; build the images on an arm64 machine"
  [ -e $formats/qemu-aarch64 ] || as_root tee $formats/register </usr/lib/binfmt.d/qemu-aarch64.conf >/dev/null
}

# unpack_debian SUITE FOLDER [ARCH]
unpack_debian() {
  local suite=$1 folder=$2 log mirror
  if [ -e "$folder/ready" ]; then
    say "  $folder already exists"
    return
  fi
  make_temporary log
  as_root rm -rf "$folder"
  mkdir -p "$(dirname "$folder")"
  mirror=$(debian_mirror "$suite")
  logged "$log/debootstrap" as_root debootstrap --variant=minbase ${3:+"--arch=$3"} "$suite" "$folder" "$mirror" || {
    tail -n 5 "$log/debootstrap" >&2
    die 1 "debootstrap could not unpack Debian's $suite: check the network connection"
  }
  # Debian 11 gets no more updates.
  [ "$suite" = bullseye ] || as_root tee "$folder/etc/apt/sources.list" >/dev/null <<SOURCES
deb http://deb.debian.org/debian $suite main
deb http://deb.debian.org/debian $suite-updates main
deb http://deb.debian.org/debian-security $suite-security main
SOURCES
  as_root touch "$folder/ready"
}
