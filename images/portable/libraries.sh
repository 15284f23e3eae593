# Builds static libraries from Debian 12's source packages, where Debian has no usable one.
# Source it after common/scripts/sysroot.sh.
# shellcheck shell=bash

# cmake_library TARGET option...: builds in the current directory.
cmake_library() {
  cmake -G Ninja -B built -D CMAKE_SYSTEM_NAME=Linux -D BUILD_SHARED_LIBS=OFF -D CMAKE_BUILD_TYPE=None \
    -D "CMAKE_SYSROOT=$sysroot" "${@:2}" && ninja -C built "$1"
}

# compile_library SOURCE_PACKAGE ARCH: builds in the current directory.
compile_library() {
  local machine sysroot=$SYSROOTS/bookworm-$2
  machine=$(machine_of "$2")
  local -x CC=clang-19 CXX=clang++-19 AR=llvm-ar-19 RANLIB=llvm-ranlib-19 LDFLAGS=-fuse-ld=lld
  local -x CFLAGS="--target=$machine-linux-gnu -O2 -fPIC -D_FORTIFY_SOURCE=2 -fstack-protector-strong"
  local -x CXXFLAGS=$CFLAGS
  case $1 in
    fmtlib) cmake_library fmt -D FMT_TEST=OFF -D FMT_DOC=OFF ;;
    libjsoncpp) cmake_library jsoncpp_static -D JSONCPP_WITH_TESTS=OFF ;;
    prometheus-cpp) cmake_library core -DENABLE_{PULL,PUSH,COMPRESSION,TESTING}=OFF ;;
    openssl)
      # The legacy ciphers are built in, and the host's openssl.cnf is ignored, because it is written for
      # another OpenSSL. The security level is Debian's.
      ln -s "$sysroot" sysroot &&
        CFLAGS+=" --sysroot=sysroot -DOPENSSL_TLS_SECURITY_LEVEL=2" &&
        ./Configure "linux-$machine" --openssldir=/etc/ssl no-{shared,module,dso,autoload-config,tests} &&
        make -j "$(nproc)" build_libs && mkdir built && mv libssl.a libcrypto.a built
      ;;
  esac
}

# static_library VARIABLE ARCH SOURCE_PACKAGE: sets the variable to a directory with its .a files.
static_library() {
  local -n cached=$1
  local arch=$2 package=$3 inputs work
  inputs=$({ private_apt bookworm "$arch" --print-uris --only-source source "$package" &&
    declare -f cmake_library compile_library; } | sha256sum)
  cached=$BALLAST_CACHE/static-libraries/$package-$arch-${inputs:0:12}
  [ ! -d "$cached" ] || return 0
  say "  compiling $package for $arch"
  mkdir -p "${cached%/*}"
  make_temporary work "${cached%/*}"
  (cd "$work" && logged "$work/log" private_apt bookworm "$arch" --only-source source "$package" &&
    cd "$package"-*/ && logged "$work/log" compile_library "$package" "$arch") || {
    tail -n 20 "$work/log" >&2
    die 1 "cannot build $package for $arch; the end of the log is above"
  }
  mkdir "$work/libraries"
  find "$work"/*/built -name '*.a' -exec mv -t "$work/libraries" {} +
  mv -T "$work/libraries" "$cached"
}
