#include "common/tls/java_stores.hpp"

#include <openssl/crypto.h>
#include <openssl/err.h>
#include <openssl/pkcs12.h>
#include <openssl/provider.h>
#include <openssl/sha.h>

#include <algorithm>
#include <cstdint>
#include <set>

#include "common/base/bytes.hpp"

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
        return static_cast<std::uint32_t>(from_big_endian(take(width)));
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

Result<StoreEntries> read_jks(std::string_view content, const StorePasswords& passwords) {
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
    StoreEntries store;
    for (auto entries = fields.number(4); entries > 0 && !fields.is_truncated(); --entries) {
        const bool has_key = fields.number(4) == kKeyEntry;
        fields.sized(2);  // the alias
        fields.take(kDateBytes);
        const auto encrypted = has_key ? fields.sized(4) : std::string_view();
        const bool takes_key = has_key && passwords.opens_keys;
        if (takes_key) {
            const auto password = passwords.key.value_or(passwords.store.value_or(""));
            TRY(store.keys.emplace_back().key, recover_jks_key(encrypted, jks_password(password)));
        }
        for (auto left = has_key ? fields.number(4) : 1; left > 0; --left) {
            if (names_types) {
                fields.sized(2);
            }
            auto certificate = from_der<Certificate>(fields.sized(4), d2i_X509);
            if (!certificate) {
                return bad_store("has a damaged certificate");
            }
            (takes_key ? store.keys.back().chain : store.trusted).push_back(std::move(certificate));
        }
    }
    return fields.is_truncated() ? bad_store("is truncated")
                                 : Result<StoreEntries>(std::move(store));
}

void free_safes(STACK_OF(PKCS7) * safes) {
    sk_PKCS7_pop_free(safes, PKCS7_free);
}

void free_bags(STACK_OF(PKCS12_SAFEBAG) * bags) {
    sk_PKCS12_SAFEBAG_pop_free(bags, PKCS12_SAFEBAG_free);
}

// PKCS12_parse() returns only one key, has only one password, and needs a MAC.
class Pkcs12Reader {
  public:
    explicit Pkcs12Reader(const StorePasswords& passwords)
        : passwords_(passwords), password_(passwords.store ? passwords.store->c_str() : "") {}

    Result<StoreEntries> read(std::string_view content) {
        using Container = std::unique_ptr<PKCS12, Release<&PKCS12_free>>;
        const auto container = from_der<Container>(content, d2i_PKCS12);
        if (!container) {
            return bad_store("is neither a JKS nor a PKCS#12 store");
        }
        load_legacy_ciphers();
        const std::unique_ptr<STACK_OF(PKCS7), Release<&free_safes>> safes(
            PKCS12_unpack_authsafes(container.get()));
        if (!safes || (!has_valid_mac(container.get()) && passwords_.store)) {
            return bad_store("is damaged, or the password is wrong");
        }
        for (int i = 0; i < sk_PKCS7_num(safes.get()); ++i) {
            TRY_VOID(read_safe(sk_PKCS7_value(safes.get(), i)));
        }
        std::set<const X509*> used;
        for (auto& entry : store_.keys) {
            used.merge(build_chain(entry));
        }
        std::erase_if(store_.trusted,
                      [&](const Certificate& one) { return used.contains(one.get()); });
        return std::move(store_);
    }

  private:
    const StorePasswords& passwords_;
    const char* password_;
    StoreEntries store_;

    bool has_valid_mac(PKCS12* container) {
        if (PKCS12_mac_present(container) == 0) {
            return true;
        }
        // An empty password has two encodings.
        if (*password_ == '\0' && PKCS12_verify_mac(container, nullptr, 0) == 1) {
            password_ = nullptr;
            return true;
        }
        return PKCS12_verify_mac(container, password_, -1) == 1;
    }

