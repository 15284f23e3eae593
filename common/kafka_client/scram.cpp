#include "common/kafka_client/scram.hpp"

#include <fmt/format.h>
#include <openssl/evp.h>
#include <openssl/hmac.h>
#include "common/base/base64.hpp"
#include "common/base/text.hpp"

namespace ballast::kafka {
namespace {

// Kafka's client has this minimum and no maximum. Ours limits a login to about a second of CPU.
constexpr std::int64_t kLeastIterations = 4096;
constexpr std::int64_t kMostIterations = 1'000'000;

unsigned char* octets(std::string& text) {
    return reinterpret_cast<unsigned char*>(text.data());
}

std::string hmac(const EVP_MD* hash, const std::string& key, std::string text) {
    std::string out(key.size(), '\0');
    HMAC(hash, key.data(), static_cast<int>(key.size()), octets(text), text.size(), octets(out),
         nullptr);
    return out;
}

}  // namespace

std::string scram_first_message(const ScramLogin& login) {
    std::string name;
    for (const char c : login.user) {
        name += c == '=' ? "=3D" : c == ',' ? "=2C" : std::string(1, c);
    }
    return fmt::format("n,,n={},r={}{}", name, login.nonce,
                       login.is_delegation_token ? ",tokenauth=true" : "");
}

Result<ScramProof> answer_scram_challenge(const ScramLogin& login, std::string_view challenge) {
    const auto parts = split(challenge, ',');
    const bool has_form = parts.size() >= 3 && parts[0].starts_with("r=" + login.nonce) &&
                          parts[1].starts_with("s=") && parts[2].starts_with("i=");
    auto salt = has_form ? from_base64(parts[1].substr(2)) : std::nullopt;
    const auto iterations = has_form ? parse_integer(parts[2].substr(2)).value_or(0) : 0;
    if (!salt) {
        return fail(ErrorKind::invalid, "the broker sent an invalid SCRAM challenge");
    }
    if (iterations < kLeastIterations || iterations > kMostIterations) {
        return fail(
            ErrorKind::invalid,
            fmt::format(
                "the user's SCRAM credential has {} iterations, but only {} to {} are supported",
                iterations, kLeastIterations, kMostIterations));
    }
    const auto* const hash = login.is_sha512 ? EVP_sha512() : EVP_sha256();
    std::string salted(static_cast<std::size_t>(EVP_MD_get_size(hash)), '\0');
    PKCS5_PBKDF2_HMAC(login.password.data(), static_cast<int>(login.password.size()), octets(*salt),
                      static_cast<int>(salt->size()), static_cast<int>(iterations), hash,
                      EVP_MD_get_size(hash), octets(salted));
    auto proof = hmac(hash, salted, "Client Key");
    auto stored_key = proof;
    EVP_Digest(proof.data(), proof.size(), octets(stored_key), nullptr, hash, nullptr);
    const auto answer = fmt::format("c=biws,{}", parts[0]);
    const auto transcript =
        fmt::format("{},{},{}", scram_first_message(login).substr(3), challenge, answer);
    const auto signature = hmac(hash, stored_key, transcript);
    for (std::size_t i = 0; i < proof.size(); ++i) {
        proof[i] = static_cast<char>(proof[i] ^ signature[i]);
    }
    return ScramProof{
        .message = answer + ",p=" + to_base64(proof),
        .expected_answer =
            "v=" + to_base64(hmac(hash, hmac(hash, salted, "Server Key"), transcript))};
}

}  // namespace ballast::kafka
