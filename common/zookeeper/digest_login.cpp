#include "common/zookeeper/digest_login.hpp"

#include <fmt/format.h>
#include <openssl/evp.h>

#include <array>

#include "common/base/bytes.hpp"

namespace ballast::zookeeper {
namespace {

// As ZooKeeperSaslServer names itself.
constexpr std::string_view kUri = "zookeeper/zk-sasl-md5";
constexpr std::string_view kCount = "00000001";

Result<std::string> md5(std::string_view bytes) {
    std::array<unsigned char, EVP_MAX_MD_SIZE> digest{};
    unsigned length = 0;
    if (EVP_Digest(bytes.data(), bytes.size(), digest.data(), &length, EVP_md5(), nullptr) != 1) {
        return fail(ErrorKind::internal,
                    "OpenSSL on this host does not provide MD5, which ZooKeeper authentication "
                    "(DIGEST-MD5) requires");
    }
    return std::string(reinterpret_cast<const char*>(digest.data()), length);
}

// Of `realm="zk-sasl-md5",nonce="...",qop="auth"`; empty: it is not there.
std::string_view value_of(std::string_view challenge, std::string_view name) {
    const auto begin = fmt::format("{}=\"", name);
    auto at = challenge.find(begin);
    while (at != std::string_view::npos && at != 0 && challenge[at - 1] != ',') {
        at = challenge.find(begin, at + 1);
    }
    if (at == std::string_view::npos) {
        return {};
    }
    const auto value = challenge.substr(at + begin.size());
    return value.substr(0, value.find('"'));
}

}  // namespace

Result<std::string> answer_challenge(std::string_view challenge, const DigestLogin& login) {
    const auto realm = value_of(challenge, "realm");
    const auto nonce = value_of(challenge, "nonce");
    if (nonce.empty() || !challenge.contains("algorithm=md5-sess")) {
        return fail(ErrorKind::invalid,
                    "the server requests an authentication mechanism other than DIGEST-MD5",
                    "BAD_FRAME");
    }
    TRY(const auto secret, md5(fmt::format("{}:{}:{}", login.user, realm, login.password)));
    TRY(const auto session, md5(fmt::format("{}:{}:{}", secret, nonce, login.client_nonce)));
    TRY(const auto request, md5(fmt::format("AUTHENTICATE:{}", kUri)));
    TRY(const auto response, md5(fmt::format("{}:{}:{}:{}:auth:{}", to_hex(session), nonce, kCount,
                                             login.client_nonce, to_hex(request))));
    return fmt::format(
        "charset=utf-8,username=\"{}\",realm=\"{}\",nonce=\"{}\",nc={},cnonce=\"{}\","
        "digest-uri=\"{}\",maxbuf=65536,response={},qop=auth",
        login.user, realm, nonce, kCount, login.client_nonce, kUri, to_hex(response));
}

}  // namespace ballast::zookeeper
