#include "common/tls/server_pair.hpp"

#include <fmt/format.h>
#include <openssl/crypto.h>
#include <openssl/err.h>
#include <openssl/pem.h>
#include <openssl/x509v3.h>

#include <algorithm>
#include <iterator>
#include <vector>

#include "common/base/files.hpp"
#include "common/base/marked_text.hpp"
#include "common/cluster/file_name.hpp"
#include "common/tls/handles.hpp"
#include "common/tls/java_stores.hpp"

namespace ballast::tls {
namespace {

using Names = std::unique_ptr<GENERAL_NAMES, Release<&GENERAL_NAMES_free>>;
using Certificates = std::vector<Certificate>;

constexpr std::size_t kLargest = std::size_t{1} << 20U;
constexpr int kLeastRsaBits = 2048;

std::unexpected<Error> unusable(const std::filesystem::path& file, std::string_view why) {
    ERR_clear_error();
    return fail(ErrorKind::refused, fmt::format("{} {}", file.string(), why));
}

// The first of these files that exists, without its line end.
std::optional<std::string> read_store_password(std::initializer_list<std::filesystem::path> files) {
    for (const auto& file : files) {
        if (const auto text = read_file(file, kLargest)) {
            const auto line = without_mark(*text);
            return line.substr(0, line.find_first_of("\r\n"));
        }
    }
    return std::nullopt;
}

Result<JavaStore> read_store_file(const std::filesystem::path& file) {
    TRY(const auto content, read_file(file, kLargest));
    const auto folder = file.parent_path();
    const std::string own =
        file.stem().string().ends_with("truststore") ? "truststore.password" : "keystore.password";
    const StorePasswords passwords{
        .store = read_store_password({folder / own, folder / "password"}),
        .key = read_store_password({folder / "key.password"})};
    auto store = read_java_store(content, passwords);
    if (!store) {
        return unusable(file, fmt::format("{}; the password is read from the file {} beside it",
                                          store.error().message, own));
    }
    return store;
}

// The store of this kind in the folder; empty if there is none.
std::filesystem::path find_store(const std::filesystem::path& folder, std::string_view kind) {
    for (const auto* const prefix : {"", "kafka."}) {
        for (const auto* const extension : {"p12", "jks", "pfx"}) {
            auto file = folder / fmt::format("{}{}.{}", prefix, kind, extension);
            if (std::error_code absent; std::filesystem::exists(file, absent)) {
                return file;
            }
        }
    }
    return {};
}

// Of a keystore, `only_chain` leaves out the certificates that do not belong to its key.
Result<Certificates> read_certificates(const std::filesystem::path& file, bool only_chain) {
    if (is_java_store(file)) {
        TRY(auto store, read_store_file(file));
        if (!only_chain) {
            std::ranges::move(store.trusted, std::back_inserter(store.chain));
        }
        return store.chain.empty()
                   ? Result<Certificates>(
                         unusable(file, only_chain ? "contains no private key with a certificate"
                                                   : "contains no certificate"))
                   : std::move(store.chain);
    }
    TRY(const auto content, read_file(file, kLargest));
    // Clients and `ballast certificates` read this file as it is, so UTF-16 is not converted.
    // OpenSSL skips a UTF-8 byte order mark.
    auto found = parse_chain(content);
    return found.empty() ? Result<Certificates>(unusable(file, "contains no PEM certificate"))
                         : std::move(found);
}

// Errors tell a key with a pass phrase from one that is none.
Result<Key> read_key(const std::filesystem::path& file) {
    if (is_java_store(file)) {
        TRY(auto store, read_store_file(file));
        return std::move(store.key);
    }
    TRY(auto content, read_file(file, kLargest));
    auto text = without_mark(content);
    auto key = parse_key(text);
    const bool is_encrypted = text.contains("ENCRYPTED");
    OPENSSL_cleanse(text.data(), text.size());
    OPENSSL_cleanse(content.data(), content.size());
    if (!key) {
        return unusable(
            file,
            is_encrypted
                ? "is protected by a passphrase, which is not supported: save the key without one"
                : "contains no PEM private key");
    }
    return key;
}

std::string to_pem(const Certificates& certificates) {
    const Buffer buffer(BIO_new(BIO_s_mem()));
    for (const auto& certificate : certificates) {
        PEM_write_bio_X509(buffer.get(), certificate.get());
    }
    return text_in(buffer);
}

// Empty: a client that trusts these authorities believes the server.
std::string doubt(const Certificates& shown, const Certificates& trusted, WallTime now) {
    const int error = verify_chain(shown, trusted, now, X509_PURPOSE_SSL_SERVER);
    if (error == X509_V_OK) {
        return {};
    }
    return error == X509_V_ERR_UNABLE_TO_GET_ISSUER_CERT_LOCALLY
               ? "is not signed by a CA in ca.crt, or lacks the intermediate certificates"
               : fmt::format("would be rejected by clients: {}",
                             X509_verify_cert_error_string(error));
}

bool names_a_host(X509* certificate) {
    const Names names(static_cast<GENERAL_NAMES*>(
        X509_get_ext_d2i(certificate, NID_subject_alt_name, nullptr, nullptr)));
    return names != nullptr && sk_GENERAL_NAME_num(names.get()) > 0;
}

}  // namespace

std::string text_in(const Buffer& buffer) {
    char* text = nullptr;
    const auto size = BIO_get_mem_data(buffer.get(), &text);
    return {text, static_cast<std::size_t>(size)};
}

// In memory that OpenSSL wipes when it lets go of it.
std::string to_pem(const Key& key) {
    const Buffer buffer(BIO_new(BIO_s_secmem()));
    PEM_write_bio_PKCS8PrivateKey(buffer.get(), key.get(), nullptr, nullptr, 0, nullptr, nullptr);
    return text_in(buffer);
}

bool is_java_store(const std::filesystem::path& file) {
    const auto extension = file.extension();
    return extension == ".p12" || extension == ".jks" || extension == ".pfx";
}

Files files_in(const std::filesystem::path& folder) {
    std::error_code error;
    const auto size = std::filesystem::file_size(folder / file_name::kCaCertificate, error);
    const bool lacks_ca = error ? error == std::errc::no_such_file_or_directory : size == 0;
    const auto keystore = find_store(folder, "keystore");
    if (!keystore.empty() && !std::filesystem::exists(folder / file_name::kTlsCertificate, error)) {
        const auto truststore = find_store(folder, "truststore");
        return {.ca = !truststore.empty() ? truststore
                      : lacks_ca          ? keystore
                                          : folder / file_name::kCaCertificate,
                .certificate = keystore,
                .key = keystore};
    }
    return {.ca = folder / (lacks_ca ? file_name::kTlsCertificate : file_name::kCaCertificate),
            .certificate = folder / file_name::kTlsCertificate,
            .key = folder / file_name::kTlsKey};
}

Result<ServerPair> read_server_pair(const Files& files, WallTime now) {
    TRY(const auto trusted, read_certificates(files.ca, false));
    TRY(const auto shown, read_certificates(files.certificate, true));
    TRY(const auto key, read_key(files.key));
    if (X509_check_private_key(shown.front().get(), key.get()) != 1) {
        return unusable(files.key,
                        "does not match the first certificate in " + files.certificate.string());
    }
    if (EVP_PKEY_is_a(key.get(), "RSA") == 1 && EVP_PKEY_get_bits(key.get()) < kLeastRsaBits) {
        return unusable(files.key, "has fewer than 2048 bits, so Java rejects it");
    }
    if (EVP_PKEY_is_a(key.get(), "ED25519") == 1 || EVP_PKEY_is_a(key.get(), "ED448") == 1) {
        return unusable(files.key,
                        "has a key type that Kafka cannot read from PEM: use an RSA or EC key");
    }
    if (!names_a_host(shown.front().get())) {
        return unusable(
            files.certificate,
            "has no host name (subjectAltName), so hostname verification would fail in clients");
    }
    if (const auto why = doubt(shown, trusted, now); !why.empty()) {
        return unusable(files.certificate, why);
    }
    return ServerPair{.pair = to_pem(key) + to_pem(shown), .authority = to_pem(trusted)};
}

}  // namespace ballast::tls
