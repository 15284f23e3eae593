# Links the objects of the optimized build again, into programs that need nothing but glibc 2.28.
# Source it after common/scripts/sysroot.sh.
# shellcheck shell=bash

# shellcheck source=images/portable/libraries.sh
source "$BALLAST_ROOT/images/portable/libraries.sh"

OLDEST_GLIBC=2.28

# check_portable PROGRAM: fails if it needs another library than glibc, or a newer glibc.
check_portable() {
  local versions version library
  versions=$(llvm-readelf-19 --version-info "$1" | sed -n 's/.*Name: \([^ ]*\).*/\1/p')
  for version in $versions; do
    printf '%s\n' GLIBC_2 "$version" "GLIBC_$OLDEST_GLIBC" | sort -CV ||
      die 1 "$1 needs $version: $(llvm-nm-19 --dynamic -j "$1" | grep -F "@$version" | xargs); see images/portable/compat.cpp"
  done
  for library in $(needed_libraries "$1"); do
    [[ $library =~ ^lib(c|m|dl|rt|pthread)\.so ]] || die 1 "$1 needs $library, which is not part of glibc"
  done
}

# link_portable ARCH DIRECTORY: writes the four programs there.
link_portable() {
  local arch=$1 bin=$2 new=$SYSROOTS/bookworm-$1 old=$SYSROOTS/bullseye-$1
  local target tree package compiled scratch program objects archives wrapped
  target=$(machine_of "$arch")-linux-gnu
  tree=$BALLAST_ROOT/build/$(preset_of "$arch")
  make_library_sysroot "$arch"
  make_sysroot bullseye "$arch" libc6-dev libgcc-10-dev
  archives=("$new/usr/lib/gcc/$target/12/libstdc++.a"
    "$new/usr/lib/$target"/lib{archive,boost_atomic,boost_filesystem,crypt,lz4,rdkafka,snappy,sqlite3,yaml-cpp,z,zstd}.a)
  for package in fmtlib libjsoncpp prometheus-cpp openssl; do
    static_library compiled "$arch" "$package"
    archives+=("$compiled"/*.a)
  done
  make_temporary scratch
  clang++-19 "--target=$target" "--sysroot=$new" -std=c++23 -O2 -fPIE -Wall -Wextra -Werror -I "$BALLAST_ROOT" \
    -c "$BALLAST_ROOT/images/portable/compat.cpp" -o "$scratch/compat.o"
  mapfile -t wrapped < <(llvm-nm-19 -j "$scratch/compat.o" | sed -n 's/^__wrap_/-Wl,--wrap=/p')
  mkdir -p "$bin"
  for program in ballast ballast-agent ballast-coordinator; do
    mapfile -t objects < <(ninja -C "$tree" -t query "bin/$program" | sed -nE 's/^ +(\| )?([^/| ].*\.[oa])$/\2/p')
    clang-19 "--target=$target" "--sysroot=$old" -fuse-ld=lld -pie -s -static-libgcc \
      -Wl,-z,relro,-z,now,--gc-sections,--as-needed "${wrapped[@]}" \
      -Wl,--defsym=sasl_{client_{new,start,step},dispose,errdetail,getprop,listmech}=sasl_unavailable \
      "$scratch/compat.o" "${objects[@]/#/$tree/}" "${archives[@]}" -lm -ldl -lrt -pthread -o "$bin/$program"
    check_portable "$bin/$program"
  done
  llvm-strip-19 "$tree/bin/ballast-init" -o "$bin/ballast-init" # It is static already.
  check_portable "$bin/ballast-init"
}

# describe_portable ARCH LICENSES RECORDS: copies the license and the Debian control file of each library
# that is linked in.
describe_portable() {
  local root=$SYSROOTS/bookworm-$1 package
  mkdir -p "$2" "$3"
  for package in libarchive13 libboost-{atomic,filesystem}1.81.0 libc6 libcli11-dev libcrypt1 libfmt9 libjsoncpp25 liblz4-1 \
    libprometheus-cpp-core1.0 librdkafka1 libsnappy1v5 libsqlite3-0 libssl3 libstdc++6 libyaml-cpp0.7 libzstd1 zlib1g; do
    cp "$root/usr/share/doc/$package/copyright" "$2/$package"
    cp "$root/control/$package" "$3"
  done
}
