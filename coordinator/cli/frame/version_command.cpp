#include <fmt/format.h>

#include "common/base/version.hpp"
#include "coordinator/cli/frame/command.hpp"
#include "coordinator/cli/output/answer.hpp"

namespace ballast::cli {

int run_version(const VersionOptions& options, Terminal& terminal) {
    const Answer answer = Answer::Members{{"version", std::string(version())}};
    terminal.write(options.output == OutputFormat::json   ? answer.json()
                   : options.output == OutputFormat::yaml ? answer.yaml()
                                                          : fmt::format("ballast {}\n", version()));
    return 0;
}

}  // namespace ballast::cli
