// Finds ACLs that Kafka accepts but that do not do what their author expects. Pure.
#pragma once

#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "common/document/document.hpp"
#include "common/kafka/acls.hpp"

namespace ballast {

// An IP address as Java prints it, since Kafka compares the text: "::1" is "0:0:0:0:0:0:0:1". Any
// other host is returned unchanged.
std::string acl_host(const std::string& host);

// Whether `present` applies to every resource that `added` applies to.
bool covers(const kafka::Acl& present, const kafka::Acl& added);

// Whether the host of one ACL includes that of another. Each is "*", an address or a range.
bool covers_host(const std::string& wider, const std::string& narrower);

// Whether the name begins or ends with white space, as a pasted one often does.
bool has_padding(std::string_view name);

// Why no request can have the ACL's resource; empty where one can.
std::string why_resource_never_matches(const kafka::Acl& acl);
// The same for its principal or its resource.
std::string why_names_never_match(const kafka::Acl& acl);
// Why the ACL can never match a request; empty where it can.
std::string why_acl_never_matches(const kafka::Acl& acl, int metadata_version);

// Returns a warning if no client can have the type of this principal, or else an empty string.
std::string principal_type_warning(const std::string& principal,
                                   const document::Document& document);

// Returns a warning if no user has this principal. `users` are the names in Kafka and in the
// cluster's folder.
std::string unknown_user_warning(const std::string& principal, const document::Document& document,
                                 const std::set<std::string>& users);

bool is_deny(const kafka::Acl& acl);
bool is_prefixed(const kafka::Acl& acl);
std::string first_acl_warning(const kafka::Acl& acl);

}  // namespace ballast
