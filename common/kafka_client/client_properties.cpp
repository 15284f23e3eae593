#include "common/kafka_client/client_properties.hpp"

#include <fmt/format.h>
#include <algorithm>
#include <set>
#include "common/base/marked_text.hpp"
#include "common/base/properties.hpp"
#include "common/base/text.hpp"
#include "common/base/utf8.hpp"

namespace ballast::kafka {
namespace {

struct LoginToken {
    std::string text;
    bool is_sign = false;  // It is an unquoted = or ;.
};

// Removes what follows a backslash, as java.io.StreamTokenizer reads it.
void take_escape(std::string_view& rest, std::string& out) {
    const auto most = std::min<std::size_t>(rest.front() <= '3' ? 3 : 2, rest.size());
    const auto digits = std::min(rest.find_first_not_of("01234567"), most);
    if (digits > 0) {
        char32_t point = 0;
        for (const char digit : rest.substr(0, digits)) {
            point = point * 8 + static_cast<char32_t>(digit - '0');
        }
        append_utf8(out, point);
    } else {
        const auto letter = std::string_view("abfnrtv").find(rest.front());
        out += letter == std::string_view::npos ? rest.front() : "\a\b\f\n\r\t\v"[letter];
    }
    rest.remove_prefix(std::max<std::size_t>(digits, 1));
}

// The result is empty if the quote is not closed.
std::optional<std::string> take_quoted(std::string_view& rest) {
    const char quote = rest.front();
    std::string value;
    for (rest.remove_prefix(1); !rest.empty();) {
        const char c = rest.front();
        rest.remove_prefix(1);
        if (c == quote) {
            return value;
        }
        if (c == '\\' && !rest.empty()) {
            take_escape(rest, value);
        } else {
            value += c;
        }
    }
    return std::nullopt;
}

// Splits a JAAS entry. Unlike in Java, an unquoted value may contain any punctuation.
std::optional<std::vector<LoginToken>> login_tokens(std::string_view rest) {
    std::vector<LoginToken> tokens;
    while (!(rest = trim(rest)).empty()) {
        const bool is_value = !tokens.empty() && tokens.back().is_sign && tokens.back().text == "=";
        if (rest.starts_with("/*") || rest.starts_with("//")) {
            const std::string_view close = rest[1] == '*' ? "*/" : "\n";
            const auto end = rest.find(close, 2);
            rest.remove_prefix(end == std::string_view::npos ? rest.size() : end + close.size());
        } else if (rest.starts_with('"') || rest.starts_with('\'')) {
            auto value = take_quoted(rest);
            if (!value) {
                return std::nullopt;
            }
            tokens.push_back({*std::move(value)});
        } else {
            const auto end = rest.find_first_of(is_value ? " \t\r\n;" : " \t\r\n;=");
            tokens.push_back(
                {std::string(rest.substr(0, std::max<std::size_t>(end, 1))), end == 0});
            rest.remove_prefix(tokens.back().text.size());
        }
    }
    return tokens;
}

// Ballast does what these classes of Kafka and Strimzi do.
bool is_built_in_class(std::string_view name) {
    static const std::set<std::string_view> kClasses{"ClientCredentialsJwtRetriever",
                                                     "DefaultJwtRetriever",
                                                     "DefaultLogin",
                                                     "DefaultSslEngineFactory",
                                                     "FileJwtRetriever",
                                                     "KerberosClientCallbackHandler",
                                                     "KerberosLogin",
                                                     "OAuthBearerLoginCallbackHandler",
                                                     "OAuthBearerRefreshingLogin",
                                                     "OAuthBearerSaslClientCallbackHandler",
                                                     "SaslClientCallbackHandler"};
    return name == "io.strimzi.kafka.oauth.client.JaasClientOauthLoginCallbackHandler" ||
           (name.starts_with("org.apache.kafka.") &&
            kClasses.contains(name.substr(name.rfind('.') + 1)));
}

// librdkafka's own keys, such as sasl.password, do not count, because Java never reads them.
bool is_java_credential(const std::string& key) {
    const auto lower = to_lower(key);
    return (key.starts_with("login:") || key.starts_with("ssl.") ||
            key.starts_with("sasl.oauthbearer.client.credentials.")) &&
           (lower.ends_with("password") || lower.ends_with("secret") ||
            lower.ends_with("username"));
}

}  // namespace

Result<ClientProperties> ClientProperties::parse(std::string_view text, std::string file,
                                                 std::filesystem::path directory) {
    ClientProperties out;
    out.file_ = std::move(file);
    out.directory_ = std::move(directory);
    const auto plain = without_mark(text);
    auto as_java_reads = out;
    TRY_VOID(out.read_values(plain));
    // A byte order mark names the encoding, so it leaves no doubt about a password.
    TRY_VOID(as_java_reads.read_values(plain == text ? from_latin1(text) : plain));
    TRY_VOID(out.check_encoding(as_java_reads));
    TRY_VOID(out.check_supported());
    TRY_VOID(out.check_login());
    return out;
}

Result<void> ClientProperties::read_values(std::string_view content) {
    int number = 0;
    for (const auto line : split(content, '\n')) {
        const auto trimmed = trim(line);
        const auto end = std::min(trimmed.find_first_of("=: \t"), trimmed.size());
        const std::string key(trimmed.substr(0, end));
        lines_[key] = ++number;
        // Only librdkafka has this key, and it reads a backslash as an ordinary character.
        if (key == "sasl.password" && trimmed.contains('=')) {
            values_[key] = trim(trimmed.substr(trimmed.find('=') + 1));
        }
        if ((key == "ssl.key.password" || key == "ssl.keystore.password") && line.contains('\\')) {
            has_escaped_key_password_ = true;
        }
    }
    for (const auto& [key, value] : parse_properties(content)) {
        values_.try_emplace(key, trim(value));
    }
    if (!text({"config.providers"}).empty()) {
        return wrong("config.providers",
                     "is not supported; write the values themselves into a file with mode 0600");
    }
    protocol_ = to_upper(find({"security.protocol"}).value_or("PLAINTEXT"));
    if (!std::set<std::string>{"PLAINTEXT", "SSL", "SASL_PLAINTEXT", "SASL_SSL"}.contains(
            protocol_)) {
        return wrong("security.protocol", "must be PLAINTEXT, SSL, SASL_PLAINTEXT or SASL_SSL");
    }
    if (protocol_.starts_with("SASL")) {
        TRY_VOID(read_login_options("sasl.jaas.config"));
        TRY_VOID(read_login_options("sasl.oauthbearer.config"));
        mechanism_ = to_upper(find({"sasl.mechanism", "sasl.mechanisms"}).value_or("GSSAPI"));
    }
    return {};
}

bool ClientProperties::is_java_style() const {
    return find({"sasl.jaas.config"}) ||
           !find({"metadata.broker.list", "sasl.mechanisms", "sasl.username", "sasl.password",
                  "sasl.kerberos.keytab", "sasl.oauthbearer.client.id", "ssl.ca.location",
                  "ssl.ca.pem", "ssl.key.location", "ssl.key.pem"});
}

// Comments, and settings that Ballast does not use, may have any bytes.
Result<void> ClientProperties::check_encoding(const ClientProperties& as_java_reads) const {
    for (const auto& [key, value] : values_) {
        if (is_java_credential(key) && as_java_reads.find({key.c_str()}) != value) {
            return wrong(key,
                         "has characters that are not ASCII, which Java (ISO-8859-1) and "
                         "librdkafka (UTF-8) read differently; write each as \\uXXXX, such as "
                         "\\u00fc for ü, in a file that librdkafka does not read");
        }
        const bool is_used = key.starts_with("login:") || key.starts_with("ssl.") ||
                             key.starts_with("https.") ||
                             (key.starts_with("sasl.") && !key.ends_with(".config"));
        if (is_used && !is_valid_utf8(value)) {
            return wrong(key, "is not UTF-8; save the file as UTF-8");
        }
    }
    return {};
}

Result<void> ClientProperties::check_supported() const {
    for (const auto* const key :
         {"ssl.engine.factory.class", "sasl.login.class", "sasl.login.callback.handler.class",
          "sasl.client.callback.handler.class", "sasl.oauthbearer.jwt.retriever.class"}) {
        const bool applies =
            std::string_view(key).starts_with("ssl.") ? uses_tls() : !mechanism_.empty();
        if (const auto name = text({key}); applies && !name.empty() && !is_built_in_class(name)) {
            return wrong(key, "is not supported, because Ballast cannot run Java classes");
        }
    }
    for (const std::string prefix :
         {"login:unsecuredLogin", "login:oauth.access.token", "login:oauth.refresh.token",
          "login:oauth.password.grant.", "login:oauth.client.assertion",
          "sasl.oauthbearer.assertion."}) {
        auto keys = with_prefix(prefix);
        keys.erase(".is.jwt");  // Strimzi's oauth.access.token.is.jwt does not choose a grant.
        if (mechanism_ == "OAUTHBEARER" && !keys.empty()) {
            return wrong(prefix + keys.begin()->first,
                         "is not supported; use a client ID and secret, or a file:// URL with the "
                         "token in sasl.oauthbearer.token.endpoint.url");
        }
    }
    return {};
}

Result<void> ClientProperties::read_login_options(const char* key) {
    const auto tokens = login_tokens(text({key}));
    if (!tokens) {
        return wrong(
            key,
            "has a quote that is not closed; continue a long value with \\ at the end of the line");
    }
    for (std::span rest(*tokens); rest.size() >= 3; rest = rest.subspan(1)) {
        if (rest[1].is_sign && rest[1].text == "=" && !rest[2].is_sign) {
            values_["login:" + rest[0].text] = rest[2].text;
        }
    }
    return {};
}

Result<void> ClientProperties::check_login() {
    if (!protocol_.starts_with("SASL") || mechanism_ == "GSSAPI" || mechanism_ == "OAUTHBEARER") {
        return {};
    }
    if (mechanism_ != "PLAIN" && mechanism_ != "SCRAM-SHA-256" && mechanism_ != "SCRAM-SHA-512") {
        return wrong(find({"sasl.mechanism"}) ? "sasl.mechanism" : "sasl.mechanisms",
                     "must be PLAIN, SCRAM-SHA-256, SCRAM-SHA-512, GSSAPI or OAUTHBEARER");
    }
    if (!find({"login:username", "sasl.username"}) || !find({"login:password", "sasl.password"})) {
        return wrong(
            "sasl.jaas.config",
            R"(must have username="..." and password="..."; or set sasl.username and sasl.password)");
    }
    return {};
}

std::optional<std::string> ClientProperties::find(std::initializer_list<const char*> keys) const {
    for (const auto* const key : keys) {
        if (const auto found = values_.find(key); found != values_.end()) {
            return found->second;
        }
    }
    return std::nullopt;
}

std::filesystem::path ClientProperties::path(std::initializer_list<const char*> keys) const {
    const auto value = text(keys);
    return value.empty() ? std::filesystem::path() : directory_ / value;
}

std::map<std::string, std::string> ClientProperties::with_prefix(const std::string& prefix) const {
    std::map<std::string, std::string> found;
    for (auto at = values_.lower_bound(prefix);
         at != values_.end() && at->first.starts_with(prefix); ++at) {
        found[at->first.substr(prefix.size())] = at->second;
    }
    return found;
}

ClientProperties ClientProperties::for_token_endpoint() const {
    auto out = *this;
    std::erase_if(out.values_,
                  [](const auto& entry) { return !entry.first.starts_with("ballast."); });
    // These are the forms of Kafka, Strimzi and librdkafka.
    for (const std::string prefix : {"login:ssl.", "login:oauth.ssl.", "https."}) {
        for (const auto& [rest, value] : with_prefix(prefix)) {
            out.values_["ssl." + rest] = value;
            out.original_keys_["ssl." + rest] = prefix + rest;
        }
    }
    return out;
}

std::unexpected<Error> ClientProperties::wrong(const std::string& key, std::string_view why) const {
    const auto& written = original_keys_.contains(key) ? original_keys_.at(key) : key;
    if (constexpr std::string_view kOption = "login:"; written.starts_with(kOption)) {
        return wrong("sasl.jaas.config",
                     fmt::format("{}: {}", written.substr(kOption.size()), why));
    }
    const auto line = lines_.find(written);
    return fail(
        ErrorKind::invalid,
        fmt::format("{}{}: {}: {}", file_,
                    line == lines_.end() ? "" : fmt::format(":{}", line->second), written, why));
}

}  // namespace ballast::kafka
