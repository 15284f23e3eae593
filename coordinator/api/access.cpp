#include "coordinator/api/access.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "common/base/text.hpp"
#include "common/http/envelope.hpp"
#include "coordinator/admin/tokens/token_revocation.hpp"

namespace ballast::coordinator {
namespace {

// RFC 6265 section 4.2.1: "a=1; b=2".
std::optional<std::string_view> cookie_of(const Access::HeaderMap& headers, std::string_view name) {
    const auto cookies = headers.find("cookie");
    if (cookies == headers.end()) {
        return std::nullopt;
    }
    for (const auto pair : split(cookies->second, ';')) {
        const auto text = trim(pair);
        const auto equals = text.find('=');
        if (equals != std::string_view::npos && text.substr(0, equals) == name) {
            return text.substr(equals + 1);
        }
    }
    return std::nullopt;
}

// A browser adds the session's cookie, and its user's certificate, to what any page sends; and the
// cookie to what it sends to other ports of the address.
bool may_be_of_another_page(std::string_view method, const Access::HeaderMap& headers,
                            std::string_view cookie_name) {
    if (method == "GET" || method == "HEAD") {
        return false;
    }
    const auto page = headers.find("x-ballast");
    const auto cookie = cookie_of(headers, cookie_name);
    if (page == headers.end()) {
        return cookie || headers.contains("origin") || headers.contains("sec-fetch-site");
    }
    return cookie && !Sessions::is_from_page(*cookie, page->second);
}

// "127.10.0.1:8080", "[::1]:8080", "localhost".
std::string_view without_port(std::string_view host) {
    const auto colon = host.rfind(':');
    const bool has_port = colon != std::string_view::npos && !host.ends_with(']');
    return has_port ? host.substr(0, colon) : host;
}

}  // namespace

Access::Access(TokenFile* tokens, const Clock& clock, AccessOptions options)
    : tokens_(tokens),
      options_(std::move(options)),
      sessions_(clock, options_.sessions, options_.in_background) {}

std::expected<http::Peer, http::Response> Access::identify(std::string_view method,
                                                           const HeaderMap& headers,
                                                           const http::Peer& connection) {
    if (!is_host_allowed(headers)) {
        return std::unexpected(
            http::error_response(421, "WRONG_HOST", "the Host header does not name this server"));
    }
    http::Peer nobody{.address = connection.address};
    if (headers.contains("authorization")) {
        const auto token = token_of(headers);
        return token
                   ? http::Peer{connection.address, token->name, token->role, token->reads_records}
                   : nobody;
    }
    if (may_be_of_another_page(method, headers, options_.cookie)) {
        return std::unexpected(http::error_response(
            403, "CSRF",
            fmt::format("a {} request from a browser needs the X-Ballast header that was issued at "
                        "login; run `ballast dashboard` and log in again with the new link",
                        method)));
    }
    const auto cookie = cookie_of(headers, options_.cookie);
    if (!cookie) {
        return is_valid(connection.name, connection.role) ? connection : nobody;
    }
    const auto session = session_of(headers);
    if (!session) {
        return nobody;
    }
    const auto page = headers.find("x-ballast");
    const bool is_page = page != headers.end() && Sessions::is_from_page(*cookie, page->second);
    return http::Peer{connection.address, session->name,
                      is_page ? session->role : std::min(session->role, http::Role::viewer),
                      is_page && session->reads_records, true};
}

bool Access::is_valid(std::string_view subject, http::Role role) {
    return role != http::Role::operator_ || tokens_ == nullptr ||
           tokens_->accepts_certificate(subject);
}

bool Access::is_session(const HeaderMap& headers) const {
    return !headers.contains("authorization") && cookie_of(headers, options_.cookie);
}

std::string Access::make_link(const http::Request& request, bool reads_records) {
    const bool by_token = request.headers.contains("authorization");
    const auto token = by_token ? token_of(request.headers) : std::nullopt;
    // A session ends with the certificate that it comes from, so it keeps the whole subject.
    const auto subject = request.parameters.find(kCallerSubject);
    return sessions_.make_link(
        {.name = subject == request.parameters.end() ? request.peer.name : subject->second,
         .role = std::min(request.peer.role, http::Role::operator_),
         .token_digest = token ? token->digest : std::string(),
         .reads_records = reads_records});
}

std::optional<Login> Access::log_in(std::string_view link) {
    auto login = sessions_.open(link);
    if (login) {
        login->cookie = set_cookie(login->cookie, Sessions::kSessionLife);
    }
    return login;
}

std::string Access::log_out(const HeaderMap& headers) {
    if (is_session(headers)) {
        sessions_.close(cookie_of(headers, options_.cookie).value_or(""));
    }
    return set_cookie("", std::chrono::seconds{0});
}

std::string Access::set_cookie(std::string_view value, std::chrono::seconds life) const {
    return fmt::format("{}={}; Path=/; Max-Age={}; HttpOnly; SameSite=Strict{}", options_.cookie,
                       value, life.count(), options_.tls ? "; Secure" : "");
}

bool Access::is_host_allowed(const HeaderMap& headers) const {
    const auto host = headers.find("host");
    return options_.hosts.empty() ||
           (host != headers.end() &&
            std::ranges::find(options_.hosts, to_lower(without_port(host->second))) !=
                options_.hosts.end());
}

std::optional<Token> Access::token_of(const HeaderMap& headers) {
    const std::string_view value = headers.at("authorization");
    const auto blank = value.find(' ');
    if (tokens_ == nullptr || blank == std::string_view::npos ||
        to_lower(value.substr(0, blank)) != "bearer") {
        return std::nullopt;
    }
    return tokens_->find(trim(value.substr(blank)));
}

// Ends with the token that it comes from, and never has a role above its.
std::optional<Grant> Access::session_of(const HeaderMap& headers) {
    const auto secret = cookie_of(headers, options_.cookie);
    auto grant = secret ? sessions_.find(*secret) : std::nullopt;
    if (!grant || grant->token_digest.empty()) {
        return grant && is_valid(grant->name, grant->role) ? grant : std::nullopt;
    }
    const auto token = tokens_->find_digest(grant->token_digest);
    if (!token) {
        return std::nullopt;
    }
    grant->role = std::min(grant->role, token->role);
    grant->reads_records =
        token->reads_records || (grant->reads_records && grant->role >= http::Role::operator_);
    return grant;
}

}  // namespace ballast::coordinator
