#!/usr/bin/env python3
"""As a subchart, the chart follows `enabled` and the parent's `global` values."""
import pathlib
import shutil
import tempfile

import chart

PARENT_VALUES = """
global: {imageRegistry: mirror.example.com, imagePullSecrets: [mirror], defaultStorageClass: fast, unknown: 1}
ballast:
  kafka: {version: 3.9.2}
  image: {repository: registry.example.com/ballast}
  zookeeper: {storage: {class: own}}
"""

with tempfile.TemporaryDirectory() as folder:
    parent = pathlib.Path(folder)
    shutil.copytree(chart.CHART, parent / "charts/ballast")
    (parent / "Chart.yaml").write_text("{apiVersion: v2, name: parent, version: 1.0.0}")
    (parent / "values.yaml").write_text(PARENT_VALUES)
    chart.CHART = parent
    objects = chart.render()
    assert chart.render("--set", "ballast.enabled=false,ballast.statusHook=always") == {}

for key in ("StatefulSet/demo-kafka", "StatefulSet/demo-zookeeper", "Deployment/demo-coordinator"):
    pod = objects[key]["spec"]["template"]["spec"]
    assert pod["containers"][0]["image"].startswith("mirror.example.com/ballast/"), pod
    assert pod["imagePullSecrets"] == [{"name": "mirror"}], pod
for role, storage_class in {"kafka": "fast", "zookeeper": "own"}.items():
    claim = objects[f"StatefulSet/demo-{role}"]["spec"]["volumeClaimTemplates"][0]
    assert claim["spec"]["storageClassName"] == storage_class, claim
