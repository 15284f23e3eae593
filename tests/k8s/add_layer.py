#!/usr/bin/env python3
"""add_layer.py ARCHIVE ROOT: prints the image archive that images/build wrote, with the directory ROOT
as one more layer. The same files give the same image."""

import hashlib
import io
import json
import pathlib
import sys
import tarfile


def add_file(archive, path, content, mode=0o644):
    member = tarfile.TarInfo(path)
    member.size, member.mode = len(content), mode
    archive.addfile(member, io.BytesIO(content))


def blob_path(descriptor):
    return "blobs/" + descriptor["digest"].replace(":", "/")


def add_blob(archive, content):
    descriptor = {"digest": "sha256:" + hashlib.sha256(content).hexdigest(), "size": len(content)}
    add_file(archive, blob_path(descriptor), content)
    return descriptor


def make_layer(root):
    content = io.BytesIO()
    with tarfile.open(fileobj=content, mode="w") as layer:
        for path in sorted(path for path in root.rglob("*") if path.is_file()):
            add_file(layer, path.relative_to(root).as_posix(), path.read_bytes(), 0o755)
    return content.getvalue()


def main():
    with tarfile.open(sys.argv[1]) as base, tarfile.open(fileobj=sys.stdout.buffer, mode="w|") as image:
        index = json.load(base.extractfile("index.json"))
        manifest = json.load(base.extractfile(blob_path(index["manifests"][0])))
        config = json.load(base.extractfile(blob_path(manifest["config"])))
        for path in ["oci-layout", *map(blob_path, manifest["layers"])]:
            image.addfile(base.getmember(path), base.extractfile(path))
        layer = add_blob(image, make_layer(pathlib.Path(sys.argv[2])))
        config["rootfs"]["diff_ids"].append(layer["digest"])
        manifest["layers"].append(manifest["layers"][0] | layer)
        manifest["config"] |= add_blob(image, json.dumps(config).encode())
        index["manifests"][0] |= add_blob(image, json.dumps(manifest).encode())
        add_file(image, "index.json", json.dumps(index).encode())


if __name__ == "__main__":
    main()
