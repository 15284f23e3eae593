// Nodes on machines of their own: each has a network namespace, an address that can change, and a
// name in the hosts file of this process. Needs root.
#pragma once

#include <sys/types.h>

#include <filesystem>
#include <map>
#include <string>

#include "common/base/result.hpp"
#include "common/cluster/node_identity.hpp"
#include "common/http/message.hpp"
#include "common/tls/authority.hpp"

namespace ballast::test {

class NamedNodes {
  public:
    NamedNodes();
    ~NamedNodes();
    NamedNodes(const NamedNodes&) = delete;
    NamedNodes& operator=(const NamedNodes&) = delete;

    // Why there can be none on this machine; empty: there can.
    const std::string& problem() const { return problem_; }

    // The names of all are known before the first one starts.
    bool add(const NodeIdentity& node, const std::string& address);
    bool add_coordinator(const std::string& address);
    bool start(const std::string& name);
    // As a machine that is shut down: its init gets a TERM.
    bool stop(const std::string& name);
    // Of one that is stopped.
    bool move(const std::string& name, const std::string& address);

    // GET of the coordinator, by its name and with TLS.
    Result<http::Response> ask_coordinator(const std::string& target) const;
    std::filesystem::path folder(const std::string& name) const { return folder_ / name; }

    static std::string host(const std::string& name) { return name + ".test"; }

  private:
    struct Machine {
        std::string address;
        std::string program;  // that init keeps
        pid_t holder = 0;     // of the network namespace
        pid_t init = 0;
    };

    std::filesystem::path folder_;
    tls::Authority authority_;
    std::map<std::string, Machine> machines_;
    std::string problem_;

    bool add_machine(const std::string& name, const std::string& address,
                     const std::string& program, tls::Role role);
    bool write_hosts() const;
};

}  // namespace ballast::test
