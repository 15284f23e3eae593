# Provides the needs that needs.txt names. Source this after common/scripts/lib.sh and packages.sh.
# shellcheck shell=bash

# shellcheck source=common/scripts/kafka.sh
source "$BALLAST_ROOT/common/scripts/kafka.sh"
# shellcheck source=common/scripts/jmx_exporter.sh
source "$BALLAST_ROOT/common/scripts/jmx_exporter.sh"
# shellcheck source=common/scripts/openbao.sh
source "$BALLAST_ROOT/common/scripts/openbao.sh"
# shellcheck source=common/scripts/python_linters.sh
source "$BALLAST_ROOT/common/scripts/python_linters.sh"

is_root() { [ "$(id -u)" -eq 0 ]; }

# Without root, or without a way to get the programs, the Kubernetes tests are counted as skipped.
can_run_kubernetes() {
  is_root && { command -v micromamba || command -v go; } >/dev/null
}

# packages_for NEED: prints its Debian packages.
packages_for() {
  case $1 in
    linters) say clang-tidy-19 clang-format-19 shellcheck python3-venv ;;
    npm) command -v npm >/dev/null || say npm ;;
    yaml) say python3-yaml ;;
    sanitizers) say libclang-rt-19-dev ;;
    browser) say chromium chromium-driver libnss3-tools python3-selenium ;;
    kerberos) say krb5-kdc krb5-admin-server krb5-user libsasl2-modules-gssapi-mit ;;
    schemathesis | python-clients) say python3-venv ;;
    faketime | haproxy | jq | kcat | nftables | debootstrap | qemu-user-static | skopeo) say "$1" ;;
    ansible) say ansible-core ;;
    ssh) ! is_root || say openssh-client openssh-server ;;
    systemd) ! is_root || say systemd-container ;;
    slow-links) ! is_root || say vde-switch vde-wirefilter ;;
    kubernetes)
      # shellcheck source=tests/k8s/rig.sh
      ! can_run_kubernetes || (source "$BALLAST_ROOT/tests/k8s/rig.sh" && missing_rig_packages)
      ;;
  esac
}

# fetch_for NEED: downloads what is not a Debian package into the cache.
fetch_for() {
  case $1 in
    kafka)
      fetch_kafka_with_tools "$KAFKA_WITH_ZOOKEEPER"
      fetch_kafka_with_tools "$KAFKA_DEFAULT"
      ;;
    mirror-maker) fetch_mirror_maker ;;
    tiered-storage) fetch_jars "$BALLAST_CACHE/tiered-storage/libs" org.apache.kafka:kafka-storage:4.4.0:test-fixtures ;;
    connect)
      fetch_jars "$BALLAST_CACHE/connect/libs" org.apache.kafka:connect-{file,runtime}:4.1.0 \
        org.apache.logging.log4j:log4j-{slf4j-impl,core}:2.24.3
      ;;
    streams)
      fetch_jars "$BALLAST_CACHE/kafka/$KAFKA_DEFAULT/streams-libs" \
        "org.apache.kafka:kafka-streams:$KAFKA_DEFAULT"
      ;;
    kafka-*) fetch_kafka_with_tools "${1#kafka-}" ;;
    zookeeper-*) fetch_zookeeper "${1#zookeeper-}" ;;
    linters) fetch_python_linters ;;
    axe-core) "$BALLAST_ROOT/tests/lint/check_web.sh" "$BALLAST_ROOT" --install ;;
    prometheus) fetch_prometheus ;;
    jmx-exporter) fetch_jmx_exporter ;;
    openbao) fetch_openbao ;;
    schemathesis) "$BALLAST_ROOT/tests/integration/schema/schema_check.sh" --install ;;
    python-clients) "$BALLAST_ROOT/tests/integration/client_directory/check" --install ;;
    helm) "$BALLAST_ROOT/tests/k8s/build" --charts ;;
    kubernetes) ! can_run_kubernetes || "$BALLAST_ROOT/tests/k8s/build" ;;
    network-policies) ! is_root || ! command -v go >/dev/null || "$BALLAST_ROOT/tests/k8s/build" --policies ;;
  esac
}
