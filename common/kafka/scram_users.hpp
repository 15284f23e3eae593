// DescribeUserScramCredentials (key 50) and AlterUserScramCredentials (51), version 0: who may log
// in with a password. Kafka keeps what a password was made into, and never the password.
#pragma once

#include <cstdint>
#include <map>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "common/kafka/api.hpp"

namespace ballast::kafka {

enum class ScramMechanism : std::int8_t { sha_256 = 1, sha_512 = 2 };

struct ScramUser {
    std::string name;
    std::vector<ScramMechanism> mechanisms;

    bool operator==(const ScramUser&) const = default;
};

// Like "billing SCRAM-SHA-512".
std::string scram_login_name(const std::string& user, ScramMechanism mechanism);

// For all there are.
std::string encode_describe_scram_users();
std::string encode_describe_scram_users(std::span<const std::string> names);
// Leaves out a user that does not exist. Errors: invalid; refused, with Kafka's words.
Result<std::vector<ScramUser>> decode_describe_scram_users(std::string_view body);

// What Kafka keeps of a password to check logins: StoredKey of RFC 5802.
std::string scram_stored_key(ScramMechanism mechanism, std::string_view password,
                             std::string_view salt, int iterations);

// RFC 5802: with a salt of its own, which is random as a rule.
std::string encode_set_scram_user(const std::string& name, ScramMechanism mechanism,
                                  std::string_view password, std::string_view salt);
struct ScramPassword {
    std::string_view user;
    std::string_view password;
    std::string salt;
};
// Kafka refuses a user that a request names twice, even for two mechanisms.
std::string encode_set_scram_users(ScramMechanism mechanism,
                                   std::span<const ScramPassword> passwords);
// Gives each user a credential for which nobody has the password.
std::string encode_lock_scram_users(ScramMechanism mechanism, std::span<const std::string> names);
std::string encode_delete_scram_users(ScramMechanism mechanism, std::span<const std::string> names);
// Only the controller does it. Errors: invalid; refused, with Kafka's words.
Result<void> decode_alter_scram_users(std::string_view body);
// The same for each user. Errors: invalid.
Result<std::map<std::string, Result<void>>> decode_scram_outcomes(std::string_view body);

}  // namespace ballast::kafka
