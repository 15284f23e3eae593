#include "coordinator/cli/up/offline_change.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "common/base/display_width.hpp"
#include "coordinator/cli/operations/run_change.hpp"
#include "coordinator/cli/output/exit_codes.hpp"
#include "coordinator/host/client/document_file.hpp"
#include "coordinator/plan/changes/change_gate.hpp"
#include "coordinator/plan/changes/stale_revision.hpp"

namespace ballast::cli {

Result<void> check_base_revision(const std::vector<coordinator::Revision>& revisions,
                                 const document::Document& wanted, int file_revision,
                                 const UpOptions& options) {
    const int base = options.against != 0 ? options.against : file_revision;
    const int current = revisions.back().number;
    if (base == 0 || base == current) {
        return {};
    }
    const auto words =
        coordinator::why_stale({.number = base,
                                .file = options.against != 0 ? "" : shown_name(options.file),
                                .current = std::to_string(current)},
                               coordinator::overwritten_since(revisions, base, wanted));
    if (words.empty()) {
        return {};
    }
    return fail(ErrorKind::refused,
                fmt::format("{}. Nothing was changed. Without --file, `ballast up` starts the "
                            "cluster with its current configuration. To make the change, merge the "
                            "newer changes and repeat this command with `--against {}`, which "
                            "overwrites whatever you did not merge",
                            words, current),
                "CHANGED_MEANWHILE");
}

std::string with_risks(const coordinator::DocumentChange::Difference& difference) {
    return fmt::format("{}{}{}", difference.what,
                       difference.may_lose ? "  (records may be lost)" : "",
                       difference.less_secure ? "  (less secure)" : "");
}

void show_offline_change(const coordinator::DocumentChange& change,
                         const std::vector<document::DeclarationChange>& declared,
                         Terminal& terminal) {
    if (!change.differences.empty()) {
        terminal.write("  changes to the cluster configuration:\n");
    }
    for (const auto& difference : change.differences) {
        terminal.write("    " + with_risks(difference) + "\n");
    }
    for (const auto& warning : change.warnings) {
        print_warning(terminal, printable(warning));
    }
    if (!declared.empty()) {
        terminal.write(
            "  changes to the declarations (`ballast health` reports any that are refused):\n");
    }
    for (const auto& entry : declared) {
        terminal.write("    " + printable(entry.what) + "\n");
    }
}

Result<void> confirm_offline_change(const coordinator::DocumentChange& change,
                                    std::string irreversible, const guard::Consent& given,
                                    Terminal& terminal) {
    auto effects = guard::irreversible_effects(std::move(irreversible));
    std::ranges::move(coordinator::effects_of(change), std::back_inserter(effects));
    return confirm_effects(effects, given, "yes", terminal);
}

}  // namespace ballast::cli
