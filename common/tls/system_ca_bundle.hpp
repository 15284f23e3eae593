// Where Linux distributions keep their trusted CA certificates.
#pragma once

#include <unistd.h>

#include <array>

namespace ballast::tls {

// Returns the first bundle that is readable, or Debian's path if none is.
inline const char* system_ca_bundle() {
    constexpr std::array kBundles{"/etc/ssl/certs/ca-certificates.crt",  // Debian and Ubuntu
                                  "/etc/pki/tls/certs/ca-bundle.crt",    // RHEL 8 and 9
                                  "/etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem",  // Fedora
                                  "/etc/ssl/ca-bundle.pem"};                            // SUSE
    for (const char* bundle : kBundles) {
        if (::access(bundle, R_OK) == 0) {
            return bundle;
        }
    }
    return kBundles.front();
}

}  // namespace ballast::tls
