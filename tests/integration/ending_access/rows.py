"""The ways of ending access. ending_access_test starts the cluster and then runs this.

A row gets credentials, shows that they work on each port, and keeps those connections. It ends the
access, and at once tries each credential again, on the open connections and on new ones.
"""

import argparse
import contextlib
import dataclasses
import json
import pathlib
import re
import subprocess
import sys
import time
import traceback
import typing

import rig
from clients import Kafka, Stream, Writer, tls
from rig import HOSTS, TOPIC, WORK, ballast, call_api, must, run, wait_for

PAGE = pathlib.Path(__file__).resolve().parents[3] / "docs/ending-access.md"
FINDING = "REVOCATIONS_NOT_ENFORCED"
unused_blocks = {}
declared = {}
failures = []


def read_page():
    heading = ""
    for title, block in re.findall(r"(?ms)^#+ ([^\n]+)$|^```\w*\n(.*?)^```$", PAGE.read_text()):
        heading = title or heading
        if block:
            unused_blocks.setdefault(heading, []).append(block)


def next_block(heading):
    """Returns a function that runs the next block under this heading of the page."""
    text = unused_blocks[heading].pop(0)
    return lambda _name=None: run("bash", "-euxo", "pipefail", "-c", text)


def command(line):
    return lambda name: run("ballast", *line.format(name).split())


def create_user(name):
    if not (WORK / "a/users" / name / "password").exists():
        ballast("user", "create", name)
        ballast("acl", "allow", name, "consume", "--topic", TOPIC, "--group", name, "--yes")


def user(name):
    create_user(name)
    return rig.credentials_of_user(name)


def apply_users(*options):
    text = (WORK / "cluster.yaml").read_text() + f"users: {json.dumps(list(declared.values()))}\n"
    (WORK / "declared.yaml").write_text(text)
    return run("ballast", "apply", "declared.yaml", *options)


def declared_user(name):
    declared[name] = {"name": name}
    must(apply_users("--wait"))
    return rig.credentials_of_user(name)


def declare_deleted(name):
    declared[name]["delete"] = True
    return apply_users("--yes")


def api_delete(name):
    return call_api("DELETE", f"/v1/users?name={name}")


def api_rotate(name):
    return call_api("POST", "/v1/users/rotate", {"name": name, "revoke": True})


def api_revoke(name):
    return call_api("DELETE", f"/v1/tokens/{name}")


def viewer_token(name):
    return rig.credentials_of_token(ballast("token", "create", name, "--role", "viewer").strip())


def own_bundle(name):
    ballast("context", "export", f"{name}.tar.gz", "--for", name)
    return rig.credentials_of_bundle(name)


def shared_bundle(name):
    # A token that a failed row has left would make the page's command ask about it.
    for token in json.loads(ballast("token", "list", "-o", "json"))["tokens"]:
        ballast("token", "revoke", token["name"])
    wait_for("health names the shared bundles", 30, lambda: "SHARED_OPERATOR_BUNDLES" in rig.findings())
    ballast("context", "export", f"{name}.tar.gz")
    return rig.credentials_of_bundle(name)


def expect_access(credentials):
    refused = [str(door) for doors in credentials.values() for door in doors
               if door.admits and not door.lets_in()]
    assert not refused, f"a valid credential is refused: {', '.join(refused)}"


def has_new_credentials(name):
    expect_access(rig.credentials_of_user(name))


def has_new_directory(name):
    expect_access({"password": rig.password_doors(name, rig.password_in(WORK / "shop-kafka"))})


def others_keep_access(_name):
    expect_access(rig.credentials_of_bundle("bob"))
    ballast("status")
    wait_for("that finding has gone", 30, lambda: "SHARED_OPERATOR_BUNDLES" not in rig.findings())


def rotation_keeps_connections(name):
    with contextlib.closing(Tries(rig.credentials_of_user(name))) as tries:
        ballast("user", "rotate", name)
        old = tries.credentials["password"]
        wait_for("the old password has ended", 30, lambda: not any(door.lets_in() for door in old))
        # A broker looks at all passwords before it confirms a list, so each has now seen the rotation.
        create_user("witness")
        ballast("user", "delete", "witness", "--yes")
        closed = [str(door) for pairs in tries.open.values() for door, one in pairs if not one.gets_in()]
        assert not closed, f"a plain rotation has closed connections: {', '.join(closed)}"


def broker_password(_name):
    rig.wait_until_healthy()
    return rig.credentials_of_brokers()


def stolen_host(name):
    token = re.search(r"--token (\S+)", ballast("join-token", "create"))[1]
    # The host's service stays in the background, so it must not get a pipe that would be waited for.
    join = f"ballast join https://{HOSTS[0]}:8443 --token-file - --dir {WORK}/{name} --host-name {name}"
    must(run("bash", "-c", f"{join} >joined 2>&1 || {{ cat joined; exit 1; }}", machine=name, text=token))
    certificate = rig.certificate_doors(WORK / name / "host-service/host.pem")
    return broker_password(name) | {"host certificate": certificate}


