#include "agent/health/jvm_figures.hpp"

#include <algorithm>
#include <array>
#include <string_view>
#include <utility>

namespace ballast::agent {

namespace {

constexpr std::chrono::seconds kWindow{60};

struct Row {
    const char* bean;
    const char* attribute;
};
constexpr std::array kBroker{
    Row{"kafka.server:type=KafkaServer,name=BrokerState", "Value"},
    Row{"kafka.controller:type=KafkaController,name=ActiveControllerCount", "Value"},
    Row{"kafka.server:type=ReplicaManager,name=UnderReplicatedPartitions", "Value"},
    Row{"kafka.server:type=ReplicaManager,name=UnderMinIsrPartitionCount", "Value"},
    Row{"kafka.log:type=LogManager,name=OfflineLogDirectoryCount", "Value"},
    Row{"kafka.server:type=KafkaRequestHandlerPool,name=RequestHandlerAvgIdlePercent",
        "OneMinuteRate"},
    Row{"kafka.server:type=ReplicaManager,name=AtMinIsrPartitionCount", "Value"},
    Row{"kafka.server:type=ReplicaManager,name=LeaderCount", "Value"},
};

constexpr std::array kControllerRows{
    Row{"kafka.controller:type=KafkaController,name=ActiveControllerCount", "Value"},
    Row{"kafka.controller:type=KafkaController,name=ActiveBrokerCount", "Value"},
    Row{"kafka.controller:type=KafkaController,name=ZkMigrationState", "Value"},
    Row{"kafka.controller:type=KafkaController,name=ZkWriteBehindLag", "Value"},
    Row{"kafka.controller:type=KafkaController,name=MigratingZkBrokerCount", "Value"},
};

// org.apache.kafka.metadata.migration.ZkMigrationState, by its numbers.
constexpr std::array<std::string_view, 4> kMigrationStates{"NONE", "MIGRATION", "PRE_MIGRATION",
                                                           "POST_MIGRATION"};

// org.apache.kafka.metadata.BrokerState.
constexpr std::array<std::pair<std::int64_t, std::string_view>, 6> kStates{{
    {0, "NOT_RUNNING"},
    {1, "STARTING"},
    {2, "RECOVERY"},
    {3, "RUNNING"},
    {6, "PENDING_CONTROLLED_SHUTDOWN"},
    {7, "SHUTTING_DOWN"},
}};

template <class T>
std::optional<T> value_of(std::span<const jmx::BeanReading> readings, std::size_t row,
                          std::string_view attribute) {
    if (row >= readings.size()) {
        return std::nullopt;
    }
    const auto& attributes = readings[row].attributes;
    const auto found = std::ranges::find(attributes, attribute, &jmx::Attribute::name);
    const auto* value = found == attributes.end() ? nullptr : std::get_if<T>(&found->value.data);
    return value == nullptr ? std::nullopt : std::optional(*value);
}

std::vector<jmx::BeanRequest> requests_for(std::span<const Row> rows) {
    std::vector<jmx::BeanRequest> out;
    for (const auto& row : rows) {
        out.push_back(
            {.name = jmx::parse_object_name(row.bean).value(), .attributes = {row.attribute}});
    }
    return out;
}

}  // namespace

std::vector<jmx::BeanRequest> controller_requests() {
    return requests_for(kControllerRows);
}

ControllerFigures controller_figures(std::span<const jmx::BeanReading> readings) {
    const auto integer = [&](std::size_t row) {
        return value_of<std::int64_t>(readings, row, "Value");
    };
    ControllerFigures out{
        .active_brokers = integer(1), .zookeeper_lag = integer(3), .zookeeper_brokers = integer(4)};
    if (const auto active = integer(0)) {
        out.leads = *active > 0;
    }
    if (const auto state = integer(2);
        state && *state >= 0 && *state < std::ssize(kMigrationStates)) {
        out.migration = kMigrationStates.at(static_cast<std::size_t>(*state));
    }
    return out;
}

std::vector<jmx::BeanRequest> broker_requests() {
    return requests_for(kBroker);
}

BrokerFigures broker_figures(std::span<const jmx::BeanReading> readings) {
    const auto integer = [&](std::size_t row) {
        return value_of<std::int64_t>(readings, row, kBroker[row].attribute);
    };
    BrokerFigures out;
    if (const auto state = integer(0)) {
        const auto* const known =
            std::ranges::find(kStates, *state, &std::pair<std::int64_t, std::string_view>::first);
        out.state = known == kStates.end() ? "UNKNOWN" : known->second;
    }
    if (const auto controllers = integer(1)) {
        out.controller = *controllers > 0;
    }
    out.under_replicated = integer(2);
    out.under_min_isr = integer(3);
    out.offline_log_dirs = integer(4);
    out.request_handler_idle = value_of<double>(readings, 5, kBroker[5].attribute);
    out.at_min_isr = integer(6);
    out.leaders = integer(7);
    return out;
}

BrokerFigures without_partitions(BrokerFigures broker, std::span<const jmx::ObjectName> gauges,
                                 std::span<const jmx::BeanReading> readings) {
    for (std::size_t i = 0; broker.under_replicated == 0 && i < gauges.size(); ++i) {
        const auto* const name = gauges[i].find("name");
        auto& count =
            name != nullptr && *name == "AtMinIsr" ? broker.at_min_isr : broker.under_min_isr;
        if (count && *count > 0 && value_of<std::int64_t>(readings, i, "Value") == 1) {
            --*count;
        }
    }
    return broker;
}

std::vector<jmx::BeanRequest> gc_requests(std::vector<jmx::ObjectName> collectors) {
    std::vector<jmx::BeanRequest> out;
    for (auto& name : collectors) {
        out.push_back(
            {.name = std::move(name), .attributes = {"CollectionCount", "CollectionTime"}});
    }
    return out;
}

GcTotal gc_total(std::span<const jmx::BeanReading> readings) {
    GcTotal total;
    for (std::size_t i = 0; i < readings.size(); ++i) {
        // A collector that cannot tell says -1.
        const auto known = [&](const char* attribute) {
            return std::max<std::int64_t>(
                0, value_of<std::int64_t>(readings, i, attribute).value_or(0));
        };
        total.pauses += known("CollectionCount");
        total.time += std::chrono::milliseconds{known("CollectionTime")};
    }
    return total;
}

std::optional<GcFigures> GcWindow::add(SteadyTime now, GcTotal total) {
    readings_.emplace_back(now, total);
    while (now - readings_.front().first > kWindow) {
        readings_.pop_front();
    }
    if (readings_.size() < 2) {
        return std::nullopt;
    }
    const auto& [since, before] = readings_.front();
    return GcFigures{.pauses = total.pauses - before.pauses,
                     .time = total.time - before.time,
                     .span = std::chrono::round<std::chrono::seconds>(now - since)};
}

}  // namespace ballast::agent
