"""Help, completion, files and contexts."""

import re

from checks import HERE, documented_commands, has_setting, judges, rows
from strict_cluster import CONFIGURATION, Shell


@judges("help", "version")
def help_and_version(single):
    listed = single.ballast("help all")
    assert [command for command in documented_commands() if not rows(listed, command)] == []
    assert "--replication-factor" in single.ballast("help topic create")
    project = (HERE.parents[2] / "CMakeLists.txt").read_text()
    assert rows(single.ballast("version"), re.search(r"project\(.*?VERSION (\S+)", project, re.S)[1])


@judges("completion")
def completion(single):
    single.topic("completed")
    script = single.file("completion.bash", single.ballast("completion bash"))
    press_tab = """source "$0"; COMP_WORDS=("$@"); COMP_CWORD=$(($# - 1))
        $(complete -p ballast | sed 's/.*-F \\([^ ]*\\).*/\\1/') ballast; echo "${COMPREPLY[@]}" """
    for typed, expected in (("topic desc", "describe"), ("topic describe compl", "completed")):
        words = ["bash", "-c", press_tab, script, "ballast", *typed.split()]
        assert single.launch(words).finish().split() == [expected]


@judges("config validate")
def validation(single):
    single.ballast("config validate -", text=CONFIGURATION)
    validator = single.start(
        "config validate -", text=CONFIGURATION + "authorization: {allowEveryoneIfNoAclFound: true}\n"
    )
    validator.finish(1)
    assert (
        f":{len(CONFIGURATION.splitlines()) + 1}:" in rows(validator.said(), "allowEveryoneIfNoAclFound")[0]
    )


@judges("config import")
def imported_settings(single):
    properties = single.file(
        "server.properties", "process.roles=broker,controller\nnode.id=1\nlog.cleaner.io.buffer.size=654321\n"
    )
    imported = single.ballast(f"config import {properties}")
    (line,) = rows(imported, "log.cleaner.io.buffer.size")
    current = single.ballast("revisions show")
    single.ballast("apply - --wait", text=current.replace("  config:\n", f"  config:\n{line}\n", 1))
    assert has_setting(single, "log.cleaner.io.buffer.size", "654321")


@judges("context list", "context remove")
def kubernetes_context(single):
    """A script stands for kubectl, and shows where a command is sent. tests/k8s has the real one."""
    shell = Shell(single.space, "single-elsewhere")
    directory = shell.data / "bin"
    directory.mkdir(parents=True)
    (directory / "kubectl").write_text('#!/bin/sh\necho kubectl "$@"\n')
    (directory / "kubectl").chmod(0o700)
    shell.environment["PATH"] = f"{directory}:{shell.environment['PATH']}"
    shell.ballast("context add pods --kubernetes -n streaming")
    assert rows(shell.ballast("health --name pods"), "kubectl", "--namespace=streaming")
    assert rows(shell.ballast("context list"), "pods", "streaming")
    shell.ballast("context remove pods")
    assert "kubectl" not in shell.ballast("health --name pods", (1, 3))
    assert not rows(shell.ballast("context list"), "pods")
