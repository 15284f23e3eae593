#!/usr/bin/env bash
# check_version.sh VERSION BIN: the programs, charts and upgrade notes have the version of CMakeLists.txt,
# and the commit is found in a checkout and in a source archive.
set -euo pipefail
# shellcheck source=common/scripts/lib.sh
source "$(dirname "${BASH_SOURCE[0]}")/../../common/scripts/lib.sh"
version=$1
work=
cd "$BALLAST_ROOT"

[ "$(ballast_version)" = "$version" ] || die 1 "the scripts cannot read the version from CMakeLists.txt"
commit=$(grep BALLAST_COMMIT "$2/../common/build_version.hpp" | cut -d '"' -f 2)
for program in "${PROGRAMS[@]}"; do
  said=$("$2/$program" --version)
  [ "$said" = "$program $version (commit $commit)" ] || die 1 "$program --version prints '$said'"
done
for chart in charts/*/Chart.yaml; do
  for key in version appVersion; do
    grep -qxF "$key: $version" "$chart" || die 1 "$chart needs '$key: $version'"
  done
done
grep -qF "to $version" docs/upgrading.md || die 1 "docs/upgrading.md does not describe the upgrade to $version"

finds() { # DIRECTORY COMMIT
  cmake -D "SOURCES=$1" -D "OUTPUT=$work/commit.hpp" -P "$1/common/cmake/Commit.cmake"
  grep -qF "\"$2\"" "$work/commit.hpp" || die 1 "expected the commit $2 for $1 in: $(cat "$work/commit.hpp")"
}
make_temporary work
mkdir "$work"/{checkout,archive}
cp --parents .gitattributes common/cmake/Commit.cmake "$work/checkout"
cd "$work/checkout"
finds "$PWD" unknown
git init --quiet
git add .
GIT_CONFIG_GLOBAL=/dev/null git -c user.name=Test -c user.email=test@example.com commit --quiet --message Test
commit=$(git rev-parse --short=12 HEAD)
finds "$PWD" "$commit"
touch -d @1 "$work/commit.hpp"
git archive HEAD | tar -xC "$work/archive"
finds "$work/archive" "$commit"
[ "$(stat -c %Y "$work/commit.hpp")" = 1 ] || die 1 "an unchanged commit would relink the programs"
echo >>.gitattributes
finds "$PWD" "$commit-dirty"
