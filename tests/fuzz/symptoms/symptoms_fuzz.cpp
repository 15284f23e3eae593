// Any bytes, as a JVM's log, as a broker's settings and as the kernel's table of sockets. The
// symptoms must stay short and valid UTF-8.
#include <cstddef>
#include <cstdint>
#include <cstdlib>
#include <string_view>

#include "agent/acls/acl_tally.hpp"
#include "agent/canary/client_ports.hpp"
#include "agent/logs/log_parser.hpp"
#include "agent/symptoms/client_history.hpp"
#include "agent/symptoms/connections.hpp"
#include "agent/symptoms/early_expiry.hpp"
#include "agent/symptoms/log_digest.hpp"
#include "agent/symptoms/remote_storage.hpp"
#include "common/base/json.hpp"
#include "common/base/properties.hpp"
#include "common/base/utf8.hpp"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    using namespace ballast::agent;
    const std::string_view text(reinterpret_cast<const char*>(data), size);
    LogParser parser("stdout");
    LogDigest digest;
    AclTally tally;
    ClientHistory clients;
    EarlyExpiry expiry;
    RemoteStorageHistory remote;
    ballast::SteadyTime now{};
    for (const auto& entries : {parser.feed(text, {}), parser.finish({})}) {
        for (const auto& entry : entries) {
            digest.add(entry, now += std::chrono::seconds{10});
            clients.add_log_message(entry.message, now);
            tally.add(entry.message);
            clients.add_warning(entry.message, entry.stack);
            expiry.add_log_message(entry.message, now);
            remote.add_log_message(entry.message, now);
        }
    }
    std::vector<ballast::agent_api::Symptom> found;
    digest.append_symptoms(found, {"kafka-0"}, now);
    expiry.append_symptoms(found, now);
    for (const auto& symptom : found) {
        if (symptom.reason.size() > 8192 || !ballast::is_valid_utf8(symptom.reason)) {
            std::abort();
        }
    }
    tally.add(text);
    const auto uses = tally.uses_after(0);
    const auto sent = ballast::agent_api::read_acl_uses(ballast::to_json(to_json_value(uses)));
    if (!sent || sent->uses != uses.uses) {
        std::abort();
    }
    (void)ballast::agent_api::read_acl_uses(text);
    (void)ballast::agent_api::read_acl_uses_request(text);
    const auto rebalance = ballast::agent_api::parse_rebalance(text);
    const auto rejection = ballast::agent_api::parse_rejection(text);
    if ((rebalance && !ballast::is_valid_utf8(rebalance->group + rebalance->reason)) ||
        (rejection && !ballast::is_valid_utf8(rejection->principal + rejection->name))) {
        std::abort();
    }
    (void)ballast::agent_api::client_of_bean(text);
    (void)find_client_ports(ballast::parse_properties(text));
    const auto limits = read_connection_limits(ballast::parse_properties(text));
    ConnectionCounts counts;
    count_connections(text, limits, counts);
    (void)find_connection_limits(limits, counts);
    return 0;
}
