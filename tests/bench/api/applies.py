"""Times `apply` and its preview beside their routes, with a small and a large file of topics."""

import itertools
import json
import statistics

from objects import Api, seconds_of, started, write_declarations
from timing import RUNS, Row

ROUTE = "HTTP API"
# By scale. Each run creates new topics, so the large apply has fewer than the large preview.
PLANNED = {1: 5, 10: 2000}
APPLIED = {1: 5, 10: 200}


def measure(scale):
    with started(1) as cluster:
        api = Api(cluster)
        numbers = itertools.count()

        def new_file(count):
            number = next(numbers)
            topic = {"partitions": 1, "replicas": 1, "config": {"retention.ms": "7d"}}
            topics = [{"name": f"file-{number}-topic-{i}"} | topic for i in range(count)]
            return write_declarations(cluster, f"file-{number}.yaml", topics=topics)

        def post(path, file):
            answer = json.loads(api.answer("POST", path, {"document": file.read_text()}))
            report = answer["declarations"]
            if answer.get("operation") or answer.get("refused") or report["refused"]:
                raise SystemExit(f"POST {path} did not only handle the topics: {str(answer)[:1500]}")
            return report

        def plan_by_route(file):
            if not post("/v1/plan/apply", file)["done"]:
                raise SystemExit("the preview has no changes")

        def apply_by_route(file):
            """Like --wait, it asks for more passes while something is left."""
            if all(post("/v1/apply", file)["waiting"] for _ in range(20)):
                raise SystemExit("the topics are still pending")

        def plan_by_command(file):
            cluster.ballast("apply", file, "--dry-run")

        def apply_by_command(file):
            cluster.ballast("apply", file, "--wait")

        def compare(by_command, by_route, next_file):
            runs = [[seconds_of(way, next_file()) for way in (by_command, by_route)] for _ in range(RUNS)]
            return Row(*map(statistics.median, zip(*runs, strict=True)), ROUTE)

        planned = new_file(PLANNED[scale])
        yield "apply --dry-run, new topics", compare(plan_by_command, plan_by_route, lambda: planned)
        yield "apply, new topics", compare(apply_by_command, apply_by_route, lambda: new_file(APPLIED[scale]))
        applied = new_file(APPLIED[scale])
        apply_by_command(applied)
        yield "apply, no change", compare(apply_by_command, apply_by_route, lambda: applied)