def page_administrator():
    export, revoke = (next_block("An administrator leaves") for _ in range(2))

    def prepare(name):
        must(export())
        return rig.credentials_of_bundle(name)

    return prepare, revoke


def page_stolen_host():
    trust, sign, forget = (next_block("A host is stolen") for _ in range(3))

    def end(_name):
        must(trust())
        must(sign())
        for certificate in WORK.glob("a/users/*/client.crt"):
            ballast("user", "rotate", certificate.parent.name, "--certificate-only")
        return forget()

    return stolen_host, end


@dataclasses.dataclass
class Row:
    """The functions get `who`, which is the row's name by default."""

    name: str
    prepare: typing.Callable
    end: typing.Callable
    afterwards: typing.Callable = None
    who: str = ""
    is_cut: bool = False

    def __post_init__(self):
        self.who = self.who or self.name


def table():
    read_page()
    delete, rotate = command("user delete {} --yes"), command("user rotate {} --revoke")
    rows = [
        Row("delete", user, delete),
        Row("rotate", user, rotate, has_new_credentials),
        Row("plain-rotation", user, rotate, rotation_keeps_connections),
        Row("api-delete", user, api_delete),
        Row("api-rotate", user, api_rotate, has_new_credentials),
        Row("declared", declared_user, declare_deleted),
        Row("viewer-token", viewer_token, command("token revoke {}")),
        Row("api-token", own_bundle, api_revoke),
        Row("page-administrator", *page_administrator(), who="alice"),
        Row("page-shared", shared_bundle, next_block("Replace shared bundles"), others_keep_access),
        Row("page-leak", user, next_block("A password leaks"), has_new_directory, who="shop"),
        Row("page-team", user, next_block("A team leaves"), who="shop"),
        Row("cut-rotate", user, rotate, has_new_credentials, is_cut=True),
        Row("cut-delete", user, delete, is_cut=True),
        Row("cut-api", user, api_rotate, has_new_credentials, is_cut=True),
        Row("cut-declared", declared_user, declare_deleted, is_cut=True),
        # These two take most of the time, with three and five rolling restarts.
        Row("page-broker-password", broker_password, next_block("A password leaks")),
        Row("page-stolen-host", *page_stolen_host(), who="d"),
    ]
    assert not any(unused_blocks.values()), f"no row runs these blocks of {PAGE}: {unused_blocks}"
    return rows


class Tries:
    """Shows that the credentials work where they should, and keeps a connection to each such port."""

    def __init__(self, credentials):
        self.credentials = credentials
        self.open = {kind: [] for kind in credentials}
        for kind, doors in credentials.items():
            for door in doors:
                if door.admits:
                    wait_for(f"the {kind} works beforehand: {door}", 30, self.keeper(kind, door))
                else:
                    assert not door.lets_in(), f"the {kind} should never work: {door}"

    def keeper(self, kind, door):
        def keep():
            connection = door.connect()
            if not connection.gets_in():
                connection.close()
                return False
            self.open[kind].append((door, connection))
            return True

        return keep

    def successes(self):
        """Returns the tries that succeed, by the kind of credential. Streams are slow, so they come last."""
        found = {kind: [] for kind in self.credentials}
        kept = [(kind, door, one) for kind, pairs in self.open.items() for door, one in pairs]
        new = [(kind, door, door.connect()) for kind, doors in self.credentials.items() for door in doors]
        tries = [("open", *one) for one in kept] + [("new", *one) for one in new]
        tries.sort(key=lambda one: one[0] == "open" and isinstance(one[3], Stream))
        for age, kind, door, connection in tries:
            try:
                if connection.gets_in():
                    found[kind].append(f"{door} works ({age} connection)")
            except (OSError, AssertionError) as error:
                found[kind].append(f"{door} is not shown to be refused ({age} connection): {error!r}")
            connection.close()
        return found

    def close(self):
        for pairs in self.open.values():
            for _, connection in pairs:
                connection.close()


def report(what, problems=()):
    print(time.strftime("%T"), "FAILED " if problems else "ok     ", what, flush=True)
    for problem in problems:
        print("    " + problem.replace("\n", "\n    "), flush=True)
    if problems:
        failures.append(what)


@contextlib.contextmanager
def guarded(what):
    try:
        yield
    except Exception:
        report(what, [traceback.format_exc(limit=-3)])


def judge(row, tries, when):
    for kind, problems in tries.successes().items():
        count = len(tries.open[kind]) + len(tries.credentials[kind])
        report(f"{row.name}: the {kind} is refused {when} ({count} tries)", problems)
    if row.afterwards:
        row.afterwards(row.who)
        report(f"{row.name}: {row.afterwards.__name__.replace('_', ' ')}")


def run_row(row):
    with guarded(row.name), contextlib.closing(Tries(row.prepare(row.who))) as tries:
        outcome = row.end(row.who)
        if outcome.code != 0:
            report(f"{row.name}: it succeeds", [f"exit code {outcome.code}: {outcome.said[-3000:]}"])
        judge(row, tries, f"after exit code {outcome.code}")


