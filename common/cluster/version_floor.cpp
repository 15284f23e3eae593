#include "common/cluster/version_floor.hpp"

#include <fmt/format.h>

#include <string>
#include <string_view>

#include "common/base/display_width.hpp"
#include "common/base/result.hpp"
#include "common/base/version.hpp"
#include "common/cluster/deployment.hpp"

namespace ballast {
namespace {

std::string way_over_floor(Deployment deployment) {
    if (deployment == Deployment::kubernetes) {
        return "revert a pending change of kafka.version, if any, and run `ballast roll`, which "
               "gives the pods the current agent; if the cluster must be repaired before it can "
               "roll, do that after `helm rollback`";
    }
    return fmt::format(
        "install Ballast {} and run its `ballast update` first{}", kPreviousRelease,
        deployment == Deployment::local
            ? ", or restart the cluster with `ballast down` and `ballast up`"
        : deployment == Deployment::hosts
            ? ", or restart that program's systemd unit with the current package, a node's only "
              "once `ballast may-stop` allows it"
            : "");
}

}  // namespace

Result<void> check_version_floor(std::string_view program, std::string_view runs,
                                 Deployment deployment) {
    if (runs.empty() || !is_newer_version(kPreviousRelease, runs)) {
        return {};
    }
    return fail(
        ErrorKind::refused,
        fmt::format("{} runs Ballast {}, but {} works only with {} or later; {}", program,
                    printable(runs), version(), kPreviousRelease, way_over_floor(deployment)),
        kVersionTooOld);
}

}  // namespace ballast
