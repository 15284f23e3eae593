// Facts about the first certificate in a PEM text, which may also hold a key.
#pragma once

#include <string>
#include <string_view>

namespace ballast::tls {

// "RSA" or "EC"; empty for another algorithm, or if there is no certificate.
std::string_view key_algorithm(std::string_view pem);

// Whether a client that connects to this host name or IP address finds it among the SANs.
bool is_valid_for(std::string_view pem, const std::string& host);

}  // namespace ballast::tls
