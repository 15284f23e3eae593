#!/usr/bin/env python3
"""Every way to connect, on Kafka 3.9 with a static quorum, IDs from 100, SASL_SSL and JKS."""

import base64
import http.server
import json
import os
import subprocess
import threading
import time
import unittest

import bare_kafka
from fixture import AUTHORIZER, INNER_LISTENERS, PLAIN, ExistingCluster, codes

SCRAM = "org.apache.kafka.common.security.scram.ScramLoginModule required"
OAUTH = "org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule required"
KERBEROS = "com.sun.security.auth.module.Krb5LoginModule required useKeyTab=true storeKey=true"
TRUST = {"ssl.truststore.location": "trust.jks", "ssl.truststore.password": "s3cret"}
SASL = TRUST | {"security.protocol": "SASL_SSL"}
ADMIN = SASL | {
    "sasl.mechanism": "SCRAM-SHA-512",
    "sasl.jaas.config": f'{SCRAM} \\\n  username="admin" password="s3cret";',
}
SECRETS = """
keytool -genkeypair -alias own -keyalg RSA -dname CN=localhost -ext san=dns:localhost -validity 365 \
  -keystore own.jks -storetype JKS -storepass s3cret -keypass s3cret
keytool -importkeystore -srckeystore own.jks -srcstorepass s3cret -destkeystore own.p12 -deststorepass s3cret
openssl pkcs12 -in own.p12 -passin pass:s3cret -nokeys | openssl x509 -out own.crt
openssl pkcs12 -in own.p12 -passin pass:s3cret -nocerts -passout pass:s3cret -out own.key
keytool -importcert -noprompt -file own.crt -keystore trust.jks -storetype JKS -storepass s3cret
/usr/sbin/kdb5_util create -s -P master
for name in admin kafka/localhost; do
  /usr/sbin/kadmin.local -q "addprinc -randkey $name" && /usr/sbin/kadmin.local -q "ktadd -k keytab $name"
done
"""


class TokenEndpoint(http.server.BaseHTTPRequestHandler):
    """Issues the unsigned tokens that Kafka's default validator accepts."""

    def do_POST(self):
        form = self.rfile.read(int(self.headers["Content-Length"]))
        is_known = self.headers["Authorization"] == "Basic " + base64.b64encode(b"admin:s3cret").decode()
        parts = [{"alg": "none"}, {"sub": "admin", "exp": int(time.time()) + 600}]
        token = "".join(
            base64.urlsafe_b64encode(json.dumps(part).encode()).decode().rstrip("=") + "." for part in parts
        )
        self.send_response(200 if is_known and form == b"grant_type=client_credentials" else 401)
        self.end_headers()
        self.wfile.write(json.dumps({"access_token": token, "expires_in": 600}).encode())


