// What another document means for who gets into a cluster. Pure.
#pragma once

#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "common/document/document.hpp"

namespace ballast::coordinator {

// Listeners whose clients have to come in another way, by name.
std::vector<std::string> cut_off_listeners(const document::Document& from,
                                           const document::Document& to);

// A warning for each TLS listener whose certificate may come from another CA afterwards.
std::vector<std::string> truststore_notes(const document::Document& from,
                                          const document::Document& to);

// Whether the change of this key lets somebody in, or do something, who could not before.
bool is_less_secure(std::string_view key, const document::Document& from,
                    const document::Document& to);

// Whether some client certificate may be mapped to another principal.
bool changes_principals(const document::Document& from, const document::Document& to);
// Which clients that concerns, and whose rights. `with_acls`: the principals that have ACLs; empty
// if they could not be read.
std::vector<std::string> principal_notes(const document::Document& from,
                                         const document::Document& to,
                                         const std::optional<std::set<std::string>>& with_acls);

}  // namespace ballast::coordinator
