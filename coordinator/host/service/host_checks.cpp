#include "coordinator/host/service/host_checks.hpp"

#include <fmt/format.h>
#include <algorithm>
#include "common/base/text.hpp"
#include "common/base/units.hpp"
#include "common/cluster/limits.hpp"
#include "common/net/address.hpp"
#include "common/net/look_up.hpp"
#include "common/net/run_here.hpp"
#include "coordinator/platform/local/java_home.hpp"
#include "coordinator/platform/local/machine.hpp"

namespace ballast {
namespace {

// Any role can be placed on a host. ZooKeeper's ports are left out, because a KRaft cluster may run
// beside one.
void check_ports(const std::string& address, bool gets_coordinator,
                 std::vector<std::string>& problems) {
    std::vector needed{ports::kBroker, ports::kReplication, ports::kController};
    for (const auto& agent : {AgentPorts{}, kSecondAgent, kThirdAgent}) {
        needed.insert(needed.end(), {agent.control, agent.probes, agent.metrics});
    }
    const auto check = [&](const std::string& at, std::uint16_t port) {
        if (const auto error = bind_error(at, port); !error.empty()) {
            problems.push_back(
                fmt::format("port {} is not free on {} ({}); find its process with `ss -ltnp`",
                            port, at, error));
        }
    };
    for (const auto port : needed) {
        check(address, port);
    }
    check(loopback_of(address), ports::kBrokerAgent);
    if (gets_coordinator) {
        check(address, ports::kCoordinatorTls);
        check(loopback_of(address), ports::kCoordinator);
    }
}

}  // namespace

Result<std::string> resolve_own_address(const std::string& address) {
    const auto found = run_here(look_up(address, std::chrono::seconds{5}));
    if (!found) {
        return fail(ErrorKind::refused, fmt::format("the address {} does not resolve here ({})",
                                                    address, found.error().message));
    }
    for (const auto& each : *found) {
        if (bind_error(each.to_string(), 0).empty()) {
            return each.to_string();
        }
    }
    return fail(ErrorKind::refused, fmt::format("{} is not an address of this host", address));
}

Result<void> check_host(const HostToCheck& host) {
    // Agents refuse commands from a coordinator whose clock is a few seconds off.
    constexpr std::chrono::seconds kClockTolerance{3};
    std::vector<std::string> problems;
    if (const auto own = host.address.empty() ? std::string() : resolve_own_address(host.address);
        !own) {
        problems.push_back(own.error().message + "; correct --address or your DNS");
    } else if (is_loopback(*own)) {
        problems.push_back(
            fmt::format("{} is the loopback address {} here, which other hosts cannot reach; "
                        "correct --address or /etc/hosts",
                        host.address, *own));
    } else if (host.is_new && !own->empty()) {
        check_ports(*own, host.gets_coordinator, problems);
    }
    if (abs(host.clock_ahead) > kClockTolerance) {
        problems.push_back(
            fmt::format("the clock is {} {} the coordinator's; synchronize both with NTP",
                        format_duration(abs(host.clock_ahead)),
                        host.clock_ahead.count() > 0 ? "ahead of" : "behind"));
    }
    if (host.is_new && host.software.java_version < kOldestJava) {
        problems.emplace_back("no suitable Java was found; install Java 17, or add --java-home");
    }
    if (problems.empty()) {
        return {};
    }
    return fail(ErrorKind::refused,
                fmt::format("this host is not ready:\n  {}\nTo continue anyway, add --skip-checks",
                            join(problems, "\n  ")),
                "HOST_CHECK_FAILED");
}

}  // namespace ballast
