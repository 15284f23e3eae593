// What clients do for which there is no ACL, by what the brokers' authorizers log. Pure.
#pragma once

#include <map>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "common/kafka/acls.hpp"

namespace ballast::cli {

class AclUses {
  public:
    // A message of kafka.authorizer.logger, of AclAuthorizer in Kafka 3.7 to 3.9.
    void add(std::string_view message);
    // That would let everybody go on: what was allowed only since the resource has no ACL at all.
    std::vector<kafka::Acl> missing() const;
    // The first 20 requests that were denied, as "User:bob WRITE on TOPIC orders".
    const std::set<std::string>& denied() const { return denied_; }

  private:
    using Resource = std::pair<std::string, std::string>;  // "TOPIC", "orders"

    std::set<Resource> without_acl_;
    std::set<std::string> super_users_;
    std::set<std::string> denied_;
    std::map<Resource, std::set<std::pair<std::string, std::string>>> used_;  // by whom, for what
};

}  // namespace ballast::cli
