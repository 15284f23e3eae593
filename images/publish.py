#!/usr/bin/env python3
"""The last steps of images/release: completes a release directory, and pushes it with skopeo."""

import argparse
import dataclasses
import gzip
import hashlib
import io
import json
import pathlib
import re
import subprocess
import sys
import tarfile
import tempfile
from typing import IO, Any

CHARTS = pathlib.Path(__file__).resolve().parents[1] / "charts"
MANIFEST = "application/vnd.oci.image.manifest.v1+json"
INDEX = "application/vnd.oci.image.index.v1+json"
REVISION = "org.opencontainers.image.revision"
Json = dict[str, Any]
Files = dict[str, bytes]


@dataclasses.dataclass
class Image:
    """An archive that pack.py wrote."""

    file: pathlib.Path
    reference: str  # such as "coordinator:1.2.3"
    descriptor: Json
    architecture: str
    commit: str
    layer: str


def member(archive: tarfile.TarFile, name: str) -> IO[bytes]:
    return archive.extractfile(name) or sys.exit(f"error: {name} is not a file")


def read_image(file: pathlib.Path) -> Image:
    with tarfile.open(file) as archive:
        [descriptor] = json.load(member(archive, "index.json"))["manifests"]
        [parts] = json.load(member(archive, "manifest.json"))
        config = json.load(member(archive, parts["Config"]))
    del descriptor["annotations"]
    descriptor["platform"] = {"os": "linux", "architecture": config["architecture"]}
    reference = parts["RepoTags"][0].removeprefix("ballast/")
    return Image(
        file,
        reference,
        descriptor,
        config["architecture"],
        config["config"]["Labels"][REVISION],
        parts["Layers"][0],
    )


def set_value(chart: Files, key: str, value: object) -> None:
    """Changes a default in values.yaml, and keeps the comments. The key includes its indentation."""
    text, count = re.subn(
        rf"(?m)^{key}: .*?( +#.*)?$", rf"{key}: {json.dumps(value)}\1", chart["values.yaml"].decode()
    )
    if count != 1:
        sys.exit(f"error: values.yaml has {count} lines for '{key.strip()}' instead of one")
    chart["values.yaml"] = text.encode()


def chart_metadata(chart: Files) -> dict[str, str]:
    return dict(re.findall(r"(?m)^(apiVersion|name|version|appVersion): (.*)$", chart["Chart.yaml"].decode()))


def pack_chart(chart: Files) -> bytes:
    content = io.BytesIO()
    with tarfile.open(fileobj=content, mode="w") as archive:
        for name, data in sorted(chart.items()):
            entry = tarfile.TarInfo(f"{chart_metadata(chart)['name']}/{name}")
            entry.size = len(data)
            archive.addfile(entry, io.BytesIO(data))
    return gzip.compress(content.getvalue(), mtime=0)


def chart_for(name: str, architectures: list[str]) -> Files:
    """Returns the chart with defaults that select exactly these architectures."""
    root = CHARTS / name
    files = [root / part for part in ("Chart.yaml", "values.yaml", "values.schema.json")]
    files += [*root.glob("templates/**/[!.]*"), *root.glob("monitoring/**/[!.]*")]
    chart = {
        str(file.relative_to(root)): file.read_bytes()
        for file in files
        if file.is_file() and file.suffix in (".json", ".tpl", ".txt", ".yaml", ".yml")
    }
    if name == "ballast":
        set_value(chart, "  architecture", architectures if architectures[1:] else architectures[0])
    else:
        set_value(chart, "nodeSelector", {})
        set_value(chart, "architectures", architectures)
    return chart


def checksum(file: pathlib.Path) -> str:
    with file.open("rb") as content:
        return hashlib.file_digest(content, "sha256").hexdigest()


def finish(directory: pathlib.Path) -> None:
    images = [read_image(file) for file in directory.glob("*.tar")]
    for image in images:
        with tarfile.open(image.file) as archive, tarfile.open(fileobj=member(archive, image.layer)) as layer:
            sbom = member(layer, "usr/share/doc/ballast/sbom.spdx.json").read()
        image.file.with_suffix(".spdx.json").write_bytes(sbom)
    for name in ("ballast", "ballast-attach"):
        chart = chart_for(name, sorted({image.architecture for image in images}))
        version = chart_metadata(chart)["version"]
        if not any(image.reference == f"coordinator:{version}" for image in images):
            sys.exit(f"error: charts/{name}/Chart.yaml does not have the version in CMakeLists.txt")
        (directory / f"{name}-{version}.tgz").write_bytes(pack_chart(chart))
    sums = "".join(f"{checksum(file)}  {file.name}\n" for file in sorted(directory.iterdir()))
    (directory / "SHA256SUMS").write_text(sums)


