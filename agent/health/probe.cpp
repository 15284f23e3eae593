#include "agent/health/probe.hpp"

#include <array>

#include "agent/health/controller_probe.hpp"
#include "agent/health/kafka_probe.hpp"
#include "agent/health/zookeeper_probe.hpp"

namespace ballast::agent {

namespace net = boost::asio;

namespace {

struct RoleProbe {
    Role role;
    net::awaitable<Readiness> (*probe)(ProbeTarget, std::chrono::milliseconds);
};

constexpr std::array<RoleProbe, 3> kProbes{{
    {Role::kafka, probe_kafka},
    {Role::zookeeper, probe_zookeeper},
    {Role::controller, probe_controller},
}};

}  // namespace

net::awaitable<Readiness> probe(ProbeTarget target, std::chrono::milliseconds limit) {
    for (const auto& row : kProbes) {
        if (row.role == target.role) {
            co_return co_await row.probe(std::move(target), limit);
        }
    }
    co_return judge_failure({ErrorKind::internal, "there is no probe for this role", {}}, target);
}

}  // namespace ballast::agent
