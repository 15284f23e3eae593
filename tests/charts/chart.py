"""The chart, rendered as `helm template` does it."""
import os
import pathlib
import shutil
import subprocess
import sys

import yaml

ROOT = pathlib.Path(__file__).resolve().parents[2]
CHART = ROOT / "charts/ballast"
ALL_OPTIONS = pathlib.Path(__file__).with_name("all_options.yaml")
SKIPPED = 77


def find_helm():
    """On the path, or where tests/k8s/build puts it."""
    name = os.environ.get("BALLAST_HELM", "helm")
    built = pathlib.Path(os.environ.get("BALLAST_K8S", pathlib.Path.home() / ".cache/ballast-k8s")) / "bin" / name
    helm = shutil.which(name) or (built if built.exists() else None)
    if not helm:
        print(f"skipped: there is no {name}, and tests/k8s/build was not run")
        sys.exit(SKIPPED)
    return helm


def helm(verb, *options, release="demo", version="4.4.0"):
    """What `helm VERB` ends with. A helm that was built from source knows no current Kubernetes.

    Rendering needs a Kafka version, which the options can override.
    """
    name = [release] if verb == "template" else []
    return subprocess.run([find_helm(), verb, *name, CHART, "--kube-version=1.34.0", "--values=-", *options],
                          input=f"kafka: {{version: '{version}'}}", capture_output=True, text=True, check=False)


def render(*options):
    """{"Kind/name": object}"""
    result = helm("template", *options)
    if result.returncode:
        sys.exit(result.stderr)
    objects = {}
    for item in filter(None, yaml.safe_load_all(result.stdout)):
        key = f"{item['kind']}/{item['metadata']['name']}"
        if key in objects:
            sys.exit(f"{key} is there twice")
        objects[key] = item
    return objects
