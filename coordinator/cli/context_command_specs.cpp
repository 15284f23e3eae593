// The rows of the command table for contexts.
#include "coordinator/cli/frame/command_specs.hpp"

namespace ballast::cli {
namespace {

CommandSpec context_add() {
    return {
        .path = "context add",
        .summary = "Register a remote cluster under a local name",
        .text =
            "Afterward, `ballast COMMAND --name NAME` runs against that cluster.\nFor a cluster in "
            "Kubernetes, each command runs in the coordinator's pod through `kubectl exec`, so "
            "anyone who is allowed to exec into that pod can manage the cluster. For a cluster on "
            "dedicated hosts, Ballast connects directly, using the keys in the operator bundle.",
        .arguments = {{.value = value(ValueKind::text, "NAME"),
                       .help = "The name to use with --name"}},
        .options = {{.name = "kubernetes",
                     .value = flag(),
                     .help = "The cluster was installed with the Helm chart"},
                    {.name = "archive",
                     .value = value(ValueKind::file, "FILE"),
                     .help = "For a cluster on dedicated hosts, the operator bundle "
                             "NAME-operator.tar.gz from `ballast nodes prepare`"},
                    {.letter = 'n',
                     .name = "namespace",
                     .value = value(ValueKind::text, "NAMESPACE"),
                     .help = "Kubernetes namespace (default: kubectl's current namespace)"},
                    {.name = "release",
                     .value = value(ValueKind::text, "RELEASE"),
                     .help = "Helm release name (default: NAME)"},
                    {.name = "kubectl-context",
                     .value = value(ValueKind::text, "CONTEXT"),
                     .help =
                         "The kubectl context to use (default: the current one at each command)"},
                    result_output()},
        .examples = {{"ballast context add demo --kubernetes -n default",
                      "Register the Helm release demo"},
                     {"ballast context add demo --archive demo-operator.tar.gz",
                      "Register a cluster on dedicated hosts"},
                     {"ballast health --name demo", "Check the health of the registered cluster"}},
        .exit_codes = {{0, "the context was added"},
                       {1, "a file could not be read or written"},
                       {4, "refused: the name already refers to another cluster"}}};
}

CommandSpec context_list() {
    return {.path = "context list",
            .summary = "List the registered Kubernetes clusters",
            .text =
                "Lists the contexts that were added with --kubernetes. To list local clusters and "
                "clusters on dedicated hosts, run `ballast names clusters`.",
            .options = {output({"table", "json", "yaml"})},
            .examples = {{"ballast context list", "List all Kubernetes contexts"}},
            .exit_codes = {{0, "the contexts were listed"}}};
}

CommandSpec context_remove() {
    return {.path = "context remove",
            .summary = "Remove a Kubernetes context",
            .text = "Removes only the local name. The cluster itself is not changed.",
            .arguments = {{.value = value(ValueKind::text, "NAME"),
                           .help = "A name from `ballast context list`"}},
            .options = {result_output()},
            .examples = {{"ballast context remove demo", "Remove the context demo"}},
            .exit_codes = {{0, "the context was removed"}, {1, "the context does not exist"}}};
}

}  // namespace

std::vector<CommandSpec> context_commands() {
    return {context_add(), context_list(), context_remove()};
}

}  // namespace ballast::cli
