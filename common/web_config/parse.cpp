#include <algorithm>
#include <array>

#include "common/base/text.hpp"
#include "common/web_config/parse_tls.hpp"
#include "common/web_config/password_hash.hpp"
#include "common/web_config/values.hpp"
#include "common/web_config/web_config.hpp"

namespace ballast::web {
namespace {

// Those that the exporter toolkit takes, and no other.
constexpr std::array<std::string_view, 5> kHeaders{"Strict-Transport-Security",
                                                   "X-Content-Type-Options", "X-Frame-Options",
                                                   "X-XSS-Protection", "Content-Security-Policy"};

Result<void> read_user(const yaml::Entry& entry, const Values& values, WebConfig& config) {
    const auto key = "basic_auth_users." + entry.key;
    TRY(const auto hash, values.text(entry.value, key));
    const auto usable = to_crypt(hash);
    if (!usable) {
        return values.wrong(
            entry.value.position, key,
            fmt::format("expected a bcrypt hash with a cost of at most {}", kMostCost),
            "create one with: htpasswd -nBC 10 \"\" | tr -d ':\\n'");
    }
    config.users[entry.key] = *usable;
    return {};
}

Result<void> read_header(const yaml::Entry& header, const std::string& path, const Values& values,
                         WebConfig& config) {
    const auto name = path + "." + header.key;
    if (std::ranges::find(kHeaders, header.key) == kHeaders.end()) {
        return values.wrong(header.position, name, "this header cannot be set",
                            fmt::format("valid headers are {}", fmt::join(kHeaders, ", ")));
    }
    TRY(auto value, values.text(header.value, name));
    if (std::ranges::any_of(value, [](char c) { return (c >= 0 && c < ' ') || c == 0x7F; })) {
        return values.wrong(header.value.position, name, "the value contains a control character",
                            "remove it");
    }
    if (!value.empty()) {
        config.headers.emplace_back(header.key, std::move(value));
    }
    return {};
}

Result<void> read_http(const yaml::Entry& entry, const Values& values, WebConfig& config) {
    const auto key = "http_server_config." + entry.key;
    if (entry.key == "http2") {
        TRY_VOID(values.boolean(entry.value, key));  // Prometheus scrapes over HTTP/1.1 as well
        return {};
    }
    if (entry.key != "headers") {
        return values.wrong(entry.position, key, "unknown key", "valid keys are http2 and headers");
    }
    return values.each(entry.value, key, [&](const yaml::Entry& header) {
        return read_header(header, key, values, config);
    });
}

Result<void> read_rate(const yaml::Entry& entry, const Values& values, RateLimit& limit) {
    const auto key = "rate_limit." + entry.key;
    TRY(const auto given, values.text(entry.value, key));
    if (entry.key == "interval") {
        const auto interval = parse_go_duration(given.empty() ? "0" : given);
        if (!interval) {
            return values.wrong(entry.value.position, key,
                                fmt::format("'{}' is not a duration", given),
                                "use a duration like 1s or 500ms; 0 disables the limit");
        }
        limit.interval = *interval;
    } else if (entry.key == "burst") {
        const auto burst = parse_integer(given.empty() ? "0" : given);
        if (!burst || *burst < 0 || *burst > 1'000'000'000) {
            return values.wrong(entry.value.position, key,
                                fmt::format("'{}' is not a number of requests", given),
                                "use the number of requests allowed in a burst, like 20");
        }
        limit.burst = static_cast<int>(*burst);
    } else {
        return values.wrong(entry.position, key, "unknown key",
                            "valid keys are interval and burst");
    }
    return {};
}

Result<void> read_top(const yaml::Entry& entry, const Values& values, WebConfig& config) {
    if (entry.key == "tls_server_config") {
        TRY(config.tls, parse_tls(entry, values));
        return {};
    }
    if (entry.key == "basic_auth_users") {
        return values.each(entry.value, entry.key,
                           [&](const yaml::Entry& one) { return read_user(one, values, config); });
    }
    if (entry.key == "http_server_config") {
        return values.each(entry.value, entry.key,
                           [&](const yaml::Entry& one) { return read_http(one, values, config); });
    }
    if (entry.key == "rate_limit") {
        return values.each(entry.value, entry.key, [&](const yaml::Entry& one) {
            return read_rate(one, values, config.rate_limit);
        });
    }
    return values.wrong(
        entry.position, entry.key, "unknown key",
        "valid keys are tls_server_config, http_server_config, basic_auth_users and rate_limit");
}

}  // namespace

Result<WebConfig> parse_web_config(std::string_view text, const std::filesystem::path& file) {
    const Values values(file);
    const auto root = yaml::parse(text, {.references = true, .first_document = true});
    if (!root) {
        return values.wrong(root.error().position, "", root.error().message, root.error().hint);
    }
    WebConfig config;
    TRY_VOID(values.each(
        *root, "", [&](const yaml::Entry& entry) { return read_top(entry, values, config); }));
    return config;
}

}  // namespace ballast::web
