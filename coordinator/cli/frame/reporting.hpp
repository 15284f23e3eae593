// Lets a command's handler return its error, so that it can use TRY.
#pragma once

#include "common/base/result.hpp"
#include "coordinator/cli/frame/command_table.hpp"
#include "coordinator/cli/output/errors.hpp"

namespace ballast::cli {

// The Handler that calls `run`, and reports its error.
template <Result<int> (*run)(const Reader&, const ClusterChoice&, Terminal&)>
int reporting(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    const auto code = run(read, choice, terminal);
    return code ? *code : report_refused(code.error(), terminal);
}

}  // namespace ballast::cli
