# Shared by quickstart, tests/run and tests/bench/run: phases with their time, what is left behind
# when they are broken off, and the build.
# shellcheck shell=bash

BALLAST_ROOT=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
# shellcheck disable=SC2034  # for those who source this
BALLAST_CACHE=${XDG_CACHE_HOME:-$HOME/.cache}/ballast
# shellcheck disable=SC2034
PROGRAMS=(ballast ballast-agent ballast-init ballast-coordinator)
PHASE=
PHASE_TIMES=() # "SECONDS NAME" of each phase that has ended
TEMPORARY=()
BUILD_PID= # The ninja that start_build started, until finish_build has waited for it.
PROGRESS_PID=

say() { printf '%s\n' "$*"; }

ballast_version() {
  sed -n 's/^project(ballast VERSION \([0-9.]*\) .*/\1/p' "$BALLAST_ROOT/CMakeLists.txt"
}

# Images and SBOMs carry the time of the commit, so that they are reproducible.
commit_time() {
  TZ=UTC git -C "$BALLAST_ROOT" log -1 --date=format-local:%Y-%m-%dT%H:%M:%SZ --format=%cd 2>/dev/null ||
    say 1970-01-01T00:00:00Z
}

# die CODE words...
die() {
  local code=$1
  shift
  printf 'error: %s\n' "$*" >&2
  exit "$code"
}

# phase "[1/4] packages" command...: runs it and says how long it took. A failing phase ends the
# script with 1, whatever its tool's exit code was, and is named.
phase() {
  local started=$SECONDS
  PHASE=$1
  shift
  say "$PHASE ..."
  "$@"
  say "$PHASE ... done in $((SECONDS - started)) s"
  PHASE_TIMES+=("$((SECONDS - started)) $PHASE")
  PHASE=
}

# The exit trap of the scripts: nothing half made stays behind.
on_exit() {
  local code=$?
  [ -z "$BUILD_PID" ] || stop_build
  [ "${#TEMPORARY[@]}" -eq 0 ] || rm -rf -- "${TEMPORARY[@]}"
  [ "$code" -ne 0 ] && [ -n "$PHASE" ] || exit "$code"
  if [ "$code" -ge 129 ]; then
    printf '\ninterrupted during: %s; run this command again to resume\n' "$PHASE" >&2
    exit "$code"
  fi
  printf 'failed: %s\n' "$PHASE" >&2
  exit 1
}
trap on_exit EXIT
trap 'exit 130' INT
trap 'exit 143' TERM

# make_temporary VARIABLE [FOLDER]: a folder that is removed when the script ends.
make_temporary() {
  local -n made=$1
  made=$(mktemp -d "${2:-${TMPDIR:-/tmp}}/.ballast-XXXXXX")
  TEMPORARY+=("$made")
}

# Each line in place of the one before where a person looks on; nothing elsewhere.
show_last_line() {
  local line
  while IFS= read -r line; do
    [ ! -t 1 ] || printf '\r  %.76s\033[K' "$line"
  done
  [ ! -t 1 ] || printf '\r\033[K'
}

# logged FILE command...: its output goes to the file, its last line is shown.
logged() {
  local file=$1
  shift
  "$@" 2>&1 </dev/null | tee "$file" | show_last_line
  return "${PIPESTATUS[0]}" # also for a caller without pipefail
}

# configure PRESET [option...]: from nothing where the cache is of another compiler or another tree.
configure() {
  local folder=$BALLAST_ROOT/build/$1 cache log
  cache=$folder/CMakeCache.txt
  if [ -e "$folder" ] && ! { grep -qE '^CMAKE_CXX_COMPILER:.*clang\+\+-19$' "$cache" &&
    grep -qxF "CMAKE_HOME_DIRECTORY:INTERNAL=$BALLAST_ROOT" "$cache"; } 2>/dev/null; then
    say "  $folder was configured for another compiler or directory; reconfiguring"
    rm -rf "$folder"
  fi
  make_temporary log
  if ! (cd "$BALLAST_ROOT" && logged "$log/cmake" cmake --preset "$@"); then
    tail -n 20 "$log/cmake" >&2
    die 1 "cmake --preset $* failed"
  fi
}

# A package's upgrade gives a header that a precompiled one was made of another content and an old
# date: ninja does not see that, and the compiler refuses. When it was written tells.
drop_outdated_headers() {
  local tree=$BALLAST_ROOT/build/$1 precompiled parts
  while IFS= read -r precompiled; do
    mapfile -t parts < <(cd "$tree" && ninja -t deps "${precompiled#"$tree/"}" | sed -n 's/^ \+//p')
    [ "${#parts[@]}" -eq 0 ] ||
      [ -z "$(cd "$tree" && find "${parts[@]}" -maxdepth 0 -cnewer "$precompiled" 2>&1)" ] ||
      rm "$precompiled"
  done < <(find "$tree" -name '*.pch')
}

# start_build PRESET target...: starts to build in a configured tree, so that downloads can run beside it.
start_build() {
  drop_outdated_headers "$1"
  make_temporary BUILD_LOG
  BUILD_STARTED=$EPOCHSECONDS
  : >"$BUILD_LOG/ninja"
  # Huge pages make the compiler faster.
  GLIBC_TUNABLES=glibc.malloc.hugetlb=1 NINJA_STATUS='[%f/%t %e] ' \
    ninja -C "$BALLAST_ROOT/build/$1" "${@:2}" </dev/null >>"$BUILD_LOG/ninja" 2>&1 &
  BUILD_PID=$!
}

# finish_build: shows the progress and the errors of the started build, and returns its exit code.
finish_build() {
  local pid=$BUILD_PID
  [ -n "$pid" ] || return 0
  # The script waits in `wait`, where a signal interrupts it at once.
  tail -n +1 -f -s 0.1 --pid "$pid" "$BUILD_LOG/ninja" | "$BALLAST_ROOT/common/scripts/build_progress" "$BUILD_STARTED" &
  PROGRESS_PID=$!
  wait "$PROGRESS_PID"
  BUILD_PID=
  PROGRESS_PID=
  wait "$pid"
}

# ninja ends its compilers and deletes their unfinished files.
stop_build() {
  kill "$BUILD_PID" 2>/dev/null || true
  wait "$BUILD_PID" ${PROGRESS_PID:+"$PROGRESS_PID"} || true
}

# build PRESET target...
build() {
  configure "$1"
  start_build "$@"
  finish_build
}
