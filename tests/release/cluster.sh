# cluster.sh KAFKA: runs as an ordinary user in portable_test's system, which has only Java.
# shellcheck shell=bash
set -euxo pipefail
PATH=/opt/ballast/bin:$PATH

printf 'apiVersion: ballast/v1\nname: demo\nkafka: {version: %s, replicas: 1}\n' "$1" >cluster.yaml
ballast up --file cluster.yaml 7>inherited
[ -z "$(find /proc/[0-9]*/fd -lname "$PWD/inherited" 2>/dev/null)" ]
ballast topic create first --partitions 1
ballast canary run --topic first --for 2s -o json | grep -E '"acknowledged": *[1-9]'
[[ $(ballast status) != *"versions differ"* ]]
# The agent's copy runs outside the unpacked directory.
ballast agent upgrade kafka-0 --binary /opt/ballast/bin/ballast-agent
ballast support --output support.tar.gz
tar -tzf support.tar.gz | grep MANIFEST
ballast down --purge --yes
[ -z "$(pidof java ballast-init)" ]
