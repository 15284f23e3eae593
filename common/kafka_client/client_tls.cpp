#include "common/kafka_client/client_tls.hpp"

#include <fmt/format.h>
#include <openssl/err.h>
#include <openssl/pem.h>
#include <boost/asio/ssl/context.hpp>
#include "common/base/files.hpp"
#include "common/base/text.hpp"
#include "common/tls/authority.hpp"
#include "common/tls/java_stores.hpp"

namespace ballast::kafka {
namespace {

// In a properties file, the line breaks of a PEM text turn into spaces or vanish.
std::string with_pem_lines(std::string_view text) {
    std::string out;
    for (bool is_label = false; text.contains("-----"); is_label = !is_label) {
        std::string part(text.substr(0, text.find("-----")));
        text.remove_prefix(part.size() + 5);
        if (is_label) {
            out += "-----" + part + "-----\n";
            continue;
        }
        std::erase_if(part, [](char c) { return c <= ' '; });
        for (std::size_t at = 0; at < part.size(); at += 64) {
            out += part.substr(at, 64) + "\n";
        }
    }
    return out;
}

Result<tls::JavaStore> read_pem(const std::string& text, std::string password) {
    const auto open = [&] {
        return tls::Buffer(BIO_new_mem_buf(text.data(), static_cast<int>(text.size())));
    };
    tls::JavaStore store;
    const auto certificates = open();
    while (auto* const one =
               PEM_read_bio_X509(certificates.get(), nullptr, nullptr, password.data())) {
        store.chain.emplace_back(one);
    }
    store.key.reset(PEM_read_bio_PrivateKey(open().get(), nullptr, nullptr, password.data()));
    if (!store.key && text.contains("PRIVATE KEY")) {
        return fail(ErrorKind::invalid, "has a private key that ssl.key.password does not open");
    }
    return store;
}

// Joins all of these sources that are set. A key that ends in ".location" names a file.
Result<tls::JavaStore> read_stores(const ClientProperties& properties,
                                   std::initializer_list<const char*> keys,
                                   const char* password_key) {
    tls::JavaStore all;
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
        auto store =
            content->contains("-----BEGIN")
                ? read_pem(*content, properties.text({"ssl.key.password"}))
                : tls::read_java_store(*content, {.store = properties.find({password_key}),
                                                  .key = properties.find({"ssl.key.password"})});
        ERR_clear_error();
        if (!store || (!store->key && store->chain.empty() && store->trusted.empty())) {
            return properties.wrong(
                key, fmt::format("{} {}", is_file ? value : "the value",
                                 store ? "has no certificate or key" : store.error().message));
        }
        if (store->key) {
            all.key = std::move(store->key);
        }
        std::ranges::move(store->chain, std::back_inserter(all.chain));
        std::ranges::move(store->trusted, std::back_inserter(all.trusted));
    }
    return all;
}

Result<void> use_client_certificate(const ClientProperties& properties, ClientTls& out) {
    TRY(const auto own, read_stores(properties,
                                    {"ssl.keystore.location", "ssl.keystore.certificate.chain",
                                     "ssl.keystore.key", "ssl.certificate.location",
                                     "ssl.key.location", "ssl.certificate.pem", "ssl.key.pem"},
                                    "ssl.keystore.password"));
    if (!own.key && own.chain.empty()) {
        return {};
    }
    auto* const native = out.context->native_handle();
    if (!own.key || own.chain.empty() ||
        SSL_CTX_use_cert_and_key(native, own.chain.front().get(), own.key.get(), nullptr, 1) != 1) {
        return properties.wrong(
            properties.find({"ssl.keystore.location"}) ? "ssl.keystore.location"
                                                       : "ssl.key.location",
            "a client certificate and its matching private key are both required");
    }
    for (const auto& issuer : std::span(own.chain).subspan(1)) {
        SSL_CTX_ctrl(native, SSL_CTRL_CHAIN_CERT, 1, issuer.get());
    }
    const tls::Buffer pem(BIO_new(BIO_s_mem()));
    PEM_write_bio_X509(pem.get(), own.chain.front().get());
    TRY(out.expires, tls::not_after(tls::text_in(pem)));
    return {};
}

// Each connection installs a callback that checks the host name. This replaces it.
int verify_chain_only(X509_STORE_CTX* store, void* /*unused*/) {
    X509_STORE_CTX_set_verify_cb(store, [](int is_valid, X509_STORE_CTX*) { return is_valid; });
    return X509_verify_cert(store) == 1 ? 1 : 0;
}

}  // namespace

Result<ClientTls> make_client_tls(const ClientProperties& properties, TlsPeer peer) {
    ClientTls out{.context = std::make_shared<boost::asio::ssl::context>(
                      boost::asio::ssl::context::tls_client)};
    auto* const native = out.context->native_handle();
    SSL_CTX_set_min_proto_version(native, TLS1_2_VERSION);
    X509_VERIFY_PARAM_set_flags(SSL_CTX_get0_param(native), X509_V_FLAG_PARTIAL_CHAIN);
    SSL_CTX_set_verify(native, SSL_VERIFY_PEER, nullptr);
    const auto directory = properties.path({"ssl.ca.location"});
    if (std::error_code ignored; std::filesystem::is_directory(directory, ignored)) {
        SSL_CTX_load_verify_dir(native, directory.c_str());
    } else {
        TRY(auto trust, read_stores(properties,
                                    {"ssl.truststore.location", "ssl.truststore.certificates",
                                     "ssl.ca.location", "ssl.ca.pem"},
                                    "ssl.truststore.password"));
        std::ranges::move(trust.chain, std::back_inserter(trust.trusted));
        for (const auto& certificate : trust.trusted) {
            X509_STORE_add_cert(SSL_CTX_get_cert_store(native), certificate.get());
        }
        if (trust.trusted.empty() || peer == TlsPeer::token_issuer) {
            SSL_CTX_set_default_verify_paths(native);
        }
    }
    if (peer == TlsPeer::token_issuer) {
        return out;
    }
    if (const auto check =
            to_lower(properties.find({"ssl.endpoint.identification.algorithm"}).value_or("https"));
        check.empty() || check == "none") {
        SSL_CTX_set_cert_verify_callback(native, verify_chain_only, nullptr);
    }
    if (properties.text({"enable.ssl.certificate.verification"}) == "false") {
        SSL_CTX_set_verify(native, SSL_VERIFY_NONE, nullptr);
    }
    TRY_VOID(use_client_certificate(properties, out));
    return out;
}

}  // namespace ballast::kafka
