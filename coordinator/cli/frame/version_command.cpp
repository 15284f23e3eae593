#include <fmt/format.h>

#include "common/base/build_info.hpp"
#include "common/base/json.hpp"
#include "common/base/version.hpp"
#include "coordinator/cli/frame/command.hpp"
#include "coordinator/cli/output/answer.hpp"

namespace ballast::cli {
namespace {

int run_version(const Reader& read, const ClusterChoice& /*choice*/, Terminal& terminal) {
    const Json::Value answer =
        json_object({{"version", std::string(version())}, {"commit", std::string(build_commit())}});
    terminal.write(is_structured(read.output())
                       ? structured_text(answer, read.output())
                       : fmt::format("ballast {}\n", version_and_commit()));
    return 0;
}

CommandSpec version_spec() {
    return {.path = "version",
            .run = run_version,
            .summary = "Print the version",
            .text = "Prints the version of this program. The agents can run a different version.",
            .options = {output({"text", "json", "yaml"})},
            .examples = {{"ballast version", ""}},
            .exit_codes = {{0, "the output was printed"}},
            .ignores_context = true};
}

}  // namespace

std::vector<CommandSpec> version_rows() {
    return {version_spec()};
}

}  // namespace ballast::cli
