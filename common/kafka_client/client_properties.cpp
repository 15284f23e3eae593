#include "common/kafka_client/client_properties.hpp"

#include <fmt/format.h>
#include <algorithm>
#include <set>
#include "common/base/marked_text.hpp"
#include "common/base/properties.hpp"
#include "common/base/text.hpp"

namespace ballast::kafka {
namespace {

// Removes one value from the front. It is empty if its quote is not closed.
std::optional<std::string> take_option_value(std::string_view& rest) {
    if (!rest.starts_with('"') && !rest.starts_with('\'')) {
        std::string word(rest.substr(0, rest.find_first_of(" \t\n;")));
        rest.remove_prefix(word.size());
        return word;
    }
    std::string value;
    for (std::size_t i = 1; i < rest.size(); ++i) {
        if (rest[i] == rest.front()) {
            rest.remove_prefix(i + 1);
            return value;
        }
        i += rest[i] == '\\' && i + 1 < rest.size() ? 1 : 0;
        value += rest[i];
    }
    return std::nullopt;
}

}  // namespace

Result<ClientProperties> ClientProperties::parse(std::string_view text, std::string file,
                                                 std::filesystem::path directory) {
    ClientProperties out;
    out.file_ = std::move(file);
    out.directory_ = std::move(directory);
    const auto plain = without_mark(text);
    int number = 0;
    for (const auto line : split(plain, '\n')) {
        const auto trimmed = trim(line);
        const auto end = std::min(trimmed.find_first_of("=: \t"), trimmed.size());
        const std::string key(trimmed.substr(0, end));
        out.lines_[key] = ++number;
        // Only librdkafka has this key, and it reads a backslash as an ordinary character.
        if (key == "sasl.password" && trimmed.contains('=')) {
            out.values_[key] = trim(trimmed.substr(trimmed.find('=') + 1));
        }
    }
    for (const auto& [key, value] : parse_properties(plain)) {
        out.values_.try_emplace(key, trim(value));
    }
    if (!out.text({"config.providers"}).empty()) {
        return out.wrong(
            "config.providers",
            "is not supported; write the values themselves into a file with mode 0600");
    }
    out.protocol_ = to_upper(out.find({"security.protocol"}).value_or("PLAINTEXT"));
    if (!std::set<std::string>{"PLAINTEXT", "SSL", "SASL_PLAINTEXT", "SASL_SSL"}.contains(
            out.protocol_)) {
        return out.wrong("security.protocol", "must be PLAINTEXT, SSL, SASL_PLAINTEXT or SASL_SSL");
    }
    if (out.protocol_.starts_with("SASL")) {
        TRY_VOID(out.read_login_options("sasl.jaas.config"));
        TRY_VOID(out.read_login_options("sasl.oauthbearer.config"));
        TRY_VOID(out.check_login());
    }
    return out;
}

Result<void> ClientProperties::read_login_options(const char* key) {
    const auto options = text({key});
    for (std::string_view rest = options; rest.contains('=');) {
        const auto words = trim(rest.substr(0, rest.find('=')));
        const auto name = words.substr(words.find_last_of(" \t\n") + 1);
        rest = trim(rest.substr(rest.find('=') + 1));
        const auto value = take_option_value(rest);
        if (!value) {
            return wrong(key,
                         "has a quote that is not closed; continue a long value with \\ at the end "
                         "of the line");
        }
        values_[fmt::format("login:{}", name)] = *value;
    }
    return {};
}

Result<void> ClientProperties::check_login() {
    mechanism_ = to_upper(find({"sasl.mechanism", "sasl.mechanisms"}).value_or("GSSAPI"));
    if (mechanism_ == "GSSAPI" || mechanism_ == "OAUTHBEARER") {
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

std::unexpected<Error> ClientProperties::wrong(const std::string& key, std::string_view why) const {
    const auto line = lines_.find(key);
    return fail(
        ErrorKind::invalid,
        fmt::format("{}{}: {}: {}", file_,
                    line == lines_.end() ? "" : fmt::format(":{}", line->second), key, why));
}

}  // namespace ballast::kafka