class Layout:
    """An OCI image layout, from which skopeo copies."""

    def __init__(self, directory: pathlib.Path, origin: dict[str, str]) -> None:
        self.directory = directory
        self.origin = origin
        self.tags: dict[str, Json] = {}
        (directory / "blobs/sha256").mkdir(parents=True)
        (directory / "oci-layout").write_text('{"imageLayoutVersion":"1.0.0"}')

    def add_blob(self, media_type: str, content: bytes) -> Json:
        digest = hashlib.sha256(content).hexdigest()
        (self.directory / "blobs/sha256" / digest).write_bytes(content)
        return {"mediaType": media_type, "digest": f"sha256:{digest}", "size": len(content)}

    def tag(self, reference: str, media_type: str, parts: Json) -> None:
        document = {"schemaVersion": 2, "mediaType": media_type, "annotations": self.origin} | parts
        descriptor = self.add_blob(media_type, json.dumps(document).encode())
        self.tags[reference] = descriptor | {"annotations": {"org.opencontainers.image.ref.name": reference}}
        (self.directory / "index.json").write_text(
            json.dumps({"schemaVersion": 2, "manifests": [*self.tags.values()]})
        )

    def add_images(self, images: list[Image]) -> None:
        for image in images:
            with tarfile.open(image.file) as archive:
                for name in archive.getnames():
                    if name.startswith("blobs/"):
                        self.add_blob("", member(archive, name).read())
        for reference in sorted({image.reference for image in images}):
            self.tag(
                reference,
                INDEX,
                {"manifests": [image.descriptor for image in images if image.reference == reference]},
            )

    def add_chart(self, file: pathlib.Path, registry: str) -> None:
        with tarfile.open(file) as archive:
            chart = {name.partition("/")[2]: member(archive, name).read() for name in archive.getnames()}
        metadata = chart_metadata(chart)
        if metadata["name"] == "ballast":
            set_value(chart, "  repository", registry)
            template = chart["templates/_existing.tpl"].decode()
            kafka = re.findall(r'"ballast.default_kafka" }}([0-9.]+)', template)[0]
            if f"node:{metadata['appVersion']}-kafka-{kafka}" not in self.tags:
                warn(
                    f"this release lacks Kafka {kafka}, the chart's default; set kafka.version"
                )
        else:
            set_value(chart, "image", f"{registry}/coordinator:{metadata['appVersion']}")
        config = self.add_blob("application/vnd.cncf.helm.config.v1+json", json.dumps(metadata).encode())
        layer = self.add_blob("application/vnd.cncf.helm.chart.content.v1.tar+gzip", pack_chart(chart))
        self.tag(
            f"charts/{metadata['name']}:{metadata['version']}",
            MANIFEST,
            {"config": config, "layers": [layer]},
        )


def skopeo(*arguments: str) -> subprocess.CompletedProcess[str]:
    command = ["skopeo", "--command-timeout=1h", *arguments, "--retry-times=3"]
    return subprocess.run(command, capture_output=True, text=True, check=False)


def is_commit(revision: str) -> bool:
    return bool(re.fullmatch("[0-9a-f]+", revision))


def warn(text: str) -> None:
    print(f"warning: {text}", file=sys.stderr)


def is_published(target: str, origin: dict[str, str], verify: bool) -> bool:
    """Exits if the tag has other contents, because running clusters may depend on them."""
    found = skopeo("inspect", "--raw", f"--tls-verify={verify}", f"docker://{target}")
    if found.returncode:
        if re.search(
            r"reading manifest.*(manifest unknown|name unknown|not found|StatusCode: 404)", found.stderr
        ):
            return False
        sys.exit(
            f"error: cannot check whether {target} exists (--replace skips this): {found.stderr.strip()}"
        )
    if json.loads(found.stdout).get("annotations") != origin or not is_commit(origin[REVISION]):
        sys.exit(
            f"error: {target} already exists, and is not from the same unmodified commit and architectures. "
            "Nothing was pushed. Raise the version, or overwrite it with --no-build --replace."
        )
    return True


def verified_files(directory: pathlib.Path) -> list[pathlib.Path]:
    files = []
    for line in (directory / "SHA256SUMS").read_text().splitlines():
        expected, _, name = line.partition("  ")
        file = directory / name
        if not file.is_file() or checksum(file) != expected:
            sys.exit(f"error: {file} is missing or does not match SHA256SUMS")
        files.append(file)
    return files


def push(directory: pathlib.Path, registry: str, replace: bool, verify: bool) -> None:
    files = verified_files(directory)
    images = [read_image(file) for file in files if file.suffix == ".tar"]
    if not images:
        sys.exit(f"error: {directory} has no images")
    architectures = ",".join(sorted({image.architecture for image in images}))
    origin = {REVISION: images[0].commit, "dev.ballast.architectures": architectures}
    if not is_commit(origin[REVISION]):
        warn(
            f"this build ({origin[REVISION]}) is not from an unmodified commit, but takes the release's tags"
        )
    with tempfile.TemporaryDirectory() as temporary:
        layout = Layout(pathlib.Path(temporary), origin)
        # The charts come last, so that an interrupted push leaves none without its images.
        layout.add_images(images)
        for file in files:
            if file.suffix == ".tgz":
                layout.add_chart(file, registry)
        kept = [
            tag for tag in layout.tags if not replace and is_published(f"{registry}/{tag}", origin, verify)
        ]
        for tag in layout.tags:
            target = f"{registry}/{tag}"
            if tag in kept:
                print(f"  kept {target}, which is from the same commit", flush=True)
                continue
            copied = skopeo(
                "copy", "--all", f"--dest-tls-verify={verify}", f"oci:{temporary}:{tag}", f"docker://{target}"
            )
            if copied.returncode:
                retry = (
                    "--no-build" if is_commit(origin[REVISION]) and not replace else "--no-build --replace"
                )
                sys.exit(f"error: cannot push {target} (retry with {retry}): {copied.stderr.strip()}")
            print(f"  pushed {target} for {architectures}", flush=True)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    steps = parser.add_subparsers(dest="step", required=True)
    steps.add_parser("finish").add_argument("directory", type=pathlib.Path)
    pushing = steps.add_parser("push")
    pushing.add_argument("directory", type=pathlib.Path)
    pushing.add_argument("registry")
    pushing.add_argument("--replace", action="store_true")
    pushing.add_argument("--plain-http", action="store_true")
    options = parser.parse_args()
    if options.step == "finish":
        finish(options.directory)
    else:
        push(options.directory, options.registry, options.replace, not options.plain_http)


if __name__ == "__main__":
    main()