    Result<void> read_safe(PKCS7* safe) {
        ERR_clear_error();
        const std::unique_ptr<STACK_OF(PKCS12_SAFEBAG), Release<&free_bags>> bags(
            OBJ_obj2nid(safe->type) == NID_pkcs7_encrypted
                ? PKCS12_unpack_p7encdata(safe, password_, -1)
                : PKCS12_unpack_p7data(safe));
        if (!bags) {
            return bad_store(ERR_GET_REASON(ERR_peek_error()) == ERR_R_UNSUPPORTED
                                 ? "uses a cipher that needs OpenSSL's legacy provider; install "
                                   "that, or convert the store with a current keytool"
                                 : "is damaged, or the password is wrong");
        }
        for (int i = 0; i < sk_PKCS12_SAFEBAG_num(bags.get()); ++i) {
            const auto* const bag = sk_PKCS12_SAFEBAG_value(bags.get(), i);
            const int type = PKCS12_SAFEBAG_get_nid(bag);
            if (passwords_.opens_keys && (type == NID_keyBag || type == NID_pkcs8ShroudedKeyBag)) {
                TRY(store_.keys.emplace_back().key, read_key(bag));
            } else if (Certificate certificate{PKCS12_SAFEBAG_get1_cert(bag)}) {
                store_.trusted.push_back(std::move(certificate));
            }
        }
        return {};
    }

    Result<Key> read_key(const PKCS12_SAFEBAG* bag) const {
        const auto* const plain = PKCS12_SAFEBAG_get0_p8inf(bag);
        for (const auto* const password :
             {password_, passwords_.key ? passwords_.key->c_str() : ""}) {
            const std::unique_ptr<PKCS8_PRIV_KEY_INFO, Release<&PKCS8_PRIV_KEY_INFO_free>> opened(
                plain != nullptr ? nullptr : PKCS12_decrypt_skey(bag, password, -1));
            const auto* const info = opened ? opened.get() : plain;
            if (Key key{info == nullptr ? nullptr : EVP_PKCS82PKEY(info)}) {
                return key;
            }
        }
        return bad_store("has a private key that the password does not open");
    }

    // The format does not order the chain, so each issuer is looked up. Returns those it took.
    std::set<const X509*> build_chain(KeyEntry& entry) const {
        std::set<const X509*> used;
        const auto is_next = [&](const Certificate& one) {
            if (entry.chain.empty()) {
                return X509_check_private_key(one.get(), entry.key.get()) == 1;
            }
            return X509_NAME_cmp(X509_get_issuer_name(entry.chain.back().get()),
                                 X509_get_subject_name(one.get())) == 0 &&
                   std::ranges::none_of(
                       used, [&](const X509* other) { return X509_cmp(one.get(), other) == 0; });
        };
        for (;;) {
            const auto next = std::ranges::find_if(store_.trusted, is_next);
            if (next == store_.trusted.end()) {
                return used;
            }
            used.insert(next->get());
            X509_up_ref(next->get());
            entry.chain.emplace_back(next->get());
        }
    }
};

}  // namespace

void load_legacy_ciphers() {
    [[maybe_unused]] static const auto* const kLegacy =
        OSSL_PROVIDER_try_load(nullptr, "legacy", 1);
}

Result<StoreEntries> read_store_entries(std::string_view content, const StorePasswords& passwords) {
    auto store = content.starts_with(kJksMagic) ? read_jks(content, passwords)
                                                : Pkcs12Reader(passwords).read(content);
    ERR_clear_error();
    return store;
}

Result<JavaStore> read_java_store(std::string_view content, const StorePasswords& passwords) {
    TRY(auto entries, read_store_entries(content, passwords));
    if (entries.keys.size() > 1 && content.starts_with(kJksMagic)) {
        return bad_store("has more than one private key: keep only the broker's");
    }
    JavaStore store{.key = {}, .chain = {}, .trusted = std::move(entries.trusted)};
    for (auto& entry : entries.keys) {
        std::ranges::move(entry.chain, std::back_inserter(store.key ? store.trusted : store.chain));
        if (!store.key) {
            store.key = std::move(entry.key);
        }
    }
    return store;
}

}  // namespace ballast::tls
