// Reads `topics`, `users`, `acls`, `quotas`, `groups` and `confirmAccess`, as rows of the schema.
#pragma once

#include <string>

#include "common/document/schema.hpp"

namespace ballast::document {

void read_declared_topics(Document& document, const std::string& path, const yaml::Node& node,
                          Reporter& out);
void read_declared_users(Document& document, const std::string& path, const yaml::Node& node,
                         Reporter& out);
void read_declared_acls(Document& document, const std::string& path, const yaml::Node& node,
                        Reporter& out);
void read_declared_quotas(Document& document, const std::string& path, const yaml::Node& node,
                          Reporter& out);
void read_declared_groups(Document& document, const std::string& path, const yaml::Node& node,
                          Reporter& out);
void read_access_codes(Document& document, const std::string& path, const yaml::Node& node,
                       Reporter& out);

}  // namespace ballast::document
