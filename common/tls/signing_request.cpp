#include "common/tls/signing_request.hpp"

#include <fmt/format.h>
#include <openssl/ec.h>
#include <openssl/err.h>
#include <openssl/pem.h>
#include <openssl/rsa.h>
#include <openssl/x509v3.h>

#include <algorithm>
#include <array>
#include <span>

#include "common/net/address.hpp"
#include "common/tls/handles.hpp"

namespace ballast::tls {
namespace {

using Request = std::unique_ptr<X509_REQ, Release<&X509_REQ_free>>;

constexpr std::array kRsaBits{2048, 3072, 4096, 8192};
constexpr std::array kCurveBits{256, 384, 521};
constexpr std::size_t kLongestName = 64;  // ub-common-name of RFC 5280

struct FreeExtensions {
    void operator()(STACK_OF(X509_EXTENSION) * stack) const {
        sk_X509_EXTENSION_pop_free(stack, X509_EXTENSION_free);
    }
};

// A name that is too long stands among the alternative ones alone.
bool fill(X509_REQ* request, EVP_PKEY* key, const std::string& name, const std::string& names) {
    const std::unique_ptr<STACK_OF(X509_EXTENSION), FreeExtensions> extensions(
        sk_X509_EXTENSION_new_null());
    auto* extension = X509V3_EXT_conf_nid(nullptr, nullptr, NID_subject_alt_name, names.c_str());
    return extension != nullptr && sk_X509_EXTENSION_push(extensions.get(), extension) > 0 &&
           (name.size() > kLongestName ||
            X509_NAME_add_entry_by_txt(X509_REQ_get_subject_name(request), "CN", MBSTRING_UTF8,
                                       reinterpret_cast<const unsigned char*>(name.data()),
                                       static_cast<int>(name.size()), -1, 0) == 1) &&
           X509_REQ_set_pubkey(request, key) == 1 &&
           X509_REQ_add_extensions(request, extensions.get()) == 1 &&
           X509_REQ_sign(request, key, EVP_sha256()) > 0;
}

Result<Key> generate_key(KeyKind kind, int least_bits) {
    const auto sizes = kind == KeyKind::ec ? std::span<const int>(kCurveBits) : kRsaBits;
    const auto bits = std::ranges::lower_bound(sizes, least_bits);
    if (bits == sizes.end()) {
        return fail(ErrorKind::invalid,
                    fmt::format("cannot generate a key of {} bits: the limit is {}", least_bits,
                                sizes.back()));
    }
    return Key(kind == KeyKind::ec ? EVP_EC_gen(fmt::format("P-{}", *bits).c_str())
                                   : EVP_RSA_gen(*bits));
}

Result<std::string> request_text(const std::vector<std::string>& hosts, const Key& key) {
    TRY(const auto names, alternative_names(hosts));
    const Request request(X509_REQ_new());
    const Buffer text(BIO_new(BIO_s_mem()));
    if (hosts.empty() || !key || !request || !text ||
        !fill(request.get(), key.get(), certificate_name(hosts.front()), names) ||
        PEM_write_bio_X509_REQ(text.get(), request.get()) != 1) {
        ERR_clear_error();
        return fail(ErrorKind::internal, "cannot create a certificate signing request");
    }
    return text_in(text);
}

}  // namespace

// Inputs are checked, because the syntax has separators.
Result<std::string> alternative_names(const std::vector<std::string>& addresses) {
    std::string names;
    for (const auto& address : addresses) {
        TRY_VOID(check_address(address));
        names += fmt::format("{}{}:{}", names.empty() ? "" : ",", is_ip(address) ? "IP" : "DNS",
                             certificate_name(address));
    }
    return names;
}

Result<SigningRequest> make_signing_request(const std::vector<std::string>& hosts, KeyKind kind,
                                            int least_bits) {
    TRY(const Key key, generate_key(kind, least_bits));
    TRY(auto text, request_text(hosts, key));
    return SigningRequest{.text = std::move(text), .key = to_pem(key)};
}

Result<std::string> signing_request_for(const std::vector<std::string>& hosts,
                                        std::string_view key) {
    return request_text(hosts, parse_key(key));
}

}  // namespace ballast::tls
