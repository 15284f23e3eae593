#include "common/document/config_values.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <limits>

#include "common/base/plural.hpp"
#include "common/base/text.hpp"
#include "common/document/checks.hpp"

namespace ballast::document {
namespace {

using Config = std::map<std::string, std::string>;

// Empty where the key is absent, and where only the broker knows its value (${dir:...}) or nobody.
std::optional<int> number(const Config& config, std::string_view key) {
    constexpr std::int64_t kInt = std::numeric_limits<std::int32_t>::max();
    const auto at = config.find(std::string(key));
    const auto value = at == config.end() ? std::nullopt : parse_integer(trim(at->second));
    return value && *value >= -kInt && *value <= kInt ? std::optional(static_cast<int>(*value))
                                                      : std::nullopt;
}

// Nothing is said of what depends on such a value.
bool is_unknown(const Config& config, std::string_view key) {
    return config.contains(std::string(key)) && !number(config, key);
}

void check_factor(const Kafka& kafka, std::string_view key, int factor, Findings& out) {
    if (broker_count(kafka) > 0 && factor > broker_count(kafka)) {
        out.add("kafka.config." + std::string(key),
                fmt::format("a replication factor of {} is not possible with {}", factor,
                            counted(broker_count(kafka), "broker")),
                fmt::format("use at most {}, or raise kafka.replicas", broker_count(kafka)));
    }
}

// ZooKeeper bends a session timeout into 2 to 20 ticks (ZooKeeperServer.getMinSessionTimeout).
void check_session_timeout(const Config& kafka, const Config& zookeeper, Findings& out) {
    constexpr std::string_view kSession = "zookeeper.session.timeout.ms";
    if (is_unknown(kafka, kSession) || is_unknown(zookeeper, "tickTime") ||
        is_unknown(zookeeper, "minSessionTimeout") || is_unknown(zookeeper, "maxSessionTimeout")) {
        return;
    }
    const std::int64_t tick = number(zookeeper, "tickTime").value_or(2000);
    const std::int64_t least = number(zookeeper, "minSessionTimeout").value_or(-1);
    const std::int64_t most = number(zookeeper, "maxSessionTimeout").value_or(-1);
    const auto floor = least == -1 ? 2 * tick : least;
    const auto ceiling = most == -1 ? 20 * tick : most;
    const auto session = number(kafka, kSession).value_or(18'000);
    if (tick < 1 || (session >= floor && session <= ceiling)) {
        return;
    }
    const std::string_view bound = session < floor ? "minSessionTimeout" : "maxSessionTimeout";
    const bool bounded = zookeeper.contains(std::string(bound));
    out.add(kafka.contains(std::string(kSession))
                ? "kafka.config." + std::string(kSession)
                : "zookeeper.config." + std::string(bounded ? bound : "tickTime"),
            fmt::format("the brokers' session timeout of {} ms is outside the {} to {} ms that "
                        "ZooKeeper grants with tickTime {}",
                        session, floor, ceiling, tick),
            "use a session timeout of 2 to 20 ticks, within minSessionTimeout and "
            "maxSessionTimeout");
}

}  // namespace

Replication replication_of(const Kafka& kafka) {
    const auto value = [&](std::string_view key, int otherwise) {
        return number(kafka.config, key).value_or(otherwise);
    };
    const auto min_isr = [](int factor) { return factor >= 3 ? 2 : 1; };
    const int most = std::min(3, std::max(1, broker_count(kafka)));
    Replication out;
    out.factor = value("default.replication.factor", most);
    out.min_insync = value("min.insync.replicas", min_isr(out.factor));
    out.offsets_factor = value("offsets.topic.replication.factor", most);
    out.transaction_factor = value("transaction.state.log.replication.factor", most);
    out.transaction_min_isr =
        value("transaction.state.log.min.isr", min_isr(out.transaction_factor));
    return out;
}

void check_config_values(const Document& document, Findings& out) {
    const auto now = replication_of(document.kafka);
    check_factor(document.kafka, "default.replication.factor", now.factor, out);
    check_factor(document.kafka, "offsets.topic.replication.factor", now.offsets_factor, out);
    check_factor(document.kafka, "transaction.state.log.replication.factor", now.transaction_factor,
                 out);
    check_session_timeout(document.kafka.config, document.zookeeper.config, out);
}

}  // namespace ballast::document
