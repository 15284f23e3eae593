#include "common/tls/chain_expiry.hpp"

#include <fmt/format.h>
#include <openssl/err.h>
#include <openssl/pem.h>

#include <algorithm>
#include <ctime>
#include <vector>

#include "common/tls/handles.hpp"

namespace ballast::tls {
namespace {

WallTime to_wall_time(const ASN1_TIME* time) {
    tm parts{};
    ASN1_TIME_to_tm(time, &parts);
    // The year 9999 stands for "never", and is beyond the range of the clock.
    constexpr std::time_t kYear2200 = 7'258'118'400;
    return std::chrono::system_clock::from_time_t(
        std::clamp<std::time_t>(::timegm(&parts), 0, kYear2200));
}

ChainExpiry expiry_of(const Certificate& certificate, bool is_of_ca) {
    return {.from = to_wall_time(X509_get0_notBefore(certificate.get())),
            .until = to_wall_time(X509_get0_notAfter(certificate.get())),
            .is_of_ca = is_of_ca};
}

void free_borrowed_stack(STACK_OF(X509) * stack) {
    sk_X509_free(stack);
}

}  // namespace

int verify_chain(const std::vector<Certificate>& presented, const std::vector<Certificate>& trusted,
                 WallTime at, int purpose) {
    const std::unique_ptr<X509_STORE, Release<&X509_STORE_free>> store(X509_STORE_new());
    for (const auto& authority : trusted) {
        X509_STORE_add_cert(store.get(), authority.get());
    }
    const std::unique_ptr<STACK_OF(X509), Release<&free_borrowed_stack>> others(sk_X509_new_null());
    for (std::size_t i = 1; i < presented.size(); ++i) {
        sk_X509_push(others.get(), presented[i].get());
    }
    const std::unique_ptr<X509_STORE_CTX, Release<&X509_STORE_CTX_free>> check(
        X509_STORE_CTX_new());
    X509_STORE_CTX_init(check.get(), store.get(), presented.front().get(), others.get());
    X509_STORE_CTX_set_time(check.get(), 0, std::chrono::system_clock::to_time_t(at));
    X509_STORE_CTX_set_flags(check.get(), X509_V_FLAG_PARTIAL_CHAIN);  // as Java
    if (purpose != 0) {
        X509_STORE_CTX_set_purpose(check.get(), purpose);
    }
    if (X509_verify_cert(check.get()) == 1) {
        return X509_V_OK;
    }
    ERR_clear_error();
    const int error = X509_STORE_CTX_get_error(check.get());
    return error == X509_V_OK ? X509_V_ERR_UNSPECIFIED : error;
}

std::vector<Certificate> parse_chain(std::string_view pem) {
    const Buffer buffer(BIO_new_mem_buf(pem.data(), static_cast<int>(pem.size())));
    std::vector<Certificate> found;
    while (Certificate next{PEM_read_bio_X509(buffer.get(), nullptr, nullptr, nullptr)}) {
        found.push_back(std::move(next));
    }
    ERR_clear_error();  // the end of the text
    return found;
}

Result<ChainExpiry> chain_expiry(std::string_view presented, std::string_view trusted) {
    const auto chain = parse_chain(presented);
    if (chain.empty()) {
        return fail(ErrorKind::invalid, "the input is not a PEM certificate");
    }
    const auto authorities = parse_chain(trusted);
    auto first = expiry_of(chain.front(), false);
    for (const auto* const certificates : {&chain, &authorities}) {
        for (const auto& certificate : *certificates) {
            const auto own = expiry_of(certificate, true);
            if (own.until < first.until &&
                verify_chain(chain, authorities, own.until + std::chrono::seconds{1}) ==
                    X509_V_ERR_CERT_HAS_EXPIRED) {
                first = own;
            }
        }
    }
    return first;
}

ExpiryStage expiry_stage(const ChainExpiry& expiry, WallTime now) {
    constexpr WallTime::duration kMonth = std::chrono::days{30};
    // ACME clients renew with a third of the lifetime left, and Vault Agent with a tenth.
    const auto lifetime = expiry.until - expiry.from;
    const auto notice = std::min(kMonth, lifetime >= kMonth ? lifetime / 5 : lifetime / 12);
    return now >= expiry.until            ? ExpiryStage::expired
           : now >= expiry.until - notice ? ExpiryStage::expiring
                                          : ExpiryStage::valid;
}

std::string describe_expiry(const ChainExpiry& expiry, std::string_view subject, WallTime now) {
    const bool has_expired = now >= expiry.until;
    return fmt::format(
        "{} of {} {} at {}, {}",
        expiry.is_of_ca ? "a CA certificate in the chain" : "the certificate", subject,
        has_expired ? "expired" : "expires",
        to_rfc3339(std::chrono::floor<std::chrono::seconds>(expiry.until)),
        has_expired ? "so clients cannot connect" : "and from then on clients cannot connect");
}

}  // namespace ballast::tls
