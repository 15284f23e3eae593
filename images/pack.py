#!/usr/bin/env python3
"""pack.py ROOT DOCKERFILE NAME OUTPUT [ARCH]: an image of one layer, as an archive that containerd,
Docker and podman import: `ctr images import`, `docker load`, `podman load`.

The layer is the folder ROOT, the settings are those of the Dockerfile's last stage. The same input
gives the same bytes: names in order, nobody's uid, no time of now."""
import hashlib
import io
import json
import os
import pathlib
import re
import shlex
import sys
import tarfile


def settings(dockerfile):
    """The last stage's ENV, LABEL, USER and ENTRYPOINT, with the defaults of its ARGs."""
    text = re.sub(r"\\\n\s*", "", dockerfile.read_text())
    arguments, config = {}, {"Env": [], "Labels": {}}
    for line in re.split(r"(?m)^FROM ", text)[-1].splitlines()[1:]:
        word, _, rest = line.partition(" ")
        rest = re.sub(r"\$\{(\w+)\}", lambda match: arguments[match[1]], rest)
        pairs = dict(pair.split("=", 1) for pair in shlex.split(rest)) if word in ("ARG", "ENV", "LABEL") else {}
        if word == "ARG":
            arguments |= pairs
        elif word == "ENV":
            config["Env"] += [f"{name}={value}" for name, value in pairs.items()]
        elif word == "LABEL":
            config["Labels"] |= pairs
        elif word == "USER":
            config["User"] = rest
        elif word == "ENTRYPOINT":
            config["Entrypoint"] = json.loads(rest)
        elif word not in ("COPY", "", "#"):
            sys.exit(f"{dockerfile}: the instruction {word} is not supported")
    return config


def of_nobody(member):
    member.uid = member.gid = 0
    member.uname = member.gname = ""
    return member


def write_layer(root, file):
    """Returns the layer's SHA-256."""
    with tarfile.open(file, "w", format=tarfile.GNU_FORMAT) as layer:
        for path in sorted(root.rglob("*")):
            layer.add(path, path.relative_to(root).as_posix(), recursive=False, filter=of_nobody)
    with open(file, "rb") as content:
        return hashlib.file_digest(content, "sha256").hexdigest()


def main():
    name = sys.argv[3]
    architecture = sys.argv[5] if sys.argv[5:] else {"x86_64": "amd64", "aarch64": "arm64"}[os.uname().machine]
    root, dockerfile, output = (pathlib.Path(sys.argv[i]) for i in (1, 2, 4))
    layer_file = output.with_suffix(".layer")
    layer = write_layer(root, layer_file)
    blobs = {}

    def blob(kind, content):
        text = json.dumps(content, separators=(",", ":")).encode()
        digest = hashlib.sha256(text).hexdigest()
        blobs[digest] = text
        return {"mediaType": f"application/vnd.oci.image.{kind}.v1+json", "digest": f"sha256:{digest}", "size": len(text)}

    settled = settings(dockerfile)
    created = settled["Labels"].get("org.opencontainers.image.created", "1970-01-01T00:00:00Z")
    config = blob("config", {
        "architecture": architecture, "os": "linux", "created": created, "config": settled,
        "rootfs": {"type": "layers", "diff_ids": [f"sha256:{layer}"]}})
    manifest = blob("manifest", {
        "schemaVersion": 2, "mediaType": "application/vnd.oci.image.manifest.v1+json", "config": config,
        "layers": [{"mediaType": "application/vnd.oci.image.layer.v1.tar", "digest": f"sha256:{layer}",
                    "size": layer_file.stat().st_size}]})
    manifest["annotations"] = {"io.containerd.image.name": f"docker.io/{name}",
                               "org.opencontainers.image.ref.name": name.rpartition(":")[2]}
    texts = {f"blobs/sha256/{digest}": text for digest, text in blobs.items()}
    texts["oci-layout"] = b'{"imageLayoutVersion":"1.0.0"}'
    texts["index.json"] = json.dumps({"schemaVersion": 2, "manifests": [manifest]}).encode()
    # What `docker load` reads that does not know OCI.
    texts["manifest.json"] = json.dumps([{"Config": "blobs/sha256/" + config["digest"][7:], "RepoTags": [name],
                                          "Layers": [f"blobs/sha256/{layer}"]}]).encode()
    with tarfile.open(output, "w", format=tarfile.GNU_FORMAT) as archive:
        for path, text in sorted(texts.items()):
            member = tarfile.TarInfo(path)
            member.size = len(text)
            archive.addfile(member, io.BytesIO(text))
        member = tarfile.TarInfo(f"blobs/sha256/{layer}")
        member.size = layer_file.stat().st_size
        with open(layer_file, "rb") as content:
            archive.addfile(member, content)
    os.unlink(layer_file)
    print(f"{name} {manifest['digest']}")


if __name__ == "__main__":
    main()
