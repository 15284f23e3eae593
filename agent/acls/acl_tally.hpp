// Collects the distinct requests that no ACL covers from the log of Kafka's authorizer. Pure.
//
// An administrator closes the cluster if the result is empty. So whatever could hide a request,
// such as a message that is not understood or a full tally, leaves a gap that nothing removes.
#pragma once

#include <cstddef>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "common/agent_api/acl_uses.hpp"

namespace ballast::agent {

inline constexpr const char* kAuthorizerLogger = "kafka.authorizer.logger";

class AclTally {
  public:
    // This holds about 25,000 distinct requests.
    static constexpr std::size_t kMostBytes = std::size_t{4} << 20U;
    static constexpr std::size_t kMostDenied = 20;

    // Takes a message of kAuthorizerLogger. Returns whether it was the decision about a request.
    bool add(std::string_view message);
    // The first one is kept.
    void note_gap(std::string why);
    agent_api::AclUses uses_after(std::size_t known) const;

  private:
    std::set<agent_api::AclUse> seen_;
    std::vector<agent_api::AclUse> uses_;  // in the order of their arrival
    std::size_t denied_ = 0;
    std::size_t bytes_ = 0;
    std::string gap_;
    // The authorizer for ZooKeeper logs these in messages of their own, before its decision.
    std::set<std::string, std::less<>> super_users_;
    std::set<std::string, std::less<>> without_acl_;

    bool take_decision(const agent_api::AuthorizerDecision& decision);
    bool take_reason(std::string_view message);
    void count(const agent_api::AclUse& use);
    bool has_room_for(std::size_t text);
};

}  // namespace ballast::agent
