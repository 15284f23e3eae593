#!/usr/bin/env python3
"""Gives the same client files to Kafka's Java client and to Ballast, and compares who logs in."""

import base64
import http.server
import json
import pathlib
import ssl
import subprocess
import threading
import time
import unittest

from fixture import PLAIN, ExistingCluster

STORES = r"""
key="-newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes"
for name in ca other; do openssl req -x509 $key -subj /CN=$name -keyout $name.key -out $name.crt; done
issue() {
  openssl req $key -subj /CN=$1 -keyout $1.key -addext "${4:-subjectAltName=DNS:localhost}" |
    openssl x509 -req -${3:-sha256} -copy_extensions copy -CA $2.crt -CAkey $2.key -out $1.crt
  cat $1.key $1.crt $2.crt >$1.pem
  openssl pkcs12 -export -in $1.pem -name $1 -passout pass:s3cret -out $1.p12
}
issue broker ca; issue admin ca; issue weak ca sha1; issue mail other; issue issuer other
issue middle ca sha256 basicConstraints=CA:true; issue deep middle
openssl pkcs12 -export -legacy -in admin.pem -passout pass:s3cret -out java8.p12
openssl pkcs8 -topk8 -v1 PBE-MD5-DES -provider legacy -provider default -in admin.key -passout pass:s3cret |
  cat - admin.crt >encrypted.pem
tr '\n' ' ' <ca.crt >one-line.crt
tool() { keytool -J-XX:TieredStopAtLevel=1 -noprompt "$@"; }
add() { tool -importkeystore -srcstorepass s3cret -deststorepass s3cret -srckeystore "$@"; }
cp mail.p12 two.p12; add admin.p12 -destkeystore two.p12
cp admin.p12 reversed.p12; add mail.p12 -destkeystore reversed.p12
add two.p12 -destkeystore two.jks -deststoretype JKS
add admin.p12 -destkeystore both.jks -deststoretype JKS -srcalias admin -destkeypass s3cret2
trust() { tool -importcert -file ca.crt -storepass s3cret -keystore "$@"; }
trust both.jks; trust trust.p12; trust trust.jceks -storetype JCEKS
trust cacerts -J-Dkeystore.pkcs12.macAlgorithm=NONE -J-Dkeystore.pkcs12.certProtectionAlgorithm=NONE
"""
SCRAM = "org.apache.kafka.common.security.scram.ScramLoginModule required"
OAUTH = "org.apache.kafka.common.security.oauthbearer.OAuthBearerLogin"
TOKEN_URL = "https://localhost:18443/token"
TLS = {"bootstrap.servers": "localhost:19300", "security.protocol": "SSL"}
CA = {"ssl.truststore.type": "PEM", "ssl.truststore.location": "ca.crt"}
SASL = CA | {"bootstrap.servers": "localhost:19200", "security.protocol": "SASL_SSL"}
WEAK = TLS | CA | {"bootstrap.servers": "localhost:19500"}
BY_ADDRESS = TLS | CA | {"bootstrap.servers": "127.0.0.1:19300"}
CLIENT = 'clientId="admin" clientSecret="s3cret/"'
ISSUER_CA = 'ssl.truststore.type="PEM" ssl.truststore.location="other.crt"'
EXTENSION = 'extension_logicalCluster="lkc-1"'


def store(name, file, kind, password):
    values = {"location": file, "type": kind, "password": None if kind == "PEM" else password}
    return {f"ssl.{name}.{key}": value for key, value in values.items() if value}


def trusts(file, kind=None, password="s3cret"):
    return TLS | store("truststore", file, kind, password)


def presents(file, kind=None, key=None):
    mutual = {"bootstrap.servers": "localhost:19400"} | ({"ssl.key.password": key} if key else {})
    return TLS | CA | mutual | store("keystore", file, kind, "s3cret")


def login(options, mechanism="PLAIN", module=PLAIN):
    return SASL | {"sasl.mechanism": mechanism, "sasl.jaas.config": f"{module} {options};"}


def bearer(*options):
    return login(" ".join(options), "OAUTHBEARER", OAUTH + "Module required")


def oauth(*options):
    return bearer(*options) | {
        "sasl.login.callback.handler.class": OAUTH + "CallbackHandler",
        "sasl.oauthbearer.token.endpoint.url": TOKEN_URL,
    }


