# Jars from Maven into the cache; source after lib.sh.
# shellcheck shell=bash

# write_pom FILE GROUP:ARTIFACT:VERSION[:CLASSIFIER]...: a pom that asks for these.
write_pom() {
  local file=$1 group artifact version classifier
  shift
  {
    echo '<project xmlns="http://maven.apache.org/POM/4.0.0"><modelVersion>4.0.0</modelVersion>'
    echo '<groupId>ballast</groupId><artifactId>fetch</artifactId><version>1</version><dependencies>'
    while IFS=: read -r group artifact version classifier; do
      echo "<dependency><groupId>$group</groupId><artifactId>$artifact</artifactId><version>$version</version>"
      [ -z "$classifier" ] || echo "<classifier>$classifier</classifier>"
      # A part of Prometheus' client that its own release lacks.
      echo '<exclusions><exclusion><groupId>io.prometheus</groupId>'
      echo '<artifactId>prometheus-metrics-tracer-initializer</artifactId></exclusion></exclusions></dependency>'
    done < <(printf '%s\n' "$@")
    echo '</dependencies></project>'
  } >"$file"
}

# run_maven FOLDER: its jars into FOLDER/jars. The log, shown in part, is FOLDER/log.
run_maven() {
  logged "$1/log" mvn -B -U -f "$1/pom.xml" dependency:copy-dependencies \
    -DincludeScope=runtime -DoutputDirectory="$1/jars"
}

# fetch_jars FOLDER GROUP:ARTIFACT:VERSION...: these and what they need, whole or not at all;
# skipped when the first is there.
fetch_jars() {
  local folder=$1 name=$2 jar try work
  shift
  jar=${name#*:}
  if [ -e "$folder/${jar//:/-}.jar" ]; then
    say "  $folder already exists"
    return
  fi
  mkdir -p "$(dirname "$folder")"
  make_temporary work "$(dirname "$folder")"
  write_pom "$work/pom.xml" "$@"
  for try in 1 2 3; do
    say "  fetching $name with Maven"
    if run_maven "$work"; then
      rm -rf "$folder"
      mv -T "$work/jars" "$folder"
      return
    fi
    if grep -qE 'Could not find artifact|was not found in' "$work/log"; then
      die 1 "Maven cannot find $name${MAVEN_HINT:+; $MAVEN_HINT}"
    fi
    say "  Maven failed (try $try of 3)"
  done
  { grep ERROR "$work/log" || tail -n 5 "$work/log"; } | head -n 5 >&2 || true
  die 1 "Maven could not fetch $name: check the network connection, then run this command again"
}
