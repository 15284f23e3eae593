#include "common/base/sealed_text.hpp"

#include <openssl/evp.h>

#include <memory>
#include <stdexcept>

#include "common/base/base64.hpp"
#include "common/base/bytes.hpp"
#include "common/base/text.hpp"

namespace ballast {
namespace {

constexpr std::string_view kSealedPrefix = "sealed-v1:";
constexpr std::size_t kSealNonceBytes = 12;
constexpr std::size_t kSealTagBytes = 16;

// Encrypts or decrypts `data` in place, and writes or checks `tag`.
bool run_gcm(bool encrypts, std::string_view secret, std::string nonce, std::string& data,
             std::string& tag) {
    const auto bytes = [](std::string& text) {
        return reinterpret_cast<unsigned char*>(text.data());
    };
    auto key = sha256("ballast sealed text\n" + std::string(trim(secret)));
    const std::unique_ptr<EVP_CIPHER_CTX, decltype(&EVP_CIPHER_CTX_free)> cipher(
        EVP_CIPHER_CTX_new(), EVP_CIPHER_CTX_free);
    const auto use_tag = [&](int how) {
        return EVP_CIPHER_CTX_ctrl(cipher.get(), how, kSealTagBytes, tag.data()) == 1;
    };
    int size = 0;
    return cipher &&
           EVP_CipherInit_ex(cipher.get(), EVP_aes_256_gcm(), nullptr, bytes(key), bytes(nonce),
                             encrypts ? 1 : 0) == 1 &&
           EVP_CipherUpdate(cipher.get(), bytes(data), &size, bytes(data),
                            static_cast<int>(data.size())) == 1 &&
           (encrypts || use_tag(EVP_CTRL_GCM_SET_TAG)) &&
           EVP_CipherFinal_ex(cipher.get(), bytes(data), &size) == 1 &&
           (!encrypts || use_tag(EVP_CTRL_GCM_GET_TAG));
}

}  // namespace

std::string seal_text(std::string_view text, std::string_view secret) {
    const auto nonce = random_bytes(kSealNonceBytes);
    std::string data(text);
    std::string tag(kSealTagBytes, '\0');
    if (!run_gcm(true, secret, nonce, data, tag)) {
        throw std::runtime_error("OpenSSL cannot run AES-256-GCM");
    }
    return std::string(kSealedPrefix) + to_base64(nonce + tag + data);
}

bool is_sealed_text(std::string_view text) {
    return text.starts_with(kSealedPrefix);
}

std::optional<std::string> unseal_text(std::string_view sealed, std::string_view secret) {
    const auto bytes =
        is_sealed_text(sealed) ? from_base64(sealed.substr(kSealedPrefix.size())) : std::nullopt;
    if (!bytes || bytes->size() < kSealNonceBytes + kSealTagBytes) {
        return std::nullopt;
    }
    auto tag = bytes->substr(kSealNonceBytes, kSealTagBytes);
    auto data = bytes->substr(kSealNonceBytes + kSealTagBytes);
    return run_gcm(false, secret, bytes->substr(0, kSealNonceBytes), data, tag)
               ? std::optional(std::move(data))
               : std::nullopt;
}

}  // namespace ballast
