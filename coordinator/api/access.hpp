// Who asks the coordinator's API: a bearer token, the session of a browser, or a certificate.
#pragma once

#include <chrono>
#include <expected>
#include <filesystem>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/clock.hpp"
#include "common/http/message.hpp"
#include "coordinator/api/sessions.hpp"
#include "coordinator/api/token_file.hpp"

namespace ballast::coordinator {

struct AccessOptions {
    // The names and addresses that a Host header may have, without the port; empty: any. On a
    // loopback address it keeps out pages whose name was pointed there (DNS rebinding).
    std::vector<std::string> hosts;
    bool tls = false;                // cookies are then sent over TLS only
    std::filesystem::path sessions;  // as Sessions has it
    Sessions::Background in_background = Sessions::at_once;
    // Browsers share cookies between the ports of an address: tunnels to two clusters, say.
    std::string cookie = "ballast_session";
};

// Event loop only; owned by the main program, outlives the server.
class Access {
  public:
    using HeaderMap = std::map<std::string, std::string>;

    // `tokens` null: certificates alone. Both outlive it.
    Access(TokenFile* tokens, const Clock& clock, AccessOptions options = {});

    // For http::Policy. An Authorization header counts before a session, a session before a
    // certificate; what is wrong gives no role, it is not passed over for the next. Refuses a wrong
    // Host (421), and with 403 what is not a GET or HEAD of a browser without the header X-Ballast,
    // which no foreign page can add (CSRF); of a session it has the login's second secret.
    // Without that secret, a session has at most the role of a viewer.
    std::expected<http::Peer, http::Response> identify(std::string_view method,
                                                       const HeaderMap& headers,
                                                       const http::Peer& connection);

    bool is_session(const HeaderMap& headers) const;

    // Returns a login link with the caller's role, but at most that of an operator. A session must
    // not call this.
    std::string make_link(const http::Request& request, bool reads_records = false);
    // Its cookie is the whole value of Set-Cookie; empty where the link is of no use (any more).
    std::optional<Login> log_in(std::string_view link);
    // Ends the session of a request that identify() has accepted. Returns the value of Set-Cookie.
    std::string log_out(const HeaderMap& headers);
    const std::string& cookie() const { return options_.cookie; }

  private:
    TokenFile* tokens_;
    AccessOptions options_;
    Sessions sessions_;

    std::string set_cookie(std::string_view value, std::chrono::seconds life) const;
    bool is_valid(std::string_view subject, http::Role role);
    bool is_host_allowed(const HeaderMap& headers) const;
    std::optional<Token> token_of(const HeaderMap& headers);
    std::optional<Grant> session_of(const HeaderMap& headers);
};

}  // namespace ballast::coordinator
