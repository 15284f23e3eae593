#include "coordinator/cli/config/apply_options.hpp"

#include "coordinator/cli/frame/command.hpp"

namespace ballast::cli {

ArgumentSpec one_document() {
    return {.value = value(ValueKind::file, "FILE"),
            .help =
                "A cluster configuration, such as cluster.yaml, or - for standard input (default: "
                "the current configuration)",
            .required = false};
}

// As kubectl has it.
OptionSpec file_option() {
    return {.letter = 'f',
            .name = "file",
            .value = value(ValueKind::file, "FILE"),
            .help = "The same as the FILE argument"};
}

OptionSpec set_option() {
    return {.name = "set",
            .value = value(ValueKind::text, "KEY=VALUE"),
            .help = "Change one key; an empty VALUE restores its default",
            .repeatable = true};
}

// For who changed a copy: somebody else may have changed the cluster meanwhile.
OptionSpec against_option() {
    return {.name = "against",
            .value = integer("N", 1, kMaxRevision),
            .help =
                "Apply only if N is the current revision (default: refuse if FILE would overwrite "
                "changes made since the revision in its first line)"};
}

}  // namespace ballast::cli
