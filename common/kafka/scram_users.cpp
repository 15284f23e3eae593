// Source: DescribeUserScramCredentials*.json and AlterUserScramCredentials*.json of Kafka 3.9.
#include "common/kafka/scram_users.hpp"

#include <openssl/crypto.h>
#include <openssl/evp.h>
#include <openssl/hmac.h>

#include <utility>

#include "common/base/bytes.hpp"
#include "common/kafka/codec.hpp"
#include "common/kafka/outcomes.hpp"

namespace ballast::kafka {

namespace {

constexpr int kIterations = 8192;  // Kafka takes 4096 to 16384
constexpr std::int16_t kNoSuchUser = 91;

const EVP_MD* digest_of(ScramMechanism mechanism) {
    return mechanism == ScramMechanism::sha_256 ? EVP_sha256() : EVP_sha512();
}

// Hi() of RFC 5802.
std::string salted(ScramMechanism mechanism, std::string_view password, std::string_view salt,
                   int iterations) {
    const auto* const digest = digest_of(mechanism);
    std::string out(static_cast<std::size_t>(EVP_MD_get_size(digest)), '\0');
    PKCS5_PBKDF2_HMAC(password.data(), static_cast<int>(password.size()),
                      reinterpret_cast<const unsigned char*>(salt.data()),
                      static_cast<int>(salt.size()), iterations, digest,
                      static_cast<int>(out.size()), reinterpret_cast<unsigned char*>(out.data()));
    return out;
}

ScramMechanism read_mechanism(Reader& reader) {
    const auto mechanism = ScramMechanism{reader.int8()};
    reader.int32();  // iterations
    return mechanism;
}

struct DescribedUser {
    ScramUser user;
    Outcome outcome;
};

DescribedUser read_described(Reader& reader) {
    DescribedUser described;
    described.user.name = reader.compact_string();
    described.outcome = read_outcome(reader);
    described.user.mechanisms = read_structs(reader, 6, read_mechanism);
    return described;
}

}  // namespace

std::string scram_login_name(const std::string& user, ScramMechanism mechanism) {
    return user + (mechanism == ScramMechanism::sha_256 ? " SCRAM-SHA-256" : " SCRAM-SHA-512");
}

std::string encode_describe_scram_users() {
    Writer body;
    body.compact_array(std::nullopt);
    return finish_request(body);
}

std::string encode_describe_scram_users(std::span<const std::string> names) {
    Writer body;
    write_structs(body, names, [&](const std::string& name) { body.compact_string(name); });
    return finish_request(body);
}

Result<std::vector<ScramUser>> decode_describe_scram_users(std::string_view body) {
    auto reader = begin_response(body);
    const auto outcome = read_outcome(reader);
    auto described = read_structs(reader, 6, read_described);
    TRY_VOID(finish_response(reader, "DescribeUserScramCredentials"));
    TRY_VOID(check_error(outcome.error, outcome.message));
    std::vector<ScramUser> users;
    for (auto& one : described) {
        if (one.outcome.error == kNoSuchUser) {
            continue;
        }
        TRY_VOID(check_error(one.outcome.error, one.outcome.message));
        users.push_back(std::move(one.user));
    }
    return users;
}

std::string scram_stored_key(ScramMechanism mechanism, std::string_view password,
                             std::string_view salt, int iterations) {
    constexpr std::string_view kLabel = "Client Key";
    const auto* const digest = digest_of(mechanism);
    auto secret = salted(mechanism, password, salt, iterations);
    std::string client_key(secret.size(), '\0');
    std::string stored_key(secret.size(), '\0');
    HMAC(digest, secret.data(), static_cast<int>(secret.size()),
         reinterpret_cast<const unsigned char*>(kLabel.data()), kLabel.size(),
         reinterpret_cast<unsigned char*>(client_key.data()), nullptr);
    EVP_Digest(client_key.data(), client_key.size(),
               reinterpret_cast<unsigned char*>(stored_key.data()), nullptr, digest, nullptr);
    OPENSSL_cleanse(secret.data(), secret.size());
    OPENSSL_cleanse(client_key.data(), client_key.size());
    return stored_key;
}

std::string encode_set_scram_users(ScramMechanism mechanism,
                                   std::span<const ScramPassword> passwords) {
    Writer body;
    body.compact_array(0);  // deletions
    write_structs(body, passwords, [&](const ScramPassword& one) {
        body.compact_string(one.user);
        body.int8(std::to_underlying(mechanism));
        body.int32(kIterations);
        body.compact_bytes(one.salt);
        auto secret = salted(mechanism, one.password, one.salt, kIterations);
        body.compact_bytes(secret);
        OPENSSL_cleanse(secret.data(), secret.size());
    });
    return finish_request(body);
}

std::string encode_set_scram_user(const std::string& name, ScramMechanism mechanism,
                                  std::string_view password, std::string_view salt) {
    const ScramPassword one{.user = name, .password = password, .salt = std::string(salt)};
    return encode_set_scram_users(mechanism, {&one, 1});
}

std::string encode_lock_scram_users(ScramMechanism mechanism, std::span<const std::string> names) {
    const auto digest_bytes = static_cast<std::size_t>(EVP_MD_get_size(digest_of(mechanism)));
    Writer body;
    body.compact_array(0);  // deletions
    write_structs(body, names, [&](const std::string& name) {
        body.compact_string(name);
        body.int8(std::to_underlying(mechanism));
        body.int32(kIterations);
        body.compact_bytes(random_hex(digest_bytes / 2));  // the salt
        body.compact_bytes(random_hex(digest_bytes / 2));  // in place of the slow hash
    });
    return finish_request(body);
}

std::string encode_delete_scram_users(ScramMechanism mechanism,
                                      std::span<const std::string> names) {
    Writer body;
    write_structs(body, names, [&](const std::string& name) {
        body.compact_string(name);
        body.int8(std::to_underlying(mechanism));
    });
    body.compact_array(0);
    return finish_request(body);
}

Result<std::map<std::string, Result<void>>> decode_scram_outcomes(std::string_view body) {
    TRY(const auto users, decode_structs(body, "AlterUserScramCredentials", 5, [](Reader& one) {
            auto user = one.compact_string();
            const auto outcome = read_outcome(one);
            // A user that is already deleted is gone.
            return std::pair(std::move(user), outcome.error == kNoSuchUser
                                                  ? Result<void>()
                                                  : check_error(outcome.error, outcome.message));
        }));
    return std::map(users.begin(), users.end());
}

Result<void> decode_alter_scram_users(std::string_view body) {
    TRY(const auto outcomes, decode_scram_outcomes(body));
    return first_refusal(outcomes);
}

}  // namespace ballast::kafka
