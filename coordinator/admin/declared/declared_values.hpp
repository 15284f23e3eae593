// The single values and marks in the declarations, under the names that the record uses. Pure.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "common/document/declarations.hpp"
#include "common/kafka/acls.hpp"
#include "common/kafka/client_quotas.hpp"

namespace ballast {

// The values of a user or an ACL. A setting or a limit that is not set is also kAbsent.
inline constexpr const char* kPresent = "(present)";
inline constexpr const char* kAbsent = "(absent)";

// The name of a value of a topic or user continues with "/KEY".
inline std::string topic_path(const std::string& topic) {
    return "topics/" + topic;
}
inline std::string group_path(const std::string& group) {
    return "groups/" + group;
}
inline std::string user_path(const std::string& user) {
    return "users/" + user;
}
inline std::string password_path(const std::string& user) {
    return user_path(user) + "/password";
}
inline constexpr const char* kAclPaths = "acls/";  // A hash follows.
std::string acl_path(const kafka::Acl& acl);
std::string quota_path(const kafka::QuotaEntity& entity, const std::string& limit);
// "topics/orders/retention.ms=60000"
std::string mark_name(const std::string& path, const std::string& key, std::string_view value);

// Errors of both: invalid.
Result<std::vector<kafka::Acl>> acls_of(const std::string& user, const document::DeclaredAcl& acl);
Result<kafka::QuotaEntity> entity_of(const document::DeclaredQuota& quota);

struct DeclaredAcls {
    std::set<kafka::Acl> wanted;
    std::set<kafka::Acl> unwanted;
    std::set<std::string> principals;
    std::set<std::string> deleted_principals;
    std::vector<std::string> problems;
};
DeclaredAcls declared_acls(const document::Declarations& declared);
// Includes the quotas in the entries of users.
std::vector<document::DeclaredQuota> declared_quotas(const document::Declarations& declared);

// Every value that a command can override.
document::TextMap declared_values(const document::Declarations& declared);

inline constexpr std::size_t kCodeDigits = 10;  // of a code that a refusal prints

// The names of the marks that confirm what their entry declares.
std::set<std::string> marks_of(const document::DeclaredTopic& topic);
std::set<std::string> marks_of(const document::DeclaredGroup& group);
std::set<std::string> marks_of(const document::DeclaredUser& user);
std::set<std::string> marks_of(const document::Declarations& declared);
// The single codes in `confirmAccess`. Each of its values can join those of several principals.
std::set<std::string> access_marks(const document::Declarations& declared);

}  // namespace ballast
