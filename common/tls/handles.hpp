// OpenSSL's objects with their ends, and how they are read.
#pragma once

#include <openssl/bio.h>
#include <openssl/evp.h>
#include <openssl/x509.h>

#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/clock.hpp"

namespace ballast::tls {

template <auto release>
struct Release {
    void operator()(auto* object) const { release(object); }
};
using Key = std::unique_ptr<EVP_PKEY, Release<&EVP_PKEY_free>>;
using Certificate = std::unique_ptr<X509, Release<&X509_free>>;
using Buffer = std::unique_ptr<BIO, Release<&BIO_free_all>>;

// Of PEM without a pass phrase; empty where the text is none.
Certificate parse_certificate(std::string_view text);
Key parse_key(std::string_view text);
std::vector<Certificate> parse_chain(std::string_view pem);

// Returns X509_V_OK, or the reason why a Java client would reject the chain at that time.
// `purpose` is one of X509_PURPOSE_*, or 0 to accept any.
int verify_chain(const std::vector<Certificate>& presented, const std::vector<Certificate>& trusted,
                 WallTime at, int purpose = 0);

std::string text_in(const Buffer& buffer);
// PKCS#8 without a pass phrase.
std::string to_pem(const Key& key);

}  // namespace ballast::tls