def end_during_cut(row, tries, node):
    outcome = row.end(row.who)
    is_right = outcome.code == 4 and f"may still work on kafka-{node}:" in outcome.said
    problems = [] if is_right else [f"exit code {outcome.code}: {outcome.said[-3000:]}"]
    report(f"{row.name}: it exits with 4 and names only kafka-{node}", problems)
    # The list has closed the earlier connections, so the ones that outlive the cut are opened now.
    for door in tries.credentials["password"]:
        if door.connect().endpoint[0] == HOSTS[node]:
            assert tries.keeper("password", door)(), f"the cut has not kept the old password alive: {door}"
        else:
            assert not door.lets_in(), f"the old password works on a broker that is not cut off: {door}"


def run_cut_rows(rows, connect):
    """They share one cut, because the fencing and the finding take most of a minute."""
    prepared = []
    for row in rows:
        with guarded(row.name):
            prepared.append((row, Tries(row.prepare(row.who))))

    def is_fenced():
        for host in HOSTS[:node] + HOSTS[node + 1 :]:
            with contextlib.closing(connect(host)) as broker:
                broker.open()
                if broker.count_brokers() != len(HOSTS) - 1:
                    return False
        return run("ballast", "health").code != 0

    with guarded("the cut"):
        rig.wait_until_healthy()
        node = rig.follower()
        with rig.cut_off_from_controllers(node):
            wait_for(f"kafka-{node} is fenced", 60, is_fenced)
            for row, tries in prepared:
                with guarded(row.name):
                    end_during_cut(row, tries, node)
            with guarded("the cut: its finding"):
                wait_for(f"health reports {FINDING}", 60, lambda: FINDING in rig.findings())
                report(f"the cut: health reports {FINDING}")
            for row, tries in prepared:
                lives = [one.gets_in() for _, one in tries.open["password"]]
                problems = [] if any(lives) else ["none is left, so the repair shows nothing"]
                report(f"{row.name}: a connection with the old password lasts until the repair", problems)
        with guarded("the cut: its repair"):
            wait_for(f"{FINDING} has gone", 180, lambda: FINDING not in rig.findings())
            report("the cut: the finding clears after the repair")
        for row, tries in prepared:
            with guarded(row.name), contextlib.closing(tries):
                judge(row, tries, "after the repair")
        rig.wait_until_healthy()


def expect_progress(writers):
    before = [len(writer.acknowledged) for writer in writers]

    def has_progress():
        return all(len(one.acknowledged) > count for one, count in zip(writers, before, strict=True))

    wait_for("the other client writes to every partition", 60, has_progress)


def start_writers():
    """Returns the writers, and a function that connects as their user."""
    ballast("topic", "create", TOPIC, "--partitions", "3", "--replication-factor", "3",
            "--config", "min.insync.replicas=2")
    create_user("writer")
    ballast("acl", "allow", "writer", "produce", "--topic", TOPIC, "--yes")
    password = rig.password_in(rig.client_directory("writer", "clients"))

    def connect(host):
        return Kafka((host, rig.SASL_PORT), tls(), rig.SCRAM, "writer", password)

    writers = [Writer(connect, HOSTS, TOPIC, partition) for partition in range(3)]
    for writer in writers:
        writer.start()
    expect_progress(writers)
    return writers, connect


def check_records(writers):
    for writer in writers:
        writer.stopping.set()
    for writer in writers:
        writer.join()
    read = subprocess.run(
        ["kcat", "-F", "librdkafka.properties", "-C", "-t", TOPIC, "-o", "beginning", "-e", "-q"],
        cwd=rig.client_directory("writer", "clients"),
        stdout=subprocess.PIPE,
        text=True,
        timeout=90,
        check=True,
    )
    acknowledged = {value for writer in writers for value in writer.acknowledged}
    lost = sorted(acknowledged - set(read.stdout.split()))
    problems = [f"{len(lost)} are lost, such as {lost[:10]}"] if lost else []
    report(f"the other client finds its {len(acknowledged)} acknowledged records", problems)


def main():
    rows = table()
    parser = argparse.ArgumentParser(prog="ending_access_test")
    parser.add_argument("--list", action="store_true", help="print the names of the rows")
    parser.add_argument("rows", nargs="*", metavar="ROW", help="run only these rows")
    options = parser.parse_args()
    if unknown := set(options.rows) - {row.name for row in rows}:
        parser.error(f"no such row: {', '.join(sorted(unknown))}; --list names them")
    rows = [row for row in rows if row.name in options.rows or not options.rows]
    if options.list:
        print(*(row.name for row in rows), sep="\n")
        return 0

    writers, connect = start_writers()
    cut_rows = [row for row in rows if row.is_cut]
    for row in rows:
        if not row.is_cut:
            run_row(row)
        elif row is cut_rows[0]:
            run_cut_rows(cut_rows, connect)
        with guarded(f"{row.name}: the other client"):
            expect_progress(writers)
    with guarded("the other client's records"):
        check_records(writers)
    if failures:
        print("These checks failed:", *failures, sep="\n  ")
    return 1 if failures else 0


if __name__ == "__main__":
    sys.exit(main())
