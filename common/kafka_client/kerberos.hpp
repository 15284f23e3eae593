// The client's side of SASL/GSSAPI (RFC 4752). MIT's library is loaded only when it is needed, so
// that Ballast's packages and images do not depend on it.
#pragma once

#include <memory>
#include "common/kafka_client/client_properties.hpp"

namespace ballast::kafka {

class KerberosLogin {
  public:
    // It uses the keytab in the properties, or else the ticket cache. They outlive this.
    KerberosLogin(const ClientProperties& properties, std::string host);
    ~KerberosLogin();
    KerberosLogin(const KerberosLogin&) = delete;
    KerberosLogin& operator=(const KerberosLogin&) = delete;

    // Returns the next token. The first call has no challenge, and blocks on the KDC for as long
    // as krb5.conf allows. Errors: refused.
    Result<std::string> answer(std::string challenge);
    bool is_done() const;

  private:
    struct State;
    std::unique_ptr<State> state_;
};

}  // namespace ballast::kafka
