// Finds ACLs that Kafka accepts but that do not do what their author expects. Pure.
#pragma once

#include <optional>
#include <set>
#include <string>
#include <vector>

#include "common/document/document.hpp"
#include "common/kafka/acls.hpp"

namespace ballast {

// An IP address as Java prints it, since Kafka compares the text: "::1" is "0:0:0:0:0:0:0:1". Any
// other host is returned unchanged.
std::string acl_host(const std::string& host);

// Whether `present` applies to every resource that `added` applies to.
bool covers(const kafka::Acl& present, const kafka::Acl& added);

// Why the ACL can never match a request; empty where it can.
std::string why_acl_never_matches(const kafka::Acl& acl, int metadata_version);

// Returns a warning if no client can have the type of this principal, or else an empty string.
std::string principal_type_warning(const std::string& principal,
                                   const document::Document& document);

// Warnings about ACLs that are about to be added to `present`. `users` are the names in Kafka and
// in the cluster's folder; none where they could not be listed.
std::vector<std::string> acl_warnings(const std::vector<kafka::Acl>& added,
                                      const std::vector<kafka::Acl>& present,
                                      const document::Document& document,
                                      const std::optional<std::set<std::string>>& users);

}  // namespace ballast
