// `ballast-agent controller-only`: runs a stopped node of a combined-mode quorum as a controller
// without its broker. `ballast down` uses it to restore the quorum for the last brokers, whose
// controlled shutdown needs it. The partitions and their clean-shutdown markers are not touched.
#include <fmt/format.h>
#include <signal.h>
#include <sys/prctl.h>
#include <unistd.h>

#include <cerrno>
#include <cstdio>

#include "agent/commands/verbs.hpp"
#include "agent/node/accepted_document.hpp"
#include "agent/node/kept_variables.hpp"
#include "agent/node/preparation.hpp"
#include "common/base/core_dumps.hpp"
#include "common/base/files.hpp"
#include "common/cluster/cluster_nodes.hpp"

namespace ballast::agent {
namespace {

std::vector<char*> as_c_strings(std::vector<std::string>& words) {
    std::vector<char*> out;
    out.reserve(words.size() + 1);
    for (auto& word : words) {
        out.push_back(word.data());
    }
    out.push_back(nullptr);
    return out;
}

// Returns only on failure.
Result<void> become_controller(const NodeFolder& folders) {
    if (is_running(folders)) {
        return fail(ErrorKind::refused, "the node is running");
    }
    PreparationInputs inputs{.folders = folders};
    TRY(inputs.identity, read_identity(folders));
    TRY(inputs.environment, with_kept_variables(folders, inputs.identity.role, own_environment()));
    TRY(const auto overrides, controller_overrides(folders));
    TRY(auto jvm, jvm_of_last_start(inputs));
    jvm.argv.insert(jvm.argv.end(), overrides.begin(), overrides.end());
    if (::chdir(jvm.working_directory.c_str()) == 0) {
        ::execve(jvm.argv.front().c_str(), as_c_strings(jvm.argv).data(),
                 as_c_strings(jvm.environment).data());
    }
    return std::unexpected(system_error("cannot start " + jvm.argv.front(), errno));
}

}  // namespace

int run(const ControllerOnlyVerb& verb) {
    forbid_core_dumps();
    // No ballast-init supervises this JVM, so it must not outlive the command that started it.
    ::prctl(PR_SET_PDEATHSIG, SIGTERM);
    if (const auto started = become_controller({verb.node_dir}); !started) {
        fmt::print(stderr, "{}\n", started.error().message);
    }
    return 1;
}

}  // namespace ballast::agent
