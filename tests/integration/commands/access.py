"""Users, ACLs, certificates and API tokens."""

import socket
import ssl
import time

from checks import cannot_write, error_of, judges, rows, writes
from strict_cluster import eventually

BAD_LOGIN = "SaslAuthenticationException"
NO_RIGHT = "AuthorizationException"


@judges("user create", "user rotate", "user delete")
def life_of_a_user(cluster):
    cluster.topic("owned")
    cluster.ballast("user create owner")
    cluster.ballast("acl allow owner produce --topic owned")
    first = cluster.login("owner")
    writes(cluster, first, "owned")
    cluster.ballast("user rotate owner --revoke")
    assert BAD_LOGIN in error_of(cluster.kafka.write, first, "owned", ["stale"])
    second = cluster.login("owner")
    writes(cluster, second, "owned")
    cluster.ballast("user delete owner --yes")
    assert BAD_LOGIN in error_of(cluster.kafka.write, second, "owned", ["deleted"])
    eventually(lambda: not rows("\n".join(cluster.kafka.acls()), "User:owner"))


@judges("user forget-revocations")
def forgotten_revocations(cluster):
    cluster.ballast("user create former")
    login = cluster.login("former")
    cluster.ballast("user delete former --yes")
    forget = "user forget-revocations --older-than 1s --allow-less-security"
    eventually(lambda: "forgot 0 " not in cluster.ballast(forget))
    assert BAD_LOGIN in error_of(cluster.kafka.write, login, "forgotten", ["deleted"])


@judges("user list")
def foreign_user(cluster):
    cluster.kafka.create_user("foreign", "made-with-kafkas-api")
    eventually(lambda: rows(cluster.ballast("user list"), "foreign", "yes"))


@judges("client-config")
def client_settings(cluster):
    cluster.topic("configured")
    printed = cluster.file("printed.properties", cluster.ballast("client-config admin --with-password"))
    cluster.kafka.write(printed, "configured", ["java"])
    kcat = "cd $0 && kcat -F librdkafka.properties -P -t configured"
    cluster.launch(["sh", "-c", kcat, cluster.login("admin").parent], "kcat\n").finish()
    assert cluster.read("configured") == ["java", "kcat"]


@judges("acl allow", "acl deny", "acl remove", "acl list")
def rights(cluster):
    cluster.topic("guarded")
    cluster.ballast("user create guest")
    guest = cluster.login("guest")
    cannot_write(cluster, guest, "guarded", NO_RIGHT)
    cluster.ballast("acl allow guest produce --topic guarded")
    writes(cluster, guest, "guarded")
    cluster.ballast("acl allow guest consume --topic guarded --group guests")
    eventually(lambda: "probe" in cluster.kafka.read(guest, "guarded", "guests"))
    cluster.ballast("acl deny guest write --topic guarded")
    cannot_write(cluster, guest, "guarded", NO_RIGHT)
    assert rows(cluster.ballast("acl list --user guest").lower(), "deny", "write", "guarded")
    assert not rows(cluster.ballast("acl list --topic other"), "guarded")
    cluster.ballast("acl remove guest write --topic guarded --deny")
    writes(cluster, guest, "guarded")
    cluster.ballast("acl remove guest produce --topic guarded")
    cannot_write(cluster, guest, "guarded", NO_RIGHT)


