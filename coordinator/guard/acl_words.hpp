// What a person says of ACLs, as Kafka takes it. Pure.
#pragma once

#include <json/value.h>

#include <string>
#include <vector>

#include "common/base/result.hpp"
#include "common/kafka/acls.hpp"
#include "coordinator/contract/messages.hpp"

namespace ballast {

struct AclOptions {
    bool denies = false;
    std::string user;                     // "alice", or a principal
    std::vector<std::string> operations;  // see acls_of()
    std::vector<std::string> topics;
    std::vector<std::string> groups;
    std::vector<std::string> transactional_ids;
    bool cluster = false;
    bool prefix = false;  // all whose names begin so
    std::string host;     // empty: any
};

// `produce` and `consume` stand for what producers and consumers need. Errors: invalid.
Result<std::vector<kafka::Acl>> acls_of(const AclOptions& options);

// "topic orders", "topics pay*"
std::string resource_of(const kafka::Acl& acl);

// The ACLs that apply to the filter's user and to any of its resources, also by prefix or wildcard.
// A filter without a user or without resources does not restrict them.
std::vector<kafka::Acl> filter_acls(std::vector<kafka::Acl> acls, const AclOptions& filter);

// "allow User:alice: read on topic orders from any host"
std::string describe_acl(const kafka::Acl& acl);

// An array in the format of `ballast export`.
std::vector<api::Acl> acl_messages(const std::vector<kafka::Acl>& acls);
Json::Value acls_json(const std::vector<kafka::Acl>& acls);

// Reads that format. The result is sorted and has no duplicates. Errors: invalid.
Result<std::vector<kafka::Acl>> acls_from_json(const Json::Value& acls);

}  // namespace ballast
