"""For each pattern that no recording has, looks for its text in the class files of a broker."""

import sys
import zipfile
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from patterns import all_patterns, recorded_output  # noqa: E402


def record_class_texts(rig):
    output = recorded_output(rig.out.name)
    missing = [text for text in all_patterns() if text not in output]
    found = {}
    for jar in (jar for jar in rig.jars if jar.name.startswith("kafka")):
        with zipfile.ZipFile(jar) as archive:
            for name in (name for name in archive.namelist() if name.endswith(".class")):
                content = archive.read(name)
                for text in missing:
                    if text.encode() in content or name == text.replace(".", "/") + ".class":
                        found.setdefault(text, []).append(Path(name).stem)
    rig.save("in_classes.txt", "".join(f"{text}\t{' '.join(found[text][:5])}\n" for text in sorted(found)))
