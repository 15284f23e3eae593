#include "common/kafka_client/oauth.hpp"

#include <fmt/format.h>
#include <json/value.h>
#include "common/base/base64.hpp"
#include "common/base/files.hpp"
#include "common/base/json.hpp"
#include "common/base/text.hpp"
#include "common/http/client.hpp"
#include "common/http/target.hpp"
#include "common/kafka_client/client_tls.hpp"
#include "common/kafka_client/connector.hpp"
#include "common/net/run_here.hpp"

namespace ballast::kafka {
namespace {

constexpr const char* kTokenUrl = "sasl.oauthbearer.token.endpoint.url";

Result<http::Response> request_token(const ClientProperties& properties, const std::string& url) {
    const bool uses_tls = url.starts_with("https://");
    const auto target = http::parse_target(url);
    const auto endpoint = parse_endpoint(target ? target->authority : "", uses_tls ? 443 : 80);
    if (!endpoint) {
        return properties.wrong(kTokenUrl,
                                "must be an https://, http:// or file:// URL; Java callback "
                                "handlers are not supported");
    }
    TRY(const auto tls,
        uses_tls ? make_client_tls(properties, TlsPeer::token_issuer) : ClientTls());
    std::map<std::string, std::string> form{{"grant_type", "client_credentials"}};
    if (const auto scope =
            properties.find({"sasl.oauthbearer.scope", "login:scope", "login:oauth.scope"})) {
        form["scope"] = *scope;
    }
    const auto credential = [&](std::initializer_list<const char*> keys) {
        const auto value = properties.text(keys);
        return to_lower(properties.text({"sasl.oauthbearer.header.urlencode"})) == "true" &&
                       !value.empty()
                   ? http::make_target("/", {{"v", value}}).substr(std::string_view("/?v=").size())
                   : value;
    };
    const auto client = fmt::format(
        "{}:{}",
        credential({"sasl.oauthbearer.client.credentials.client.id", "login:clientId",
                    "login:oauth.client.id", "sasl.oauthbearer.client.id"}),
        credential({"sasl.oauthbearer.client.credentials.client.secret", "login:clientSecret",
                    "login:oauth.client.secret", "sasl.oauthbearer.client.secret"}));
    if (const auto audience = properties.find({"login:oauth.audience"})) {
        form["audience"] = *audience;
    }
    auto response =
        run_here(http::request(*endpoint, tls.context,
                               {.method = "POST",
                                .target = http::make_target(target->path, target->query),
                                .body = http::make_target("/", form).substr(2),
                                .content_type = "application/x-www-form-urlencoded",
                                .headers = {{"Authorization", "Basic " + to_base64(client)}}},
                               std::chrono::seconds{10}));
    return response ? response
                    : std::unexpected(in_context(response.error(), "the token endpoint"));
}

}  // namespace

Result<BearerToken> fetch_bearer_token(const ClientProperties& properties) {
    const auto url = properties.text({kTokenUrl, "login:oauth.token.endpoint.uri"});
    if (constexpr std::string_view kFile = "file:"; url.starts_with(kFile)) {
        TRY(const auto token, read_file(url.substr(kFile.size())));
        return BearerToken{.value = std::string(trim(token))};
    }
    TRY(const auto response, request_token(properties, url));
    const auto body = parse_json(response.body).value_or(Json::Value());
    const auto token = JsonView(body).string("access_token");
    if (response.status != 200 || !token) {
        return fail(ErrorKind::refused,
                    fmt::format("the token endpoint answered with status {} and no access token; "
                                "check the client ID and secret",
                                response.status));
    }
    const auto lifetime =
        std::clamp<std::int64_t>(JsonView(body).integer("expires_in").value_or(60), 0, 3600);
    return BearerToken{.value = *token,
                       .renew_at = SystemClock().steady() + std::chrono::seconds{lifetime / 2}};
}

std::string bearer_message(const ClientProperties& properties, const std::string& token) {
    auto message = "n,,\001auth=Bearer " + token + "\001";
    const auto extensions = properties.text({"sasl.oauthbearer.extensions"});
    for (const auto extension : split(extensions, ',')) {
        message += extension.empty() ? "" : fmt::format("{}\001", trim(extension));
    }
    for (const auto* const prefix : {"login:extension_", "login:oauth.sasl.extension."}) {
        for (const auto& [name, value] : properties.with_prefix(prefix)) {
            message += fmt::format("{}={}\001", name, value);
        }
    }
    return message + "\001";
}

}  // namespace ballast::kafka