@judges("acl missing", "down", "up")
def client_without_an_acl(cluster):
    """Follows the manual's way to the strict mode, which refuses allowEveryoneIfNoAclFound."""

    def levels():
        return [cluster.kafka.configs("BROKER_LOGGER", one).get("kafka.authorizer.logger") for one in "012"]

    cluster.topic("kept", ["before"])
    cluster.topic("sales", replicas=[[0, 1, 2], [1, 2, 0], [2, 0, 1]])
    cluster.ballast("user create shop")
    shop, strict = cluster.login("shop"), cluster.ballast("revisions show")
    addresses = cluster.kafka.brokers().values()
    cluster.ballast("down")
    assert not cluster.jvms() and not any(map(accepts_connections, addresses))
    lenient = strict.replace("security: strict", "security: open").replace("Found: false", "Found: true")
    cluster.ballast("up --file - --allow-less-security --yes", text=lenient)
    assert cluster.read("kept") == ["before"]
    cluster.settle()

    before = levels()
    with cluster.load("sales", shop):
        assert rows(cluster.ballast("acl missing --for 5s", 1), "shop", "sales")
        cluster.ballast("acl missing --for 5s --allow --yes")
        eventually(lambda: "User:shop ALLOW WRITE sales" in cluster.kafka.acls())
        assert not rows(cluster.ballast("acl missing --for 5s"), "shop")
        eventually(lambda: levels() == before)
        cluster.ballast("user create bystander")
        switch = "apply --set security=strict --set authorization.allowEveryoneIfNoAclFound=false --wait"
        refused = cluster.start(switch)
        refused.finish(4)
        (refusal,) = rows(refused.said(), "--allow-lockout")
        assert "User:bystander" in refusal and "User:shop" not in refusal, refusal
        cluster.ballast(f"{switch} --allow-lockout")
    writes(cluster, shop, "sales")
    cannot_write(cluster, shop, "kept", NO_RIGHT)
    cluster.kafka.delete_topic("sales")


@judges("acl missing")
def denied_client(cluster):
    cluster.topic("closed")
    cluster.ballast("user create stranger")
    stranger = cluster.login("stranger")
    observer = cluster.start("acl missing --for 5s")
    while observer.process.poll() is None:
        cannot_write(cluster, stranger, "closed", NO_RIGHT)
    observer.finish(1)
    assert rows(observer.said(), "stranger", "closed")


def accepts_connections(address):
    host, port = address.split(":")
    with socket.socket() as probe:
        return probe.connect_ex((host, int(port))) == 0


def presented(cluster):
    """Returns the certificate of each broker's client port, verified as a client does."""
    context = ssl.create_default_context(cafile=cluster.admin.with_name("ca.crt"))
    found = {}
    for broker, address in cluster.kafka.brokers().items():
        host, port = address.split(":")
        with context.wrap_socket(socket.create_connection((host, port), 10), server_hostname=host) as tls:
            found[f"kafka-{broker}"] = tls.getpeercert()
    return found


@judges("certificates", "certificates rotate")
def certificates(cluster):
    before, jvms = presented(cluster), cluster.jvms()
    with cluster.load(cluster.topic("encrypted")):
        cluster.ballast("certificates rotate --wait")
    after, listed = presented(cluster), cluster.ballast("certificates")
    assert cluster.jvms() == jvms
    for node, certificate in after.items():
        assert certificate["serialNumber"] != before[node]["serialNumber"]
        end = time.gmtime(ssl.cert_time_to_seconds(certificate["notAfter"]))
        assert rows(listed, node, time.strftime("%Y-%m-%dT%H:%M:%SZ", end))
    cluster.settle()


def fetch(cluster, url, *options):
    """Returns the HTTP status and the body."""
    curl = ["curl", "--silent", "--noproxy", "*", "--write-out", "\n%{http_code}", *options, url]
    body, _, status = cluster.launch(curl).finish().rpartition("\n")
    return int(status), body


@judges("token create", "token list", "token use", "token revoke")
def tokens(cluster):
    health = cluster.ballast("dashboard").split("/login")[0] + "/v1/health"
    secret = cluster.ballast("token create reader --role viewer").strip()
    header = ("--header", f"Authorization: Bearer {secret}")
    assert fetch(cluster, health, *header)[0] == 200
    assert rows(cluster.ballast("token list"), "reader", "viewer")
    cluster.ballast("token use --file -", text=secret)
    cluster.ballast("topic create forbidden", 4)
    cluster.ballast("token use --reset")
    assert "forbidden" not in cluster.kafka.topics()
    cluster.ballast("token revoke reader")
    assert fetch(cluster, health, *header)[0] == 401


@judges("dashboard")
def dashboard(cluster):
    cluster.topic("shown")
    link = cluster.ballast("dashboard").strip()
    topics = link.split("/login")[0] + "/v1/topics"
    assert fetch(cluster, topics)[0] == 401
    fetch(cluster, link, "--cookie-jar", "cookies")
    eventually(lambda: "shown" in fetch(cluster, topics, "--cookie", "cookies")[1], 15)
    fetch(cluster, link, "--cookie-jar", "second-cookies")
    assert fetch(cluster, topics, "--cookie", "second-cookies")[0] == 401