class Logins(ExistingCluster):
    def start(self):
        self.prepare("3.9.2", 100)
        folder = self.folder
        (folder / "krb5.conf").write_text(
            "[libdefaults]\ndefault_realm = TEST\nrdns = false\ndns_canonicalize_hostname = false\n"
            'qualify_shortname = ""\n[realms]\nTEST = {\nkdc = 127.0.0.1:18800\n'
            'kdc_listen = 127.0.0.1:18800\n'
            f"kdc_tcp_listen = 127.0.0.1:18800\ndatabase_name = {folder}/kdc\n"
            f"key_stash_file = {folder}/stash\n}}\n"
        )
        os.environ.update(
            KRB5_CONFIG=f"{folder}/krb5.conf",
            KRB5_KDC_PROFILE=f"{folder}/krb5.conf",
            KRB5CCNAME=f"{folder}/tickets",
        )
        subprocess.run(["sh", "-ec", SECRETS], cwd=folder, check=True, capture_output=True)
        bare_kafka.start(folder, "kdc", ["/usr/sbin/krb5kdc", "-n"])
        issuer = self.enterContext(http.server.HTTPServer(("127.0.0.1", 18080), TokenEndpoint))
        threading.Thread(target=issuer.serve_forever, daemon=True).start()
        logins = {
            "plain": f'{PLAIN} user_admin="s3cret";',
            "scram-sha-256": SCRAM + ";",
            "scram-sha-512": SCRAM + ";",
            "oauthbearer": f'{OAUTH} unsecuredLoginStringClaim_sub="broker";',
            "gssapi": f'{KERBEROS} keyTab="{folder}/keytab" principal="kafka/localhost@TEST";',
        }
        self.kafka.start(
            AUTHORIZER
            | {f"listener.name.apps.{key}.sasl.jaas.config": jaas for key, jaas in logins.items()}
            | {
                "listeners": INNER_LISTENERS
                + ",APPS://localhost:1900{n},MUTUAL://localhost:1930{n},LOST://localhost:1940{n}",
                "advertised.listeners": "PEERS://localhost:1920{n},APPS://localhost:1900{n},MUTUAL://localhost:1930{n},"
                "LOST://localhost:1950{n}",
                "listener.security.protocol.map": "RAFT:PLAINTEXT,PEERS:PLAINTEXT,APPS:SASL_SSL,"
                "MUTUAL:SSL,LOST:PLAINTEXT",
                "controller.quorum.voters": ",".join(f"10{n}@localhost:1910{n}" for n in range(3)),
                "sasl.enabled.mechanisms": ",".join(logins).upper(),
                "sasl.kerberos.service.name": "kafka",
                "ssl.client.auth": "required",
                "ssl.keystore.location": folder / "own.jks",
                "ssl.keystore.password": "s3cret",
                "ssl.truststore.location": folder / "trust.jks",
            },
            [
                word
                for bits in (256, 512)
                for word in ("--add-scram", f"SCRAM-SHA-{bits}=[name=admin,password=s3cret]")
            ],
        )

    def connects(self, properties, server=None):
        self.ballast(
            "doctor", *self.connection(properties, server), "--fail-on", "critical", says="Health: OK"
        )

    def fails(self, properties, says, server=None, code=3):
        self.ballast("doctor", *self.connection(properties, server), "--timeout", "3s", code=code, says=says)

    def test_logins(self):
        self.start()
        self.attach_and_fill(ADMIN)
        report = self.doctor(ADMIN, code=0)
        self.assertEqual(
            codes(report["findings"] + report["health"]["findings"] + report["upgrade_blockers"]), set()
        )
        self.assertEqual(report["quorum"], "static KRaft")
        self.assertEqual(set(report["certificates"]), {"kafka-100", "kafka-101", "kafka-102"})
        librdkafka = {
            "security.protocol": "sasl_ssl",
            "ssl.ca.location": "own.crt",
            "sasl.username": "admin",
            "sasl.password": "s3cret",
        }
        self.connects(librdkafka | {"sasl.mechanisms": "PLAIN"})
        self.connects(librdkafka | {"sasl.mechanisms": "SCRAM-SHA-256"})
        self.connects(SASL | {"sasl.jaas.config": f'{KERBEROS} keyTab="keytab" principal="admin@TEST";'})
        self.fails(SASL, "Kerberos")
        subprocess.run(["kinit", "-kt", self.folder / "keytab", "admin"], check=True)
        self.connects(SASL)
        (self.folder / "tickets").rename(self.folder / "moved")
        self.connects(SASL | {"sasl.jaas.config": f'{KERBEROS} useTicketCache=true ticketCache="moved";'})
        cache = (self.folder / "moved").rename(self.folder / "verlegt-ü")
        self.connects(SASL | {"sasl.jaas.config": f'{KERBEROS} ticketCache="FILE:{cache}";'})
        oauth = SASL | {
            "sasl.mechanism": "OAUTHBEARER",
            "sasl.oauthbearer.token.endpoint.url": "http://127.0.0.1:18080/token",
        }
        self.connects(oauth | {"sasl.jaas.config": f'{OAUTH} clientId="admin" clientSecret="s3cret";'})
        self.fails(oauth, "status 401")
        mutual = TRUST | {
            "security.protocol": "SSL",
            "ssl.keystore.password": "s3cret",
            "ssl.key.password": "s3cret",
        }
        inline = {
            name: (self.folder / f"own.{name}").read_text().strip().replace("\n", " \\\n")
            for name in ("crt", "key")
        }
        for store in (
            {"ssl.keystore.location": "own.jks"},
            {"ssl.keystore.location": "own.p12"},
            {"ssl.certificate.location": "own.crt", "ssl.key.location": "own.key"},
            {"ssl.keystore.certificate.chain": inline["crt"], "ssl.keystore.key": inline["key"]},
        ):
            self.connects(mutual | store, "localhost:19300")
        self.fails(mutual, "client certificate", "localhost:19300")
        self.fails(ADMIN, "name this host", "127.0.0.1:19000")
        unchecked = {"ssl.endpoint.identification.algorithm": ""}
        self.connects(ADMIN | unchecked, "127.0.0.1:19000")
        self.fails(ADMIN | unchecked | {"ssl.truststore.location": ""}, "the TLS handshake")
        self.fails(
            ADMIN | {"ssl.truststore.password": "wrong"},
            "client.properties:1: ssl.truststore.location",
            code=2,
        )
        self.fails(
            librdkafka | {"sasl.mechanisms": "SCRAM-SHA-512", "sasl.password": "wrong"}, "the login at"
        )
        self.fails(TRUST | {"security.protocol": "SSL"}, "requires a login")
        self.fails({}, "if the listener uses TLS")
        self.fails({}, "the DNS lookup", "kafka.invalid:9092")
        self.fails({}, "the TCP connection", "localhost:19999")
        self.fails({}, "advertised.listeners", "localhost:19400")


if __name__ == "__main__":
    unittest.main()
