#include "coordinator/cli/scaling/reassignment_file.hpp"

#include "common/base/json.hpp"

namespace ballast::cli {

Result<Json::Value> parse_reassignment_file(std::string_view text) {
    constexpr std::string_view kProposedTitle = "Proposed partition reassignment configuration";
    constexpr std::string_view kCurrentTitle = "Current partition replica assignment";
    const auto proposed = text.find(kProposedTitle);
    if (proposed != std::string_view::npos) {
        text.remove_prefix(proposed + kProposedTitle.size());
    } else if (text.contains(kCurrentTitle)) {
        return fail(ErrorKind::invalid,
                    "the file has the current assignment but no proposed one; to restore that "
                    "assignment, remove everything but its JSON from the file");
    }
    if (text.find_first_not_of(" \t\r\n") == std::string_view::npos) {
        return fail(ErrorKind::invalid,
                    proposed == std::string_view::npos
                        ? "the file is empty; it must contain a reassignment plan, such as the "
                          "output of `kafka-reassign-partitions --generate`"
                        : "the file ends before the proposed assignment");
    }
    auto plan = parse_json(text, {.bytes = kLargestPlan});
    if (!plan) {
        return std::unexpected(in_context(plan.error(), "the reassignment plan is not valid JSON"));
    }
    return plan;
}

}  // namespace ballast::cli