ADMIN = login('username="admin" password="s3cret"')
BOTH_LOG_IN = {
    "pem-truststore": TLS | CA,
    "pem-on-one-line": trusts("one-line.crt", "PEM"),
    "pkcs12-truststore": trusts("trust.p12", "PKCS12"),
    "truststore-without-mac": trusts("cacerts"),
    "truststore-without-mac-or-password": trusts("cacerts", password=None),
    "truststore-with-a-key": trusts("both.jks"),
    "jks-without-password": trusts("both.jks", password=None),
    "unchecked-host": BY_ADDRESS | {"ssl.endpoint.identification.algorithm": ""},
    "sha1-allowed": WEAK | {"ballast.ssl.security.level": 0},
    "pkcs12-key": presents("admin.p12"),
    "java8-key": presents("java8.p12"),
    "two-keys-pkcs12": presents("two.p12"),
    "two-keys-reversed": presents("reversed.p12"),
    "two-keys-jks": presents("two.jks"),
    "two-keys-tls12": presents("two.p12") | {"ssl.enabled.protocols": "TLSv1.2"},
    "key-password-jks": presents("both.jks", key="s3cret2"),
    "key-password-pkcs12": presents("split.p12", key="s3cret2"),
    "intermediate-ca": presents("deep.p12"),
    "pem-key": presents("admin.pem", "PEM"),
    "encrypted-pem-key": presents("encrypted.pem", "PEM", "s3cret"),
    "foreign-key-not-required": presents("mail.p12") | TLS,
    "keystore-without-a-key": presents("trust.p12") | TLS,
    "plain": ADMIN,
    "unicode-escape": login(r'username="umlaut" password="s3cret\u00fc"'),
    "jaas-escapes": login(r'username="odd" password="s3cret\\t\\"\\101"'),
    "jaas-comments": login("username=admin \\\r\n  password='s3cret' /* password=\"old\" isn't valid */"),
    "jaas-quoted-names": login('"username"="admin" "password"="s3cret"'),
    "scram": login('username="admin" password="s3cret"', "SCRAM-SHA-256", SCRAM),
    "scram-20000-iterations": login('username="admin" password="s3cret"', "SCRAM-SHA-512", SCRAM),
    "oauth": oauth(CLIENT, ISSUER_CA, EXTENSION),
    "oauth-encoded": oauth(CLIENT.replace("admin", "coded"), ISSUER_CA, EXTENSION)
    | {"sasl.oauthbearer.header.urlencode": "true"},
}
# Each of these has a part of Ballast's message.
BOTH_FAIL = {
    "other-ca": (trusts("other.crt", "PEM"), "self-signed certificate in certificate chain"),
    "other-host": (BY_ADDRESS, "IP address mismatch"),
    "store-password": (trusts("trust.p12", password="wrong"), "the password is wrong"),
    "key-password": (presents("split.p12"), "the password does not open"),
    "foreign-key": (presents("mail.p12"), "client certificate"),
    "utf8": (login('username="umlaut" password="s3cret\xc3\xbc"'), "characters that are not ASCII"),
    "no-extension": (oauth(CLIENT, ISSUER_CA), "logicalCluster"),
    "no-issuer-ca": (oauth(CLIENT, EXTENSION), "the token endpoint: localhost:18443: TLS failed"),
}
ONLY_JAVA = {
    "latin1": (login('username="umlaut" password="s3cret\xfc"'), "characters that are not ASCII"),
    "sha1-broker": (WEAK, "digest algorithm too weak"),
    "sha1-client": (presents("weak.p12"), "ballast.ssl.security.level"),
    "jceks": (trusts("trust.jceks", "JCEKS"), "ssl.truststore.type"),
    "own-class": (
        ADMIN | {"sasl.client.callback.handler.class": "ClientFiles$Handler"},
        "sasl.client.callback.handler.class",
    ),
    "unsecured-token": (
        bearer('unsecuredLoginStringClaim_sub="admin" unsecuredLoginExtension_logicalCluster="lkc-1"'),
        "sasl.jaas.config: unsecuredLogin",
    ),
}


class TokenEndpoint(http.server.BaseHTTPRequestHandler):
    def do_POST(self):
        self.rfile.read(int(self.headers["Content-Length"]))
        client = base64.b64decode(self.headers["Authorization"].split()[1])
        parts = [{"alg": "none"}, {"sub": "admin", "exp": int(time.time()) + 600}]
        encoded = [base64.urlsafe_b64encode(json.dumps(part).encode()).decode().rstrip("=") for part in parts]
        body = json.dumps({"access_token": ".".join([*encoded, "unsigned"])}).encode()
        self.send_response(200 if client in (b"admin:s3cret/", b"coded:s3cret%2F") else 401)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)


