// Condition: the node's own certificate ends soon, or has ended.
//
// Detects: less than 60 days left: CERTIFICATE_EXPIRING; none: CERTIFICATE_EXPIRED.
// Safe action: a warning. Kafka and ZooKeeper run on, but new TLS connections fail.
// Refuses: to make itself a certificate: the cluster's authority is not on the node.
#include <fmt/format.h>

#include "agent/recovery/all_conditions.hpp"
#include "common/base/units.hpp"

namespace ballast::agent {
namespace certificate_expiring {
namespace {

constexpr std::string_view kCode = "CERTIFICATE_EXPIRING";

std::optional<Finding> while_running(const RunningFacts& facts) {
    if (!facts.certificate_left || *facts.certificate_left >= facts.certificate_warning) {
        return std::nullopt;
    }
    const auto left = *facts.certificate_left;
    if (left > std::chrono::seconds{0}) {
        return Finding{
            .code = std::string(kCode),
            .reason = fmt::format("the node's certificate expires in {}, at {}",
                                  format_duration(left), to_rfc3339(facts.certificate_expires)),
            .next_step = remedy(facts.deployment, Remedy::renew_certificate)};
    }
    return Finding{
        .code = "CERTIFICATE_EXPIRED",
        .reason = fmt::format("the node's certificate expired {} ago, at {}, so new TLS "
                              "connections to the node and its agent fail",
                              format_duration(-left), to_rfc3339(facts.certificate_expires)),
        .next_step = remedy(facts.deployment, Remedy::renew_certificate)};
}

}  // namespace
}  // namespace certificate_expiring

const Condition kCertificateExpiring{.while_running = certificate_expiring::while_running};

}  // namespace ballast::agent
