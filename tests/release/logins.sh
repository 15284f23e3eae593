# logins.sh KAFKA: runs as root in portable_test's system. The programs must find its host names, users,
# Kerberos library and CA certificates.
# shellcheck shell=bash
set -euxo pipefail
PATH=/opt/ballast/bin:$PATH
cd /root

cat >/etc/krb5.conf <<'CONF'
[libdefaults]
default_realm = TEST
dns_canonicalize_hostname = false
[realms]
TEST = {
  kdc = 127.0.0.1
}
CONF
kdb5_util create -s -P master
for name in admin kafka/broker-0.test; do
  kadmin.local -q "addprinc -randkey $name"
  kadmin.local -q "ktadd -k /root/keytab $name"
done
krb5kdc

echo '127.10.2.1 broker-0.test' >>/etc/hosts
cat >cluster.yaml <<YAML
apiVersion: ballast/v1
name: demo
kafka:
  version: $1
  replicas: 1
  listeners:
    - {name: corporate, port: 9104, type: name, tls: true, authentication: kerberos, advertised: "broker-{id}.test:9104"}
    - {name: clients, port: 9092, type: internal}
kerberos: {realm: TEST, keytab: /root/keytab}
YAML
ballast up --file cluster.yaml
# Without HOME, the cluster's directory comes from the user database.
env -u HOME ballast status

cat >client.properties <<'PROPERTIES'
bootstrap.servers=broker-0.test:9104
security.protocol=SASL_SSL
sasl.mechanism=GSSAPI
sasl.kerberos.service.name=kafka
sasl.jaas.config=com.sun.security.auth.module.Krb5LoginModule required useKeyTab=true keyTab="/root/keytab" principal="admin@TEST";
PROPERTIES
# A single broker has findings, for which the exit code is 1.
examine() {
  ballast doctor --command-config client.properties >report || [ $? = 1 ]
  grep '^Audit: ' report
}
[[ $(ballast doctor --command-config client.properties 2>&1 || echo "exit $?") == *certificate*"exit 3" ]]

authority=/root/.local/share/ballast/demo/pki/ca.crt
cat $authority >>/etc/ssl/certs/ca-certificates.crt
examine
# This is where Red Hat keeps the certificates.
mkdir -p /etc/pki/tls/certs
mv /etc/ssl/certs/ca-certificates.crt /etc/pki/tls/certs/ca-bundle.crt
examine
# Java 8 encrypts PKCS#12 files with OpenSSL's legacy ciphers.
rm /etc/pki/tls/certs/ca-bundle.crt
keytool -J-Dkeystore.pkcs12.legacy -importcert -noprompt -file $authority -keystore trust.p12 -storepass s3cret
printf '%s\n' ssl.truststore.{location=trust.p12,password=s3cret,type=PKCS12} >>client.properties
examine
ballast down --purge --yes
