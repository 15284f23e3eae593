# A small Debian in a folder, to be entered with chroot; source after lib.sh and packages.sh.
# shellcheck shell=bash

# unpack_debian SUITE FOLDER
unpack_debian() {
  local suite=$1 folder=$2 log
  if [ -e "$folder/ready" ]; then
    say "  $folder already exists"
    return
  fi
  make_temporary log
  as_root rm -rf "$folder"
  mkdir -p "$(dirname "$folder")"
  logged "$log/debootstrap" as_root debootstrap --variant=minbase "$suite" "$folder" http://deb.debian.org/debian || {
    tail -n 5 "$log/debootstrap" >&2
    die 1 "debootstrap could not unpack Debian's $suite: check the network connection"
  }
  as_root tee "$folder/etc/apt/sources.list" >/dev/null <<SOURCES
deb http://deb.debian.org/debian $suite main
deb http://deb.debian.org/debian $suite-updates main
deb http://deb.debian.org/debian-security $suite-security main
SOURCES
  as_root touch "$folder/ready"
}
