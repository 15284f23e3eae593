#include "coordinator/credentials/client_files.hpp"

#include "common/base/properties.hpp"
#include "common/base/text.hpp"
#include "common/document/listeners.hpp"

namespace ballast {

std::map<std::string, std::string> client_files(const ClientFileInputs& inputs) {
    auto credentials = inputs.credentials;
    const std::string password(trim(credentials[kUserPassword]));
    const auto& key = credentials[kUserKey];
    const auto& certificate = credentials[kUserCertificate];
    const bool has_password = uses_password(inputs.listener);
    const bool has_login = !inputs.listener.authentication.empty();
    const bool has_certificate = inputs.listener.authentication == "mtls" && !key.empty() &&
                                 credentials[kUserPair] == key + certificate;
    if (has_login && (has_password ? password.empty() : !has_certificate)) {
        return {};
    }
    auto properties = parse_properties(client_config({.bootstrap = inputs.bootstrap,
                                                      .listener = inputs.listener,
                                                      .authority = {},
                                                      .user = inputs.user,
                                                      .folder = {},
                                                      .password = password},
                                                     "java"));
    std::map<std::string, std::string> files;
    if (has_login) {
        files["username"] = inputs.user;
    }
    for (const auto* const name :
         {"bootstrap.servers", "security.protocol", "sasl.mechanism", "sasl.jaas.config"}) {
        if (properties.contains(name)) {
            files[name] = properties[name];
        }
    }
    if (has_password) {
        files[kUserPassword] = password;
    } else if (has_certificate) {
        for (const auto* const name : {kUserCertificate, kUserKey, kUserPair}) {
            files[name] = credentials[name];
        }
        properties.erase("ssl.keystore.location");
        properties["ssl.keystore.key"] = key;
        properties["ssl.keystore.certificate.chain"] = certificate;
    }
    if (inputs.listener.tls && !inputs.ca_certificate.empty()) {
        files[file_name::kCaCertificate] = inputs.ca_certificate;
        properties["ssl.truststore.type"] = "PEM";
        properties["ssl.truststore.certificates"] = inputs.ca_certificate;
    }
    for (const auto& [name, value] : properties) {
        files["client.properties"] += property_line(name, value);
    }
    return files;
}

}  // namespace ballast
