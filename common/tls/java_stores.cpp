#include "common/tls/java_stores.hpp"

#include <openssl/crypto.h>
#include <openssl/pkcs12.h>
#include <openssl/provider.h>
#include <openssl/sha.h>

#include <cstdint>

namespace ballast::tls {
namespace {

constexpr std::string_view kJksMagic = "\xFE\xED\xFE\xED";
constexpr std::size_t kSha1Bytes = SHA_DIGEST_LENGTH;

std::unexpected<Error> bad_store(std::string why) {
    return fail(ErrorKind::invalid, std::move(why));
}

const unsigned char* store_bytes(std::string_view text) {
    return reinterpret_cast<const unsigned char*>(text.data());
}

template <class Handle, class Decode>
Handle from_der(std::string_view der, Decode decode) {
    const auto* at = store_bytes(der);
    return Handle(decode(nullptr, &at, static_cast<long>(der.size())));
}

std::string sha1_of(std::string_view text) {
    std::string digest(kSha1Bytes, '\0');
    SHA1(store_bytes(text), text.size(), reinterpret_cast<unsigned char*>(digest.data()));
    return digest;
}

// JKS hashes a password as UTF-16 in big-endian order, without a terminator.
std::string jks_password(const std::string& password) {
    unsigned char* wide = nullptr;
    int size = 0;
    if (OPENSSL_utf82uni(password.data(), static_cast<int>(password.size()), &wide, &size) ==
        nullptr) {
        return {};
    }
    std::string text(reinterpret_cast<const char*>(wide), static_cast<std::size_t>(size) - 2);
    OPENSSL_clear_free(wide, static_cast<std::size_t>(size));
    return text;
}

// Once the input has run out, every further field is empty.
class JksFields {
  public:
    explicit JksFields(std::string_view rest) : rest_(rest) {}

    std::string_view take(std::size_t size) {
        is_truncated_ = is_truncated_ || size > rest_.size();
        const auto field = is_truncated_ ? std::string_view() : rest_.substr(0, size);
        rest_.remove_prefix(field.size());
        return field;
    }
    std::uint32_t number(std::size_t width) {
        std::uint32_t value = 0;
        for (const char byte : take(width)) {
            value = (value << 8U) | static_cast<unsigned char>(byte);
        }
        return value;
    }
    std::string_view sized(std::size_t width) { return take(number(width)); }
    bool is_truncated() const { return is_truncated_; }

  private:
    std::string_view rest_;
    bool is_truncated_ = false;
};

// The key is XORed with a chain of SHA-1 digests, and stands between its salt and its checksum.
Result<Key> recover_jks_key(std::string_view der, const std::string& password) {
    using Encrypted = std::unique_ptr<X509_SIG, Release<&X509_SIG_free>>;
    const auto info = from_der<Encrypted>(der, d2i_X509_SIG);
    const ASN1_OCTET_STRING* octets = nullptr;
    if (info) {
        X509_SIG_get0(info.get(), nullptr, &octets);
    }
    if (octets == nullptr || static_cast<std::size_t>(octets->length) <= 2 * kSha1Bytes) {
        return bad_store("has a damaged private key");
    }
    const std::string_view data(reinterpret_cast<const char*>(octets->data),
                                static_cast<std::size_t>(octets->length));
    std::string plain(data.substr(kSha1Bytes, data.size() - 2 * kSha1Bytes));
    std::string stream(data.substr(0, kSha1Bytes));
    for (std::size_t i = 0; i < plain.size(); ++i) {
        if (i % kSha1Bytes == 0) {
            stream = sha1_of(stream.insert(0, password));
        }
        plain[i] = static_cast<char>(plain[i] ^ stream[i % kSha1Bytes]);
    }
    auto key = data.ends_with(sha1_of(password + plain)) ? from_der<Key>(plain, d2i_AutoPrivateKey)
                                                         : Key();
    OPENSSL_cleanse(plain.data(), plain.size());
    return key ? Result<Key>(std::move(key))
               : bad_store("has a private key that the password does not open");
}

Result<JavaStore> read_jks(std::string_view content, const StorePasswords& passwords) {
    constexpr std::uint32_t kKeyEntry = 1;
    constexpr std::size_t kDateBytes = 8;
    const auto body = content.substr(0, content.size() - std::min(content.size(), kSha1Bytes));
    if (passwords.store && !content.ends_with(sha1_of(jks_password(*passwords.store) +
                                                      "Mighty Aphrodite" + std::string(body)))) {
        return bad_store("is damaged, or the password is wrong");
    }
    JksFields fields(body);
    fields.take(kJksMagic.size());
    const bool names_types = fields.number(4) == 2;
    JavaStore store;
    for (auto entries = fields.number(4); entries > 0 && !fields.is_truncated(); --entries) {
        const bool has_key = fields.number(4) == kKeyEntry;
        fields.sized(2);  // the alias
        fields.take(kDateBytes);
        if (has_key && store.key) {
            return bad_store("has more than one private key: keep only the broker's");
        }
        if (has_key) {
            const auto password = passwords.key.value_or(passwords.store.value_or(""));
            TRY(store.key, recover_jks_key(fields.sized(4), jks_password(password)));
        }
        for (auto left = has_key ? fields.number(4) : 1; left > 0; --left) {
            if (names_types) {
                fields.sized(2);
            }
            auto certificate = from_der<Certificate>(fields.sized(4), d2i_X509);
            if (!certificate) {
                return bad_store("has a damaged certificate");
            }
            (has_key ? store.chain : store.trusted).push_back(std::move(certificate));
        }
    }
    return fields.is_truncated() ? bad_store("is truncated") : Result<JavaStore>(std::move(store));
}

Result<JavaStore> read_pkcs12(std::string_view content, const std::string& password) {
    using Container = std::unique_ptr<PKCS12, Release<&PKCS12_free>>;
    const auto container = from_der<Container>(content, d2i_PKCS12);
    if (!container) {
        return bad_store("is neither a JKS nor a PKCS#12 store");
    }
    // Java 8 and older versions of OpenSSL encrypt certificates with RC2.
    [[maybe_unused]] static const auto* const kLegacy =
        OSSL_PROVIDER_try_load(nullptr, "legacy", 1);
    EVP_PKEY* key = nullptr;
    X509* own = nullptr;
    STACK_OF(X509)* others = nullptr;
    if (PKCS12_parse(container.get(), password.c_str(), &key, &own, &others) != 1) {
        return bad_store("is damaged, or the password is wrong");
    }
    JavaStore store{.key = Key(key), .chain = {}, .trusted = {}};
    if (own != nullptr) {
        store.chain.emplace_back(own);
    }
    while (sk_X509_num(others) > 0) {
        store.trusted.emplace_back(sk_X509_shift(others));
    }
    sk_X509_free(others);
    // The format does not order the chain, so each issuer is looked up.
    for (std::size_t i = 0; !store.chain.empty() && i < store.trusted.size();) {
        const auto at = store.trusted.begin() + static_cast<std::ptrdiff_t>(i++);
        if (X509_NAME_cmp(X509_get_issuer_name(store.chain.back().get()),
                          X509_get_subject_name(at->get())) == 0) {
            store.chain.push_back(std::move(*at));
            store.trusted.erase(at);
            i = 0;
        }
    }
    return store;
}

}  // namespace

Result<JavaStore> read_java_store(std::string_view content, const StorePasswords& passwords) {
    return content.starts_with(kJksMagic) ? read_jks(content, passwords)
                                          : read_pkcs12(content, passwords.store.value_or(""));
}

}  // namespace ballast::tls
