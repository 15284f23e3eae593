// The topics, users, ACLs and quotas that cluster.yaml declares. They are not part of a revision:
// no node depends on them, and the coordinator stores them in a file of their own.
#pragma once

#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace ballast::document {

using TextMap = std::map<std::string, std::string>;

struct DeclaredTopic {
    std::string name;
    int partitions = 0;  // 0: the broker default, and any number later on
    int replicas = 0;    // likewise
    TextMap config = {};
    // Repeats each value that may lose data or cannot be undone, by its key.
    TextMap confirm = {};
    bool is_deleted = false;

    bool operator==(const DeclaredTopic&) const = default;
};

// The settings of a consumer, share or streams group.
struct DeclaredGroup {
    std::string name;
    TextMap config = {};
    TextMap confirm = {};  // as for a topic

    bool operator==(const DeclaredGroup&) const = default;
};

// The value in `confirm` that allows a setting to return to the broker default.
inline constexpr const char* kConfirmsDefault = "default";
// A value in `confirm` can end with this character and a code that a refusal has printed.
inline constexpr char kBeforeCode = '@';

// The code in `confirmAccess` follows this word and that character.
inline constexpr const char* kAccessMark = "access";

struct DeclaredAcl {
    std::string user;  // empty in the ACLs of a declared user
    std::vector<std::string> operations = {};
    std::vector<std::string> topics = {};
    std::vector<std::string> groups = {};
    std::vector<std::string> transactional_ids = {};
    bool cluster = false;
    bool prefix = false;
    std::string host = {};
    bool deny = false;
    bool is_deleted = false;

    bool operator==(const DeclaredAcl&) const = default;
};

struct DeclaredQuota {
    std::string user;
    std::string client = {};
    std::string ip = {};
    TextMap limits = {};
    bool is_deleted = false;

    bool operator==(const DeclaredQuota&) const = default;
};

// The `authentication` of a user whose credentials do not come from Ballast.
inline constexpr std::string_view kExternalUser = "external";

struct DeclaredUser {
    std::string name;
    std::string authentication = {};  // empty: whatever the listeners require
    std::string listener = {};        // empty: the first one that accepts the user
    std::string password_file = {};   // on the coordinator's host; empty: a generated password
    std::vector<DeclaredAcl> acls = {};
    TextMap quotas = {};
    bool is_deleted = false;
    TextMap confirm = {};  // Its only key is `delete`.

    bool operator==(const DeclaredUser&) const = default;
};

struct Declarations {
    std::vector<DeclaredTopic> topics;
    std::vector<DeclaredUser> users;
    std::vector<DeclaredAcl> acls;
    std::vector<DeclaredQuota> quotas;
    // The codes with which refusals offered to confirm the file's changes to access.
    std::vector<std::string> confirm_access = {};
    // False if the file has none of the lists. Such a file leaves the declarations as they are.
    bool is_given = false;
    std::vector<DeclaredGroup> groups = {};

    bool empty() const {
        return topics.empty() && users.empty() && acls.empty() && quotas.empty() && groups.empty();
    }
};

// The lists and `confirmAccess` as they are appended to cluster.yaml. Empty lists are left out.
std::string to_yaml(const Declarations& declared);

// Returns `confirm: {...}` as it can be pasted into an entry.
std::string confirm_line(const TextMap& confirm);

// One entry that differs. `before` and `after` are empty where it is not declared.
struct DeclarationChange {
    std::string key;  // "topics.orders"
    std::string before;
    std::string after;
    std::string what = {};  // It names the members that change, for people.
};
std::vector<DeclarationChange> declaration_changes(const Declarations& from,
                                                   const Declarations& to);

// Whether the name is safe in file names, certificates, JAAS and ACLs.
bool is_plain_user_name(std::string_view name);

// "10485760", "10M", "10MB/s", "0.5" or "50%". Negative if the text is none of these.
double quota_amount(std::string_view text);

}  // namespace ballast::document
