#include "common/http/target.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "common/base/bytes.hpp"
#include "common/base/text.hpp"
#include "common/base/utf8.hpp"
#include "common/http/envelope.hpp"

namespace ballast::http {
namespace {

std::unexpected<Response> bad_target(const std::string& why) {
    return std::unexpected(error_response(400, "BAD_TARGET", "the request target " + why));
}

std::expected<std::string, Response> decode(std::string_view text, bool in_query) {
    std::string encoded(text);
    std::ranges::replace(encoded, '+', in_query ? ' ' : '+');
    auto result = percent_decoded(encoded);
    if (!result) {
        return bad_target("has a '%' that is not followed by two hexadecimal digits");
    }
    if (!in_query && result->contains('/')) {
        return bad_target("has an encoded '/'");
    }
    if (std::ranges::any_of(*result,
                            [&](unsigned char c) { return in_query ? c == 0 : c < ' '; })) {
        return bad_target("has an encoded control character");
    }
    if (!is_valid_utf8(*result)) {
        return bad_target("is not UTF-8");
    }
    return *std::move(result);
}

void encode(std::string_view text, bool keep_slash, std::string& out) {
    for (const char c : text) {
        const bool plain = is_digit(c) || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') ||
                           c == '-' || c == '.' || c == '_' || c == '~' || (c == '/' && keep_slash);
        if (plain) {
            out += c;
        } else {
            out += fmt::format("%{:02X}", static_cast<unsigned char>(c));
        }
    }
}

// Takes "http://host:port" away from the front of a whole URL and gives the host and port.
std::string take_authority(std::string_view& text) {
    for (const std::string_view scheme : {"http://", "https://"}) {
        if (to_lower(text.substr(0, scheme.size())) == scheme) {
            const auto rest = text.substr(scheme.size());
            const auto authority = rest.substr(0, rest.find_first_of("/?"));
            const bool has_user = authority.contains('@');  // an error in these (RFC 9110, 4.2.4)
            text = authority.empty() || has_user ? text : rest.substr(authority.size());
            return has_user ? "" : std::string(authority);
        }
    }
    return "";
}

}  // namespace

std::expected<Target, Response> parse_target(std::string_view text) {
    for (const char c : text) {
        if (static_cast<signed char>(c) <= ' ' || c == '\x7f' || c == '#' || c == '\\') {
            return bad_target("has a character that must be encoded");
        }
    }
    Target target{.authority = take_authority(text)};
    if (!text.starts_with('/') && target.authority.empty()) {
        return bad_target("must be a path that begins with '/', or an absolute URL");
    }
    const auto mark = text.find('?');
    const auto path = text.substr(0, mark);
    for (const auto segment : split(path.substr(path.empty() ? 0 : 1), '/')) {
        auto decoded = decode(segment, false);
        if (!decoded) {
            return std::unexpected(std::move(decoded).error());
        }
        if (*decoded == "." || *decoded == "..") {
            return bad_target("has a segment '.' or '..'");
        }
        target.path += '/' + *decoded;
    }
    if (mark == std::string_view::npos) {
        return target;
    }
    for (const auto pair : split(text.substr(mark + 1), '&')) {
        if (pair.empty()) {
            continue;
        }
        const auto equals = pair.find('=');
        auto key = decode(pair.substr(0, equals), true);
        auto value = decode(equals == std::string_view::npos ? "" : pair.substr(equals + 1), true);
        if (!key || !value) {
            return std::unexpected(!key ? std::move(key).error() : std::move(value).error());
        }
        if (target.query.contains(*key)) {
            target.repeated.emplace_back(*std::move(key), *std::move(value));
        } else {
            target.query.emplace(*std::move(key), *std::move(value));
        }
    }
    return target;
}

std::string make_target(std::string_view path, const std::map<std::string, std::string>& query) {
    std::string target;
    encode(path, true, target);
    char separator = '?';
    for (const auto& [key, value] : query) {
        target += separator;
        encode(key, false, target);
        target += '=';
        encode(value, false, target);
        separator = '&';
    }
    return target;
}

}  // namespace ballast::http