class ClientFiles(ExistingCluster):
    def run_here(self, *command):
        done = subprocess.run(
            command, cwd=self.folder, capture_output=True, text=True, timeout=300, check=False
        )
        self.assertEqual(done.returncode, 0, done.stdout + done.stderr)
        return done.stdout

    def start_token_endpoint(self):
        issuer = self.enterContext(http.server.HTTPServer(("127.0.0.1", 18443), TokenEndpoint))
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        context.load_cert_chain(self.folder / "issuer.pem")
        issuer.socket = context.wrap_socket(issuer.socket, server_side=True)
        threading.Thread(target=issuer.serve_forever, daemon=True).start()

    def start_broker(self):
        """Only ZooKeeper takes a SCRAM credential with more than 16,384 iterations."""
        logins = {
            "plain": PLAIN + r' user_admin="s3cret" user_umlaut="s3cret\u00fc" user_odd="s3cret\t\\"A";',
            "scram-sha-256": SCRAM + ";",
            "scram-sha-512": SCRAM + ";",
            "oauthbearer": OAUTH + 'Module required unsecuredLoginStringClaim_sub="broker";',
        }
        self.kafka.start(
            {f"listener.name.apps.{key}.sasl.jaas.config": jaas for key, jaas in logins.items()}
            | store("keystore", self.folder / "broker.pem", "PEM", None)
            | store("truststore", self.folder / "ca.crt", "PEM", None)
            | {
                "listeners": "PLAINTEXT://localhost:19000,APPS://localhost:19200,SSL://localhost:19300,"
                "MUTUAL://localhost:19400,WEAK://localhost:19500",
                "listener.security.protocol.map": "PLAINTEXT:PLAINTEXT,APPS:SASL_SSL,SSL:SSL,"
                "MUTUAL:SSL,WEAK:SSL",
                "sasl.enabled.mechanisms": ",".join(logins).upper(),
                "listener.name.apps.oauthbearer.sasl.server.callback.handler.class": "ClientFiles$Validator",
                "listener.name.ssl.ssl.client.auth": "requested",
                "listener.name.mutual.ssl.client.auth": "required",
                "listener.name.weak.ssl.keystore.location": self.folder / "weak.pem",
            }
        )
        credentials = "SCRAM-SHA-256=[password=s3cret],SCRAM-SHA-512=[iterations=20000,password=s3cret]"
        configs = self.kafka.java("kafka.admin.ConfigCommand", "--zookeeper", "127.0.0.1:12181/teams/kafka")
        self.run_here(*configs, "--alter", "--user", "admin", "--add-config", credentials)

    def test_files(self):
        self.prepare("3.9.2", 1, count=1)
        self.run_here("sh", "-ec", STORES)
        source = pathlib.Path(__file__).with_name("ClientFiles.java")
        javac = self.kafka.java("com.sun.tools.javac.Main")  # The JRE has no launcher for it.
        self.run_here(*javac, "-proc:none", "-d", "classes", source)
        self.start_token_endpoint()
        self.start_broker()
        files = {name: (values, "SERVING") for name, values in BOTH_LOG_IN.items()} | BOTH_FAIL | ONLY_JAVA
        for name, (values, _) in files.items():
            text = "".join(f"{key}={value}\n" for key, value in values.items())
            (self.folder / name).write_bytes(text.encode("latin-1"))
        allowed = f"-Dorg.apache.kafka.sasl.oauthbearer.allowed.urls={TOKEN_URL}"
        java = self.run_here(*self.kafka.java(allowed, "ClientFiles", *files, version="4.4.0"))
        for name, (_, says) in files.items():
            with self.subTest(name):
                report = self.ballast("doctor", "--command-config", name, code=None, says=says)
                outcome = {"java": f"accepted {name}\n" in java, "ballast": "SERVING" in report}
                print(name, outcome)
                reason = [line for line in java.splitlines() if line.startswith(f"rejected {name}:")]
                self.assertEqual(
                    outcome, {"java": name not in BOTH_FAIL, "ballast": name in BOTH_LOG_IN}, reason
                )


if __name__ == "__main__":
    unittest.main()
