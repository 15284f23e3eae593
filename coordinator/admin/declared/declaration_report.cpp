#include "coordinator/admin/declared/declaration_report.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "common/base/text.hpp"

namespace ballast {

void DeclarationReport::add_failure(const std::string& subject, const Error& error) {
    // These end when brokers have started, when the controller has restarted with an authorizer,
    // when its quota has recovered, or when the clocks agree.
    constexpr auto kTemporary = std::to_array<std::string_view>(
        {"INVALID_REPLICATION_FACTOR", "NOT_CONTROLLER", "TOPIC_ALREADY_EXISTS",
         "SECURITY_DISABLED", "THROTTLING_QUOTA_EXCEEDED", "COORDINATOR_CLOCK_DIFFERS"});
    const bool is_final = (error.kind == ErrorKind::invalid || error.kind == ErrorKind::refused) &&
                          std::ranges::count(kTemporary, error.code) == 0;
    (is_final ? refused : waiting).push_back(subject + ": " + error.message);
}

std::string summary_of(const std::vector<std::string>& lines) {
    constexpr std::size_t kMostShown = 5;
    const auto shown = std::min(kMostShown, lines.size());
    return join({lines.data(), shown}, "; ") +
           (shown == lines.size() ? "" : fmt::format("; and {} more", lines.size() - shown));
}

}  // namespace ballast
