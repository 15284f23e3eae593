// What a broker or a ZooKeeper server says of its own work, and what its garbage collector costs:
// few attributes, cheap to read. Pure.
// Sources: Kafka's documentation, "Monitoring"; org.apache.kafka.server.metrics; the Java SE API
// documentation of GarbageCollectorMXBean.
#pragma once

#include <chrono>
#include <cstdint>
#include <deque>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "agent/jmx/jmx_client.hpp"
#include "common/agent_api/node_report.hpp"
#include "common/base/clock.hpp"

namespace ballast::agent {

using agent_api::BrokerFigures;
using agent_api::ControllerFigures;
using agent_api::GcFigures;

// The attributes that broker_figures() looks at; `readings` answers these, in order.
std::vector<jmx::BeanRequest> broker_requests();
BrokerFigures broker_figures(std::span<const jmx::BeanReading> readings);

// Takes the partitions with these AtMinIsr and UnderMinIsr gauges out of the broker's counts,
// unless a replica is out of sync. There is one reading for each gauge.
BrokerFigures without_partitions(BrokerFigures broker, std::span<const jmx::ObjectName> gauges,
                                 std::span<const jmx::BeanReading> readings);

std::vector<jmx::BeanRequest> controller_requests();
ControllerFigures controller_figures(std::span<const jmx::BeanReading> readings);

// Since the JVM's start.
struct GcTotal {
    std::int64_t pauses = 0;
    std::chrono::milliseconds time{0};
};

// The collectors of a JVM: all beans that match, each with the attributes that gc_total() adds up.
inline constexpr const char* kGarbageCollectors = "java.lang:type=GarbageCollector,*";
std::vector<jmx::BeanRequest> gc_requests(std::vector<jmx::ObjectName> collectors);
GcTotal gc_total(std::span<const jmx::BeanReading> readings);

class GcWindow {
  public:
    // Between the oldest reading of the last minute and this one; empty where this is the only one.
    std::optional<GcFigures> add(SteadyTime now, GcTotal total);

  private:
    std::deque<std::pair<SteadyTime, GcTotal>> readings_;
};

// Members are empty where nothing is known (now).
struct JvmFigures {
    std::optional<BrokerFigures> broker;
    std::optional<zookeeper::ServerStatus> zookeeper;
    std::optional<GcFigures> gc;
    std::optional<ControllerFigures> controller;
};

}  // namespace ballast::agent
