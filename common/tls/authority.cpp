#include "common/tls/authority.hpp"

#include <fmt/format.h>
#include <openssl/bio.h>
#include <openssl/crypto.h>
#include <openssl/ec.h>
#include <openssl/err.h>
#include <openssl/evp.h>
#include <openssl/pem.h>
#include <openssl/rand.h>
#include <openssl/x509v3.h>
#include <time.h>

#include <array>
#include <utility>

#include "common/base/files.hpp"
#include "common/tls/handles.hpp"
#include "common/tls/signing_request.hpp"

namespace ballast::tls {
namespace {

using Extension = std::unique_ptr<X509_EXTENSION, Release<&X509_EXTENSION_free>>;
using Number = std::unique_ptr<BIGNUM, Release<&BN_free>>;

constexpr std::size_t kNameLimit = 64;  // ub-common-name of RFC 5280

std::unexpected<Error> crypto_failed(const std::string& what) {
    std::array<char, 256> text{};
    ERR_error_string_n(ERR_get_error(), text.data(), text.size());
    ERR_clear_error();
    return fail(ErrorKind::internal, fmt::format("{}: {}", what, text.data()));
}

// 16 random bytes: RFC 5280 section 4.1.2.2 wants a positive number of at most 20.
bool set_random_serial(X509* certificate) {
    const Number number(BN_new());
    return number && BN_rand(number.get(), 127, BN_RAND_TOP_ONE, BN_RAND_BOTTOM_ANY) == 1 &&
           BN_to_ASN1_INTEGER(number.get(), X509_get_serialNumber(certificate)) != nullptr;
}

bool add_name(X509_NAME* subject, const char* field, std::string_view text) {
    return X509_NAME_add_entry_by_txt(subject, field, MBSTRING_UTF8,
                                      reinterpret_cast<const unsigned char*>(text.data()),
                                      static_cast<int>(text.size()), -1, 0) == 1;
}

bool add_extension(X509* certificate, X509* issuer, int nid, const std::string& value) {
    X509V3_CTX context;
    X509V3_set_ctx(&context, issuer, certificate, nullptr, nullptr, 0);
    const Extension extension(X509V3_EXT_conf_nid(nullptr, &context, nid, value.c_str()));
    return extension && X509_add_ext(certificate, extension.get(), -1) == 1;
}

// What CA and leaf have in common; unsigned.
Certificate new_certificate(EVP_PKEY* key, std::string_view name, std::string_view unit,
                            long seconds) {
    Certificate certificate(X509_new());
    if (!certificate || X509_set_version(certificate.get(), X509_VERSION_3) != 1 ||
        !set_random_serial(certificate.get()) ||
        X509_gmtime_adj(X509_getm_notBefore(certificate.get()), -kClockSlack.count()) == nullptr ||
        X509_gmtime_adj(X509_getm_notAfter(certificate.get()), seconds) == nullptr ||
        X509_set_pubkey(certificate.get(), key) != 1) {
        return nullptr;
    }
    auto* subject = X509_get_subject_name(certificate.get());
    if (!add_name(subject, "CN", name) || (!unit.empty() && !add_name(subject, "OU", unit))) {
        return nullptr;
    }
    return certificate;
}

Result<Credentials> to_pem(X509* certificate, const EVP_PKEY* key) {
    const Buffer certificate_text(BIO_new(BIO_s_mem()));
    const Buffer key_text(BIO_new(BIO_s_secmem()));
    if (!certificate_text || !key_text ||
        PEM_write_bio_X509(certificate_text.get(), certificate) != 1 ||
        (key != nullptr && PEM_write_bio_PKCS8PrivateKey(key_text.get(), key, nullptr, nullptr, 0,
                                                         nullptr, nullptr) != 1)) {
        return crypto_failed("cannot write a certificate as PEM");
    }
    Credentials credentials;
    credentials.certificate = text_in(certificate_text);
    if (key != nullptr) {
        credentials.key = text_in(key_text);
    }
    return credentials;
}

Result<void> check_name(std::string_view name) {
    if (name.empty() || name.size() > kNameLimit) {
        return fail(ErrorKind::invalid,
                    fmt::format("'{}' cannot be a certificate's name: it must have 1 to {} bytes",
                                name, kNameLimit));
    }
    return {};
}

int refuse_pass_phrase(char*, int, int, void*) {
    return -1;
}

// The signature proves that the sender has the private key.
Result<Key> key_of_request(std::string_view text) {
    constexpr int kLeastSecurityBits = 112;  // RSA 2048
    const Buffer buffer(BIO_new_mem_buf(text.data(), static_cast<int>(text.size())));
    const std::unique_ptr<X509_REQ, Release<&X509_REQ_free>> request(
        PEM_read_bio_X509_REQ(buffer.get(), nullptr, refuse_pass_phrase, nullptr));
    Key key(request ? X509_REQ_get_pubkey(request.get()) : nullptr);
    const bool is_valid = key && EVP_PKEY_get_security_bits(key.get()) >= kLeastSecurityBits &&
                          X509_REQ_verify(request.get(), key.get()) == 1;
    ERR_clear_error();
    if (!is_valid) {
        return fail(ErrorKind::invalid,
                    "the signing request must be PKCS#10 in PEM, signed by its own key, and that "
                    "key must be at least as strong as RSA 2048");
    }
    return key;
}

}  // namespace

Certificate parse_certificate(std::string_view text) {
    const Buffer buffer(BIO_new_mem_buf(text.data(), static_cast<int>(text.size())));
    Certificate certificate(PEM_read_bio_X509(buffer.get(), nullptr, refuse_pass_phrase, nullptr));
    ERR_clear_error();
    return certificate;
}

Key parse_key(std::string_view text) {
    const Buffer buffer(BIO_new_mem_buf(text.data(), static_cast<int>(text.size())));
    Key key(PEM_read_bio_PrivateKey(buffer.get(), nullptr, refuse_pass_phrase, nullptr));
    ERR_clear_error();
    return key;
}

Credentials::Credentials(Credentials&& other) noexcept {
    *this = std::move(other);
}

// A swap: a short string's move would leave a copy of its bytes behind.
Credentials& Credentials::operator=(Credentials&& other) noexcept {
    certificate.swap(other.certificate);
    key.swap(other.key);
    return *this;
}

Credentials::~Credentials() {
    OPENSSL_cleanse(key.data(), key.size());
}

Result<Validity> validity(std::string_view certificate_text) {
    const auto certificate = parse_certificate(certificate_text);
    tm from{};
    tm until{};
    if (!certificate || ASN1_TIME_to_tm(X509_get0_notBefore(certificate.get()), &from) != 1 ||
        ASN1_TIME_to_tm(X509_get0_notAfter(certificate.get()), &until) != 1) {
        return fail(ErrorKind::invalid, "the input is not a PEM certificate");
    }
    return Validity{.from = std::chrono::system_clock::from_time_t(::timegm(&from)),
                    .until = std::chrono::system_clock::from_time_t(::timegm(&until))};
}

Result<WallTime> not_after(std::string_view certificate) {
    TRY(const auto found, validity(certificate));
    return found.until;
}

std::string issuer_name(std::string_view certificate_text) {
    const auto certificate = parse_certificate(certificate_text);
    std::array<char, 256> name{};
    const int size = certificate == nullptr
                         ? 0
                         : X509_NAME_get_text_by_NID(X509_get_issuer_name(certificate.get()),
                                                     NID_commonName, name.data(), name.size());
    return {name.data(), static_cast<std::size_t>(std::max(size, 0))};
}

Result<WallTime> certificate_expiry(const std::filesystem::path& pem) {
    constexpr std::size_t kLimit = 1U << 20U;
    TRY(const auto text, read_file(pem, kLimit));
    auto end = not_after(text);
    return end ? end : std::unexpected(in_context(end.error(), pem.string()));
}

struct Authority::Impl {
    Certificate certificate;
    Key key;
};

Authority::Authority(std::unique_ptr<Impl> impl) : impl_(std::move(impl)) {}
Authority::Authority(Authority&&) noexcept = default;
Authority& Authority::operator=(Authority&&) noexcept = default;
Authority::~Authority() = default;

Result<Authority> Authority::create(const std::string& cluster) {
    const std::string name = "Ballast CA of " + cluster;
    TRY_VOID(check_name(name));
    const long ten_years = std::chrono::seconds(std::chrono::days(3650)).count();
    Key key(EVP_EC_gen("P-256"));
    Certificate certificate = key ? new_certificate(key.get(), name, "", ten_years) : nullptr;
    X509* ca = certificate.get();
    if (ca == nullptr || X509_set_issuer_name(ca, X509_get_subject_name(ca)) != 1 ||
        !add_extension(ca, ca, NID_basic_constraints, "critical,CA:TRUE,pathlen:0") ||
        !add_extension(ca, ca, NID_key_usage, "critical,keyCertSign,cRLSign") ||
        !add_extension(ca, ca, NID_subject_key_identifier, "hash") ||
        !add_extension(ca, ca, NID_authority_key_identifier, "keyid:always") ||
        X509_sign(ca, key.get(), EVP_sha256()) == 0) {
        return crypto_failed("cannot create the cluster's certificate authority (CA)");
    }
    return Authority(std::make_unique<Impl>(std::move(certificate), std::move(key)));
}

Result<Authority> Authority::load(std::string_view certificate_text, std::string_view key_text) {
    Certificate certificate = parse_certificate(certificate_text);
    Key key = parse_key(key_text);
    if (!certificate) {
        return fail(ErrorKind::invalid, "the CA certificate is not in PEM format");
    }
    if (!key) {
        return fail(ErrorKind::invalid,
                    "the CA key is not an unencrypted private key in PEM format");
    }
    if (X509_check_ca(certificate.get()) != 1) {
        return fail(ErrorKind::invalid,
                    "the certificate is not a CA certificate (it lacks CA:TRUE)");
    }
    if (X509_check_private_key(certificate.get(), key.get()) != 1) {
        ERR_clear_error();
        return fail(ErrorKind::invalid, "the CA key does not match the CA certificate");
    }
    return Authority(std::make_unique<Impl>(std::move(certificate), std::move(key)));
}

Result<Credentials> Authority::issue(const CertificateRequest& request) const {
    TRY_VOID(check_name(request.name));
    TRY(const auto names, alternative_names(request.addresses));
    X509* ca = impl_->certificate.get();
    Key key;
    if (request.signing_request.empty()) {
        key = request.key.empty() ? Key(EVP_EC_gen("P-256")) : parse_key(request.key);
    } else {
        TRY(key, key_of_request(request.signing_request));
    }
    const Certificate certificate =
        key ? new_certificate(key.get(), request.name, role_name(request.role),
                              request.valid_for.count())
            : nullptr;
    X509* leaf = certificate.get();
    const bool serves = request.role == Role::node || request.role == Role::coordinator;
    const char* usage = serves ? "serverAuth,clientAuth" : "clientAuth";
    const time_t earliest = request.begins_after.time_since_epoch().count() + 1;
    if (leaf == nullptr ||
        (ASN1_TIME_cmp_time_t(X509_get0_notBefore(leaf), earliest) < 0 &&
         ASN1_TIME_set(X509_getm_notBefore(leaf), earliest) == nullptr) ||
        X509_set_issuer_name(leaf, X509_get_subject_name(ca)) != 1 ||
        !add_extension(leaf, ca, NID_basic_constraints, "critical,CA:FALSE") ||
        !add_extension(leaf, ca, NID_key_usage, "critical,digitalSignature") ||
        !add_extension(leaf, ca, NID_ext_key_usage, usage) ||
        !add_extension(leaf, ca, NID_subject_key_identifier, "hash") ||
        !add_extension(leaf, ca, NID_authority_key_identifier, "keyid:always") ||
        (!names.empty() && !add_extension(leaf, ca, NID_subject_alt_name, names)) ||
        X509_sign(leaf, impl_->key.get(), EVP_sha256()) == 0) {
        return crypto_failed("cannot issue a certificate for " + request.name);
    }
    return to_pem(leaf, request.signing_request.empty() ? key.get() : nullptr);
}

Result<std::string> Authority::renew(std::string_view certificate,
                                     std::chrono::seconds valid_for) const {
    const auto leaf = parse_certificate(certificate);
    if (!leaf) {
        return fail(ErrorKind::invalid, "the input is not a PEM certificate");
    }
    if (!set_random_serial(leaf.get()) ||
        X509_gmtime_adj(X509_getm_notBefore(leaf.get()), -kClockSlack.count()) == nullptr ||
        X509_gmtime_adj(X509_getm_notAfter(leaf.get()), valid_for.count()) == nullptr ||
        X509_sign(leaf.get(), impl_->key.get(), EVP_sha256()) == 0) {
        return crypto_failed("cannot renew a certificate");
    }
    TRY(const auto renewed, to_pem(leaf.get(), nullptr));
    return renewed.certificate;
}

Result<Credentials> Authority::credentials() const {
    return to_pem(impl_->certificate.get(), impl_->key.get());
}

}  // namespace ballast::tls
