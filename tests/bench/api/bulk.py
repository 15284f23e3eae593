"""Times the changes of many objects beside the batched requests of an admin client."""

from felt import wait_until_quiet
from objects import batched_admin, seconds_of, started, write_declarations, write_export
from timing import CLIENT, Row

JOBS = {
    "declare users": "users",
    "import new objects": "import",
    "import altered topics": "alter-topics",
    "delete declared topics": "delete-topics",
    "delete declared users": "delete-users",
}


def users(scale):
    return [{"name": f"user-{i}"} for i in range(100 * scale)]


def declare_users(cluster, scale):
    cluster.ballast("apply", write_declarations(cluster, "users.yaml", users=users(scale)), "--wait")


def import_objects(cluster, scale, config=None):
    cluster.ballast("import", write_export(cluster, scale, config=config), "--yes")


def alter_topics(cluster, scale):
    import_objects(cluster, scale, {"segment.ms": "9000000"})


def delete_topics(cluster, scale):
    topics = [{"name": f"topic-{i}", "delete": True} for i in range(20 * scale)]
    file = write_declarations(cluster, "delete.yaml", topics=topics, users=users(scale))
    cluster.ballast("apply", file, "--wait", "--yes")


def delete_users(cluster, scale):
    deleted = [user | {"delete": i < 10 * scale} for i, user in enumerate(users(scale))]
    cluster.ballast("apply", write_declarations(cluster, "delete.yaml", users=deleted), "--wait", "--yes")


def measure(scale):
    """Each way has a new cluster. The deletions remove a tenth of the topics and of the users."""
    others = []
    with started(1) as cluster:
        for job in JOBS.values():
            others += batched_admin(cluster, scale, job)
            wait_until_quiet()
    with started(1) as cluster:
        works = (declare_users, import_objects, alter_topics, delete_topics, delete_users)
        for name, work, other in zip(JOBS, works, others, strict=True):
            yield name, Row(seconds_of(work, cluster, scale), other, CLIENT)
            wait_until_quiet()
