#include "common/document/secret_mask.hpp"

#include <json/value.h>

#include <algorithm>
#include <boost/algorithm/string/replace.hpp>
#include <boost/regex.hpp>
#include <stdexcept>
#include <utility>

#include "common/base/alphanumeric.hpp"
#include "common/base/json.hpp"
#include "common/base/text.hpp"
#include "common/document/secrets.hpp"

namespace ballast {
namespace {

constexpr std::string_view kKeyLeftOut = "[private key left out]";
constexpr std::size_t kMaxJson = std::size_t{4} << 20U;

// Better too much than too little.
constexpr std::string_view kTerms =
    R"((?:passw(?:or)?d|pwd|passphrase|secret|token|jaas|credential|authorization|cookie)"
    R"(|superdigest|(?:api|access|private|encryption)[._-]?key|keystore\.key))";

const boost::regex& secret_key() {
    static const boost::regex kKey(R"([\w.$-]*)" + std::string(kTerms) +
                                       R"([\w.$-]*)"
                                       R"(|\buser_[\w.$-]+)",
                                   boost::regex::perl | boost::regex::icase);
    return kKey;
}

// In a line: the key with its separator.
const boost::regex& secret_assignment() {
    static const boost::regex kAssignment("(?:" + secret_key().str() + R"()["']?\s*[=:]\s*)",
                                          boost::regex::perl | boost::regex::icase);
    return kAssignment;
}

// java.util.Properties also takes a blank between key and value.
const boost::regex& secret_property() {
    static const boost::regex kProperty(R"(^\s*(?:)" + secret_key().str() + R"()\s+)",
                                        boost::regex::perl | boost::regex::icase);
    return kProperty;
}

const boost::regex& secret_option() {
    static const boost::regex kOption(
        R"((?:^|\s)--?[\w.-]*)" + std::string(kTerms) + R"([\w.-]*\s+)",
        boost::regex::perl | boost::regex::icase);
    return kOption;
}

const boost::regex& url_user() {
    static const boost::regex kUser(R"((\w://)[^/\s:@]+:[^/\s@]+@)");
    return kUser;
}

// Most lines of a log hold nothing of this and need no expression.
bool is_suspicious(std::string_view line) {
    static constexpr std::string_view kWords[] = {
        "passw", "pwd", "passphrase",    "secret", "token",  "jaas", "cred",
        "user_", "key", "authorization", "cookie", "digest", "://",  "connection.string"};
    const std::string lower = to_lower(line);
    return std::ranges::any_of(kWords, [&](std::string_view word) { return lower.contains(word); });
}

std::size_t indentation(std::string_view line) {
    return std::min(line.find_first_not_of(' '), line.size());
}

bool continues(std::string_view line) {
    const std::size_t last = line.find_last_not_of('\\');
    const std::size_t slashes = line.size() - (last == std::string_view::npos ? 0 : last + 1);
    return slashes % 2 == 1;
}

// A line inside a PEM block, perhaps with the marks of the text around it.
bool is_pem_body(std::string_view line) {
    return line.contains("Proc-Type:") || line.contains("DEK-Info:") ||
           is_alphanumeric_or(line, "+/= \t\\|\"'>");
}

// What follows the first secret key is cut off; true where there was one.
bool cut_secret(std::string& line, const boost::regex& expression) {
    boost::smatch found;
    auto from = line.cbegin();
    while (boost::regex_search(from, line.cend(), found, expression)) {
        const std::string_view key(&*found[0].first, static_cast<std::size_t>(found[0].length()));
        const auto name_end = key.find_last_not_of(" \t:=\"'");
        const std::string_view name = key.substr(0, name_end + 1);
        // "CredentialExpiredException: why" is what went wrong.
        const bool is_error = name.ends_with("Exception") || name.ends_with("Error");
        const auto value = found[0].second;
        // Here it is the type of a Kafka request.
        if (std::string_view(line.cbegin(), value).ends_with("RequestHeader(apiKey=")) {
            from = value;
            continue;
        }
        if (!is_error && value != line.cend()) {
            line.erase(value, line.cend());
            line += SecretMask::kMasked;
            return true;
        }
        if (!is_error) {
            return true;  // its value is on the next lines
        }
        from = value;
    }
    return false;
}

// After the first "KEY: " or "KEY = " with a secret key; in a properties file also after "KEY ".
std::size_t begin_of_secret_value(const std::string& line, TextKind kind) {
    static const boost::regex kKey(R"((?<![\w.-])([\w.-]++)["']?(?::\s+|\s+[=:]\s*))");
    static const boost::regex kProperty(R"(^\s*([\w.-]++)(?:\s*[=:]\s*|\s+))");
    const auto first = [&](const boost::regex& expression) {
        for (boost::sregex_iterator at(line.begin(), line.end(), expression), end; at != end;
             ++at) {
            const std::string name = (*at)[1];
            if (document::is_secret(name) && !name.ends_with("Exception") &&
                !name.ends_with("Error")) {
                return static_cast<std::size_t>((*at)[0].second - line.begin());
            }
        }
        return std::string::npos;
    };
    return std::min(first(kKey),
                    kind == TextKind::properties ? first(kProperty) : std::string::npos);
}

class LineMask {
  public:
    explicit LineMask(TextKind kind) : kind_(kind) {}

    // Empty: the line goes.
    std::optional<std::string> operator()(std::string_view text) {
        const bool in_key = in_pem_ && (text.contains("-----END") || is_pem_body(text));
        in_pem_ = in_key && !text.contains("-----END");
        const bool in_value = continued_;
        continued_ = in_value && continues(text);
        if (in_key || in_value) {
            return std::nullopt;
        }
        if (block_ && (trim(text).empty() || indentation(text) > *block_ ||
                       (indentation(text) == *block_ && trim(text).starts_with("- ")))) {
            return std::nullopt;
        }
        block_.reset();
        std::string line(text);
        cut_pem(line);
        if (is_suspicious(line)) {
            cut(line, text);
        }
        cut_by_common_rule(line, text);
        return line;
    }

  private:
    TextKind kind_;
    bool in_pem_ = false;
    bool continued_ = false;            // the next line belongs to a masked value
    std::optional<std::size_t> block_;  // of a masked YAML value: its key's indentation

    void cut_pem(std::string& line) {
        const std::size_t begin = line.find("-----BEGIN");
        const std::size_t word = line.find("PRIVATE KEY", begin);
        if (begin == std::string::npos || word == std::string::npos) {
            return;
        }
        const std::size_t end = line.find("-----END", word);
        in_pem_ = end == std::string::npos;
        const std::size_t rest = in_pem_ ? end : line.find("-----", end + 8);
        const std::string after = rest == std::string::npos ? "" : line.substr(rest + 5);
        line = line.substr(0, begin) + std::string(kKeyLeftOut) + after;
    }

    // What `config render` and `diff` hide is hidden here too, with the separators of this kind.
    void cut_by_common_rule(std::string& line, std::string_view original) {
        const auto value = kind_ != TextKind::log || is_suspicious(line)
                               ? begin_of_secret_value(line, kind_)
                               : std::string::npos;
        auto shown = value == std::string::npos
                         ? document::without_secret(line)
                         : line.substr(0, value) + std::string(document::kSecretShown);
        if (shown == line) {
            return;
        }
        if (shown.ends_with(document::kSecretShown)) {
            note_masked_value(original);
        }
        boost::replace_all(shown, document::kSecretShown, SecretMask::kMasked);
        line = std::move(shown);
    }

    void note_masked_value(std::string_view original) {
        if (kind_ == TextKind::yaml) {
            block_ = indentation(original);
        } else {
            continued_ = continues(original);
        }
    }

    void cut(std::string& line, std::string_view original) {
        // Each cuts off what follows; one before that is another one's to find.
        bool masked = cut_secret(line, secret_assignment());
        masked = cut_secret(line, secret_option()) || masked;
        masked = (kind_ == TextKind::properties && cut_secret(line, secret_property())) || masked;
        if (masked) {
            note_masked_value(original);
        }
        line =
            boost::regex_replace(line, url_user(), "$1" + std::string(SecretMask::kMasked) + "@");
    }
};

// A text whose beginning was cut off may begin inside a private key.
std::string_view after_torn_key(std::string_view text) {
    const std::size_t end = text.find("PRIVATE KEY-----");
    const std::size_t begin = text.rfind("-----", end);
    if (end == std::string_view::npos || begin == std::string_view::npos ||
        !text.substr(begin).starts_with("-----END")) {
        return text;
    }
    return text.substr(end + std::string_view("PRIVATE KEY-----").size());
}

}  // namespace

SecretMask::SecretMask(std::vector<std::string> known) : known_(std::move(known)) {
    std::erase_if(known_, [](const std::string& secret) { return secret.size() < kShortestKnown; });
    std::ranges::sort(known_, std::greater<>(), &std::string::size);
}

std::string SecretMask::without_known(std::string text) const {
    for (const std::string& secret : known_) {
        if (text.contains(secret)) {  // This search is many times faster than Boost's.
            boost::replace_all(text, secret, kMasked);
        }
    }
    return text;
}

std::string SecretMask::mask(std::string_view text, TextKind kind) const {
    if (kind == TextKind::json) {
        if (auto masked = mask_json(text, true)) {
            return *std::move(masked);
        }
    }
    return mask_lines(after_torn_key(text), kind);
}

std::string SecretMask::mask_lines(std::string_view text, TextKind kind) const {
    std::string out;
    LineMask mask_line(kind);
    while (!text.empty()) {
        const std::size_t end = std::min(text.find('\n'), text.size());
        const std::string_view line = text.substr(0, end);
        if (auto entry = line.starts_with('{') ? mask_json(line, false) : std::nullopt) {
            out += *entry;
        } else {
            try {
                if (auto masked = mask_line(line)) {
                    out += *masked + '\n';
                }
            } catch (const std::runtime_error&) {
                // Boost.Regex gave up on the line, so nobody knows what is in it.
                out += std::string(kMasked) + '\n';
            }
        }
        text.remove_prefix(std::min(end + 1, text.size()));
    }
    return without_known(std::move(out));
}

std::optional<std::string> SecretMask::mask_json(std::string_view text, bool pretty) const {
    auto value = parse_json(text, {.bytes = kMaxJson, .depth = 64});
    if (!value) {
        return std::nullopt;
    }
    mask_value(*value);
    return to_json(*value, pretty) + '\n';
}

void SecretMask::mask_value(Json::Value& value) const {
    if (value.isString()) {
        std::string text = mask_lines(value.asString(), TextKind::log);
        if (text.ends_with('\n')) {
            text.pop_back();
        }
        value = std::move(text);
    } else if (value.isArray()) {
        for (Json::Value& item : value) {
            mask_value(item);
        }
    } else if (value.isObject()) {
        for (const std::string& name : value.getMemberNames()) {
            if ((boost::regex_search(name, secret_key()) || document::is_secret(name)) &&
                !value[name].isNull()) {
                value[name] = std::string(kMasked);
            } else {
                mask_value(value[name]);
            }
        }
    }
}

// Line by line, since Kafka logs its whole configuration as one message.
std::string log_text_without_secrets(const std::string& text) {
    if (text.contains("PRIVATE KEY-----")) {
        return document::without_secret(text);
    }
    std::vector<std::string> lines;
    for (const auto line : split(text, '\n')) {
        lines.push_back(document::without_secret(std::string(line)));
    }
    return join(lines, "\n");
}

}  // namespace ballast
