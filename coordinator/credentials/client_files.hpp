// Everything that an application needs to connect as one user, as the files of one directory. Pure.
#pragma once

#include <map>
#include <string>

#include "coordinator/credentials/user_accounts.hpp"

namespace ballast {

struct ClientFileInputs {
    std::string user;
    document::Listener listener;  // with only the user's type of authentication
    std::string bootstrap;
    CredentialFiles credentials;
    std::string ca_certificate;  // empty: the client's default CAs
};

// By file name. client.properties contains the certificates and the key, so it works wherever the
// directory is. Empty if the user's credentials are incomplete.
std::map<std::string, std::string> client_files(const ClientFileInputs& inputs);

}  // namespace ballast
