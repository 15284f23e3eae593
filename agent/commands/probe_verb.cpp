// `ballast-agent probe`: one plain request to the agent's probe port, for exec probes.
#include <fmt/format.h>

#include <cstdio>

#include "agent/commands/verbs.hpp"
#include "common/cluster/cluster_nodes.hpp"
#include "common/cluster/ports.hpp"
#include "common/http/client.hpp"
#include "common/net/address.hpp"
#include "common/net/run_here.hpp"

namespace ballast::agent {
namespace {

constexpr std::chrono::seconds kProbeLimit{1};  // kubelet's own least time-out

// The node's own agent is asked beside it: a name server that is away makes no node unready.
Result<http::Endpoint> probed_port(const ProbeVerb& verb) {
    if (!verb.address.empty()) {
        TRY_VOID(check_address(verb.address));
        return http::Endpoint{.address = verb.address, .port = ports::kProbes};
    }
    TRY(const auto identity, read_identity({verb.node_dir}));
    return http::Endpoint{.address = own_address(identity.address), .port = identity.ports.probes};
}

}  // namespace

int run(const ProbeVerb& verb) {
    const auto port = probed_port(verb);
    if (!port) {
        fmt::print(stderr, "{}\n", port.error().message);
        return 2;
    }
    const auto target = fmt::format("/{}z{}", verb.probe, verb.verbose ? "?verbose" : "");
    const auto answer = run_here(http::request(*port, {}, {.target = target}, kProbeLimit));
    if (!answer) {
        fmt::print(stderr, "{}\n", answer.error().message);
        return 3;
    }
    if (answer->status != 200 && answer->status != 503) {
        fmt::print(stderr,
                   "{}:{} responded with status {}: it is not an agent that supports this probe\n",
                   port->address, port->port, answer->status);
        return 3;
    }
    fmt::print("{}", answer->body);
    return answer->status == 200 ? 0 : 1;
}

}  // namespace ballast::agent
