#include "agent/health/refused_peers.hpp"

#include <fmt/format.h>

#include <array>

namespace ballast::agent {

std::string refusal_among_brokers(const LogEntry& entry) {
    // In the message or the stack trace, of Kafka 3.7 to 3.9. By an authorizer that does not know
    // them: of the controller, and of a broker that it tells. By a listener of another kind: of who
    // logs in, and of who is spoken to without a login.
    constexpr std::array<std::string_view, 4> kWords{
        "CLUSTER_AUTHORIZATION_FAILED", "ClusterAuthorizationException",
        "failed authentication due to", "during SASL handshake"};
    for (const auto words : kWords) {
        if (entry.message.contains(words) || entry.stack.contains(words)) {
            return std::string(words);
        }
    }
    return {};
}

Readiness with_refusal(Readiness probed, const std::string& refusal) {
    if (probed.code == "NOT_REGISTERED" && !refusal.empty()) {
        probed.code = "BROKERS_REFUSED";
        probed.reason = fmt::format(
            "{}, because the brokers reject each other's connections ('{}' in its log); stop all "
            "brokers and then start them (for a local cluster: `ballast down` and then `ballast "
            "up`), so "
            "that they authenticate in the same way",
            probed.reason, refusal);
    }
    return probed;
}

}  // namespace ballast::agent
