#include "common/kafka_client/client_tls.hpp"

#include <fmt/format.h>
#include <openssl/err.h>
#include <openssl/pem.h>
#include <atomic>
#include <boost/asio/ssl/context.hpp>
#include "common/base/files.hpp"
#include "common/base/text.hpp"
#include "common/tls/authority.hpp"
#include "common/tls/java_stores.hpp"

namespace ballast::kafka {
namespace {

constexpr const char* kSecurityLevel = "ballast.ssl.security.level";

bool is_too_weak(std::string_view error) {
    return error.contains("too weak") || error.contains("too small");
}

// In a properties file, the line breaks of a PEM text turn into spaces or vanish.
std::string with_pem_lines(std::string_view text) {
    std::string out;
    constexpr std::string_view kDashes = "-----";
    const auto take = [&] {
        std::string part(text.substr(0, text.find(kDashes)));
        text.remove_prefix(std::min(text.size(), part.size() + kDashes.size()));
        return part;
    };
    while (text.contains("-----BEGIN")) {
        text.remove_prefix(text.find("-----BEGIN") + kDashes.size());
        out += "-----" + take() + "-----\n";
        auto part = take();
        std::erase_if(part, [](char c) { return static_cast<signed char>(c) <= ' '; });
        for (std::size_t at = 0; at < part.size(); at += 64) {
            out += part.substr(at, 64) + "\n";
        }
        out += "-----" + take() + "-----\n";
    }
    return out;
}

// Certificates and keys in PEM can come from different sources, and make one entry together.
Result<void> read_pem(const std::string& text, const tls::StorePasswords& passwords,
                      tls::KeyEntry& into) {
    const auto open = [&] {
        return tls::Buffer(BIO_new_mem_buf(text.data(), static_cast<int>(text.size())));
    };
    auto password = passwords.key.value_or("");
    const auto before = into.chain.size();
    const auto certificates = open();
    while (auto* const one =
               PEM_read_bio_X509_AUX(certificates.get(), nullptr, nullptr, password.data())) {
        into.chain.emplace_back(one);
    }
    if (!passwords.opens_keys || !text.contains("PRIVATE KEY")) {
        return into.chain.size() > before ? Result<void>()
                                          : fail(ErrorKind::invalid, "has no certificate or key");
    }
    tls::load_legacy_ciphers();
    into.key.reset(PEM_read_bio_PrivateKey(open().get(), nullptr, nullptr, password.data()));
    return into.key
               ? Result<void>()
               : fail(ErrorKind::invalid, "has a private key that ssl.key.password does not open");
}

Result<void> read_binary_store(const std::string& content, const tls::StorePasswords& passwords,
                               tls::StoreEntries& into) {
    TRY(auto store, tls::read_store_entries(content, passwords));
    if (!passwords.opens_keys && store.trusted.empty()) {
        return fail(ErrorKind::invalid, "has no certificate");
    }
    std::ranges::move(store.keys, std::back_inserter(into.keys));
    std::ranges::move(store.trusted, std::back_inserter(into.trusted));
    return {};
}

// Joins all of these sources that are set. A key that ends in ".location" names a file. `store` is
// ssl.keystore or ssl.truststore.
Result<tls::StoreEntries> read_stores(const ClientProperties& properties, const std::string& store,
                                      std::initializer_list<const char*> keys) {
    const tls::StorePasswords passwords{.store = properties.find({(store + ".password").c_str()}),
                                        .key = properties.find({"ssl.key.password"}),
                                        .opens_keys = store == "ssl.keystore"};
    tls::StoreEntries all;
    tls::KeyEntry pem;
    for (const auto* const key : keys) {
        const auto value = properties.text({key});
        if (value.empty() || value == "probe") {  // librdkafka's word for the host's CAs
            continue;
        }
        const bool is_file = std::string_view(key).ends_with(".location");
        const auto content = is_file ? read_file(properties.path({key})) : with_pem_lines(value);
        if (!content) {
            return properties.wrong(key, content.error().message);
        }
        // Java accepts any line breaks, which OpenSSL needs only for the headers of old keys.
        const auto read =
            !content->contains("-----BEGIN")
                ? read_binary_store(*content, passwords, all)
                : read_pem(content->contains("Proc-Type:") ? *content : with_pem_lines(*content),
                           passwords, pem);
        ERR_clear_error();
        if (const auto type = to_upper(properties.text({(store + ".type").c_str()}));
            !read && !type.empty() && type != "JKS" && type != "PKCS12" && type != "PEM") {
            return properties.wrong(
                store + ".type",
                "only JKS, PKCS12 and PEM are supported; convert the store with "
                "keytool -importkeystore");
        }
        if (!read) {
            const bool may_be_misread =
                passwords.opens_keys && properties.has_escaped_key_password();
            return properties.wrong(
                key, fmt::format("{} {}{}", is_file ? value : "the value", read.error().message,
                                 may_be_misread
                                     ? "; Java and Ballast read a backslash in the password as an "
                                       "escape, and librdkafka does not; write \\\\ for a backslash"
                                     : ""));
        }
    }
    if (!passwords.opens_keys) {
        std::ranges::move(pem.chain, std::back_inserter(all.trusted));
    } else if (pem.key || !pem.chain.empty()) {
        all.keys.push_back(std::move(pem));
    }
    return all;
}

// A context with the keys from which its connections choose.
struct ClientContext {
    boost::asio::ssl::context context{boost::asio::ssl::context::tls_client};
    std::vector<tls::KeyEntry> keys;
    bool presents_any_key = false;  // librdkafka does not look at the CAs that the server accepts.
    std::atomic<const tls::KeyEntry*> presented = nullptr;

