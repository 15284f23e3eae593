#include "coordinator/credentials/client_config.hpp"

#include <fmt/format.h>
#include <json/value.h>

#include <algorithm>
#include <array>
#include <iterator>
#include <utility>
#include <vector>

#include "common/base/json.hpp"
#include "common/base/properties.hpp"
#include "common/base/text.hpp"
#include "common/document/listeners.hpp"

namespace ballast {
namespace {

constexpr const char* kPackage = "org.apache.kafka.common.security";

// Escaped once for the quotes of JAAS, and once for the properties file.
std::string in_jaas_property(std::string_view text) {
    std::string quoted;
    for (const char c : text) {
        quoted.append(c == '"' || c == '\\' ? 1 : 0, '\\').push_back(c);
    }
    return escape_value(quoted);
}

// What only the user has, by the name under which it is to be put in.
std::string java_login(const ClientLogin& login) {
    const auto& authentication = login.listener.authentication;
    if (uses_password(login.listener)) {
        return fmt::format(
            "{}.{} required username=\"{}\" password=\"{}\";\n", kPackage,
            uses_scram(login.listener) ? "scram.ScramLoginModule" : "plain.PlainLoginModule",
            login.user, in_jaas_property(login.password));
    }
    if (authentication == "kerberos") {
        return fmt::format(
            "com.sun.security.auth.module.Krb5LoginModule required useKeyTab=true storeKey=true "
            "keyTab=\"{0}.keytab\" principal=\"{0}@{1}\";\nsasl.kerberos.service.name=kafka\n",
            login.user, login.realm);
    }
    return fmt::format(
        "{0}.oauthbearer.OAuthBearerLoginModule required clientId=\"{1}\" clientSecret=\"***\";\n"
        "sasl.login.callback.handler.class={0}.oauthbearer.OAuthBearerLoginCallbackHandler\n"
        "sasl.oauthbearer.token.endpoint.url=https://...\n",
        kPackage, login.user);
}

// As librdkafka names them; all clients that are made of it take the same.
using Settings = std::vector<std::pair<std::string, std::string>>;

Settings librdkafka_login(const ClientLogin& login) {
    const auto& authentication = login.listener.authentication;
    if (uses_password(login.listener)) {
        return {{"sasl.username", login.user}, {"sasl.password", login.password}};
    }
    if (authentication == "kerberos") {
        return {{"sasl.kerberos.service.name", "kafka"},
                {"sasl.kerberos.keytab", login.user + ".keytab"},
                {"sasl.kerberos.principal", fmt::format("{}@{}", login.user, login.realm)}};
    }
    return {{"sasl.oauthbearer.method", "oidc"},
            {"sasl.oauthbearer.client.id", login.user},
            {"sasl.oauthbearer.client.secret", "***"},
            {"sasl.oauthbearer.token.endpoint.url", "https://..."}};
}

Settings librdkafka_settings(const ClientLogin& login) {
    const auto& listener = login.listener;
    Settings settings{{"bootstrap.servers", login.bootstrap},
                      {"security.protocol", to_lower(security_protocol(listener))}};
    if (listener.tls && !login.authority.empty()) {
        settings.emplace_back("ssl.ca.location", login.authority.string());
    }
    if (listener.authentication == "mtls") {
        settings.emplace_back("ssl.certificate.location",
                              (login.folder / kUserCertificate).string());
        settings.emplace_back("ssl.key.location", (login.folder / kUserKey).string());
    }
    if (const auto mechanism = sasl_mechanism(listener); !mechanism.empty()) {
        settings.emplace_back("sasl.mechanism", mechanism);
        std::ranges::move(librdkafka_login(login), std::back_inserter(settings));
    }
    return settings;
}

std::string in_lines(const Settings& settings) {
    std::string out;
    for (const auto& [name, value] : settings) {
        out += fmt::format("{}={}\n", name, value);
    }
    return out;
}

std::string java_config(const ClientLogin& login) {
    const auto& listener = login.listener;
    auto out = fmt::format("bootstrap.servers={}\nsecurity.protocol={}\n", login.bootstrap,
                           security_protocol(listener));
    if (listener.tls && !login.authority.empty()) {
        out += fmt::format("ssl.truststore.type=PEM\nssl.truststore.location={}\n",
                           login.authority.string());
    }
    if (listener.authentication == "mtls") {
        out += fmt::format("ssl.keystore.type=PEM\nssl.keystore.location={}\n",
                           (login.folder / kUserPair).string());
    }
    if (const auto mechanism = sasl_mechanism(listener); !mechanism.empty()) {
        out += fmt::format("sasl.mechanism={}\nsasl.jaas.config={}", mechanism, java_login(login));
    }
    return out;
}

std::string librdkafka_config(const ClientLogin& login) {
    return in_lines(librdkafka_settings(login));
}

std::string note_as_comment(const ClientLogin& login, std::string_view format) {
    const auto note = client_note(login, format);
    return note.empty() ? note : "# " + note + "\n";
}

std::string kcat_config(const ClientLogin& login) {
    return "# Save this as FILE and run `kcat -F FILE -L`\n" + note_as_comment(login, "kcat") +
           librdkafka_config(login);
}

std::string python_config(const ClientLogin& login) {
    Json::Value config;
    for (const auto& [name, value] : librdkafka_settings(login)) {
        config[name] = value;
    }
    return "# confluent_kafka.Producer(config); a Consumer also needs a \"group.id\"\n" +
           note_as_comment(login, "python") + "config = " + to_json(config, true) + "\n";
}

constexpr std::array<std::pair<std::string_view, std::string (*)(const ClientLogin&)>, 4> kFormats{
    {{"java", java_config},
     {"librdkafka", librdkafka_config},
     {"kcat", kcat_config},
     {"python", python_config}}};

}  // namespace

std::string client_note(const ClientLogin& login, std::string_view format) {
    const bool applies = format != "java" && uses_scram(login.listener) &&
                         !login.kafka_version.empty() && !login.kafka_version.starts_with("3.");
    return applies ? "Kafka 4 needs librdkafka 2.6.1 or later for SCRAM; older versions, like that "
                     "of kcat in Debian 12, fail with \"invalid credentials\""
                   : "";
}

bool is_client_format(std::string_view format) {
    return std::ranges::any_of(kFormats, [&](const auto& one) { return one.first == format; });
}

std::string client_config(const ClientLogin& login, std::string_view format) {
    const auto* const row =
        std::ranges::find(kFormats, format, [](auto& one) { return one.first; });
    return (row == kFormats.end() ? kFormats.front() : *row).second(login);
}

Json::Value client_config_json(const ClientLogin& login, std::string_view format) {
    Json::Value json;
    json["user"] = login.user.empty() ? Json::Value() : Json::Value(login.user);
    json["listener"] = login.listener.name;
    json["format"] = std::string(format);
    json["text"] = client_config(login, format);
    const auto add = [&](const auto& settings) {
        for (const auto& [name, value] : settings) {
            json["settings"][name] = value;
        }
    };
    if (format == "java") {
        add(parse_properties(java_config(login)));
    } else {
        add(librdkafka_settings(login));
    }
    return json;
}

}  // namespace ballast