    std::optional<WallTime> expires() const {
        const auto* const entry = keys.size() == 1 ? keys.data() : presented.load();
        if (entry == nullptr) {
            return std::nullopt;
        }
        const tls::Buffer pem(BIO_new(BIO_s_mem()));
        PEM_write_bio_X509(pem.get(), entry->chain.front().get());
        const auto time = tls::not_after(tls::text_in(pem));
        return time ? std::optional<WallTime>(*time) : std::nullopt;
    }
};

bool present_key(SSL* connection, const tls::KeyEntry& entry) {
    return entry.key && !entry.chain.empty() &&
           SSL_use_cert_and_key(connection, entry.chain.front().get(), entry.key.get(), nullptr,
                                1) == 1 &&
           std::ranges::all_of(std::span(entry.chain).subspan(1), [&](const auto& issuer) {
               return SSL_ctrl(connection, SSL_CTRL_CHAIN_CERT, 1, issuer.get()) == 1;
           });
}

bool has_accepted_issuer(const tls::KeyEntry& entry, const STACK_OF(X509_NAME) * accepted) {
    for (int i = 0; i < sk_X509_NAME_num(accepted); ++i) {
        const auto* const name = sk_X509_NAME_value(accepted, i);
        for (const auto& one : entry.chain) {
            if (X509_NAME_cmp(name, X509_get_issuer_name(one.get())) == 0 ||
                X509_NAME_cmp(name, X509_get_subject_name(one.get())) == 0) {
                return true;
            }
        }
    }
    return sk_X509_NAME_num(accepted) <= 0;
}

// As Java does, this presents a key from a CA that the server accepts, or none.
int choose_key(SSL* connection, void* context) {
    auto& client = *static_cast<ClientContext*>(context);
    for (const auto& entry : client.keys) {
        if (client.presents_any_key ||
            has_accepted_issuer(entry, SSL_get0_peer_CA_list(connection))) {
            client.presented = &entry;
            return present_key(connection, entry) ? 1 : 0;
        }
    }
    return 1;
}

Result<void> use_client_keys(const ClientProperties& properties, ClientContext& client) {
    const auto sources = {"ssl.keystore.location",
                          "ssl.keystore.certificate.chain",
                          "ssl.keystore.key",
                          "ssl.certificate.location",
                          "ssl.key.location",
                          "ssl.certificate.pem",
                          "ssl.key.pem"};
    TRY(auto store, read_stores(properties, "ssl.keystore", sources));
    auto* const native = client.context.native_handle();
    std::string problem = "a client certificate and its matching private key are both required";
    for (auto& entry : store.keys) {
        const std::unique_ptr<SSL, tls::Release<&SSL_free>> trial(SSL_new(native));
        if (trial && present_key(trial.get(), entry)) {
            const bool has_expired =
                X509_cmp_current_time(X509_get0_notAfter(entry.chain.front().get())) < 0;
            client.keys.insert(has_expired ? client.keys.end() : client.keys.begin(),
                               std::move(entry));
        } else if (const auto* const reason = ERR_reason_error_string(ERR_peek_last_error())) {
            problem = fmt::format("OpenSSL refuses the client certificate: {}{}", reason,
                                  is_too_weak(reason) ? tls_advice(reason) : "");
        }
        ERR_clear_error();
    }
    if (client.keys.empty() && !store.keys.empty()) {
        return properties.wrong(
            *std::ranges::find_if(sources,
                                  [&](const char* key) { return !properties.text({key}).empty(); }),
            problem);
    }
    client.presents_any_key = !properties.is_java_style() && client.keys.size() == 1;
    SSL_CTX_set_cert_cb(native, choose_key, &client);
    return {};
}

// Returns whether the properties name any CA.
Result<bool> use_truststore(const ClientProperties& properties, SSL_CTX* native) {
    const auto directory = properties.path({"ssl.ca.location"});
    if (std::error_code ignored; std::filesystem::is_directory(directory, ignored)) {
        SSL_CTX_load_verify_dir(native, directory.c_str());
        return true;
    }
    TRY(const auto store, read_stores(properties, "ssl.truststore",
                                      {"ssl.truststore.location", "ssl.truststore.certificates",
                                       "ssl.ca.location", "ssl.ca.pem"}));
    for (const auto& certificate : store.trusted) {
        X509_STORE_add_cert(SSL_CTX_get_cert_store(native), certificate.get());
    }
    return !store.trusted.empty();
}

Result<void> use_protocol_limits(const ClientProperties& properties, SSL_CTX* native) {
    const auto enabled = properties.text({"ssl.enabled.protocols"});
    const bool has_12 = enabled.empty() || enabled.contains("TLSv1.2");
    const bool has_13 = enabled.empty() || enabled.contains("TLSv1.3");
    if (!has_12 && !has_13) {
        return properties.wrong("ssl.enabled.protocols", "only TLSv1.2 and TLSv1.3 are supported");
    }
    SSL_CTX_set_min_proto_version(native, has_12 ? TLS1_2_VERSION : TLS1_3_VERSION);
    SSL_CTX_set_max_proto_version(native, has_13 ? TLS1_3_VERSION : TLS1_2_VERSION);
    if (const auto text = properties.find({kSecurityLevel})) {
        const auto level = parse_integer(*text).value_or(-1);
        if (level < 0 || level > 5) {
            return properties.wrong(kSecurityLevel, "must be a number from 0 to 5");
        }
        SSL_CTX_set_security_level(native, static_cast<int>(level));
    }
    return {};
}

// Each connection installs a callback that checks the host name. This replaces it.
int verify_chain_only(X509_STORE_CTX* store, void* /*unused*/) {
    X509_STORE_CTX_set_verify_cb(store, [](int is_valid, X509_STORE_CTX*) { return is_valid; });
    return X509_verify_cert(store) == 1 ? 1 : 0;
}

}  // namespace

Result<ClientTls> make_client_tls(const ClientProperties& properties, TlsPeer peer) {
    const auto own = peer == TlsPeer::broker ? properties : properties.for_token_endpoint();
    const auto client = std::make_shared<ClientContext>();
    auto* const native = client->context.native_handle();
    TRY_VOID(use_protocol_limits(own, native));
    X509_VERIFY_PARAM_set_flags(SSL_CTX_get0_param(native), X509_V_FLAG_PARTIAL_CHAIN);
    SSL_CTX_set_verify(native, SSL_VERIFY_PEER, nullptr);
    TRY(const bool has_truststore, use_truststore(own, native));
    if (!has_truststore) {
        SSL_CTX_set_default_verify_paths(native);
    }
    if (!has_truststore && peer == TlsPeer::token_issuer) {
        TRY_VOID(use_truststore(properties, native));
    }
    if (const auto check =
            to_lower(own.find({"ssl.endpoint.identification.algorithm"}).value_or("https"));
        check.empty() || check == "none") {
        SSL_CTX_set_cert_verify_callback(native, verify_chain_only, nullptr);
    }
    if (own.text({"enable.ssl.certificate.verification"}) == "false") {
        SSL_CTX_set_verify(native, SSL_VERIFY_NONE, nullptr);
    }
    TRY_VOID(use_client_keys(own, *client));
    return ClientTls{.context = {client, &client->context},
                     .expires = [client] { return client->expires(); }};
}

std::string_view tls_advice(std::string_view error) {
    if (is_too_weak(error)) {
        return "; replace the certificate, or accept SHA-1 and short keys with "
               "ballast.ssl.security.level=0 in the client properties";
    }
    if (error.contains("mismatch")) {
        return "; the broker's certificate must name this host, unless "
               "ssl.endpoint.identification.algorithm is empty";
    }
    if (error.contains("issuer") || error.contains("self-signed")) {
        return "; add the CA of the broker's certificate to the truststore";
    }
    return error.contains("verify failed")
               ? ""
               : "; check whether the listener uses TLS, and whether it requires a client "
                 "certificate from a CA that it trusts";
}

}  // namespace ballast::kafka
