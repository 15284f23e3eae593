#include "common/document/config_keys.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cstdint>
#include <limits>

#include "common/base/parse_number.hpp"
#include "common/base/text.hpp"

namespace ballast::document {

namespace embedded {
extern const std::string_view kKafkaKeys;
extern const std::string_view kZooKeeperKeys;
}  // namespace embedded

namespace {

constexpr std::array<std::string_view, 8> kMinors{"3.7", "3.8", "3.9", "4.0",
                                                  "4.1", "4.2", "4.3", "4.4"};
constexpr std::string_view kDefaultMinor = "3.9";

// What Kafka's own plug-ins and Ballast read, which stands in no ConfigDef of the broker.
constexpr std::array kOfPlugIns{
    ConfigKey{"allow.everyone.if.no.acl.found", "boolean", "", ""},
    ConfigKey{"authorizer.zookeeper.*", "string", "", ""},
    ConfigKey{"ballast.environment.file", "string", "", ""},
    ConfigKey{"ballast.principal.mapping", "string", "strict|legacy", ""},
    ConfigKey{"kafka.csv.metrics.*", "string", "", ""},
    ConfigKey{"metrics.context.*", "string", "", ""},
    ConfigKey{"metrics.jmx.*", "string", "", ""},
    ConfigKey{"rlmm.config.*", "string", "", ""},
    ConfigKey{"rsm.config.*", "string", "", ""},
    ConfigKey{"super.users", "string", "", ""},
};

// The settings of topics that have no synonym with another name, from LogConfig of 3.9 and 4.4.
constexpr std::array kOtherTopicKeys{"compression.gzip.level",
                                     "compression.lz4.level",
                                     "compression.type",
                                     "compression.zstd.level",
                                     "errors.deadletterqueue.group.enable",
                                     "follower.replication.throttled.replicas",
                                     "internal.segment.bytes",
                                     "leader.replication.throttled.replicas",
                                     "max.decompressed.message.bytes",
                                     "min.insync.replicas",
                                     "remote.log.copy.disable",
                                     "remote.log.delete.on.disable",
                                     "remote.storage.enable",
                                     "unclean.leader.election.enable"};

// "name type [allowed] [@minors]"
ConfigKey parse_row(std::string_view line) {
    ConfigKey key;
    const auto words = split(line, ' ');
    key.name = words[0];
    key.type = words[1];
    for (const auto word : std::span(words).subspan(2)) {
        (word.starts_with('@') ? key.minors : key.allowed) =
            word.starts_with('@') ? word.substr(1) : word;
    }
    return key;
}

std::string nearest_minor(std::string_view version) {
    const auto parts = split(version, '.');
    if (parts.size() < 2) {
        return std::string(kDefaultMinor);
    }
    const auto minor = fmt::format("{}.{}", parts[0], parts[1]);
    const auto at = std::ranges::find(kMinors, minor);
    return std::string(at != kMinors.end()  ? *at
                       : minor < kMinors[0] ? kMinors.front()
                                            : kMinors.back());
}

// "listener.name.clients.scram-sha-256.sasl.jaas.config": what stands behind the listener's name
// and, for SASL, the mechanism's. Empty for other keys.
std::string_view without_listener(std::string_view key) {
    constexpr std::string_view kPrefix = "listener.name.";
    if (!key.starts_with(kPrefix)) {
        return {};
    }
    key.remove_prefix(kPrefix.size());
    key.remove_prefix(std::min(key.size(), key.find('.') + 1));
    const auto mechanism = key.find('.');
    return mechanism != std::string_view::npos && key.substr(mechanism).starts_with(".sasl.")
               ? key.substr(mechanism + 1)
               : key;
}

struct Bounds {
    std::int64_t least;
    std::int64_t most;
};

Bounds bounds_of_type(std::string_view type) {
    const auto of = []<class T>(T) {
        return Bounds{std::numeric_limits<T>::min(), std::numeric_limits<T>::max()};
    };
    return type == "int"     ? of(std::int32_t{})
           : type == "short" ? of(std::int16_t{})
                             : of(std::int64_t{});
}

// "0..0.5", "1..", "-1": whether a value lies in it.
template <class T>
bool lies_in(T value, std::string_view range) {
    const auto dots = range.find("..");
    const auto least = parse_number<T>(range.substr(0, dots));
    if (dots == std::string_view::npos) {
        return value == least;
    }
    const auto most = parse_number<T>(range.substr(dots + 2));
    return (!least || value >= *least) && (!most || value <= *most);
}

template <class T>
bool is_allowed(T value, std::string_view allowed) {
    const auto ranges = split(allowed, ',');
    return allowed.empty() || std::ranges::any_of(ranges, [&](std::string_view range) {
               return lies_in(value, range);
           });
}

// "-1,1..9": "-1 or 1 to 9".
std::string in_words(std::string_view allowed) {
    std::vector<std::string> parts;
    for (const auto range : split(allowed, ',')) {
        const auto dots = range.find("..");
        const auto most = dots == std::string_view::npos ? "" : range.substr(dots + 2);
        parts.push_back(dots == std::string_view::npos ? std::string(range)
                        : most.empty() ? fmt::format("{} or more", range.substr(0, dots))
                                       : fmt::format("{} to {}", range.substr(0, dots), most));
    }
    return join(parts, ", or ");
}

std::optional<ValueProblem> whole_number_problem(const ConfigKey& key, std::string_view value) {
    const auto digits = value.starts_with('+') ? value.substr(1) : value;  // as Integer.parseInt
    const auto number = parse_integer(digits);
    const auto [least, most] = bounds_of_type(key.type);
    const auto message = fmt::format("'{}' is not a valid integer for this key", value);
    if (number && *number > most) {
        return ValueProblem{message, fmt::format("use at most {}", most)};
    }
    if (!number || *number < least || !is_allowed(*number, key.allowed)) {
        return ValueProblem{message, key.allowed.empty()
                                         ? "use digits only, like 1000"
                                         : fmt::format("use {}", in_words(key.allowed))};
    }
    return std::nullopt;
}

std::optional<ValueProblem> fraction_problem(const ConfigKey& key, std::string_view value) {
    const auto number = parse_number<double>(value);
    if (number && is_allowed(*number, key.allowed)) {
        return std::nullopt;
    }
    return ValueProblem{fmt::format("'{}' is not a valid number for this key", value),
                        key.allowed.empty() ? "use a number like 0.5"
                                            : fmt::format("use {}", in_words(key.allowed))};
}

std::optional<ValueProblem> word_problem(const ConfigKey& key, std::string_view value) {
    const auto words = split(key.allowed, '|');
    const auto given = key.type != "list" ? std::vector{value}
                       : value.empty()    ? std::vector<std::string_view>{}
                                          : split(value, ',');
    for (const auto word : given) {
        if (std::ranges::find(words, trim(word)) == words.end()) {
            return ValueProblem{
                fmt::format("'{}' is not a valid value for this key", trim(word)),
                fmt::format("use {}", join(std::vector<std::string>(words.begin(), words.end()),
                                           key.type == "list" ? " and/or " : " or "))};
        }
    }
    return std::nullopt;
}

// "3.8", "3.8-IV0", "0.10.2-IV0": a release knows its own and those before it.
std::optional<ValueProblem> version_problem(std::string_view minor, std::string_view value) {
    const auto numbers = [](std::string_view text) {
        std::vector<std::int64_t> out;
        for (const auto part : split(text.substr(0, text.find('-')), '.')) {
            out.push_back(parse_integer(part).value_or(std::numeric_limits<std::int64_t>::max()));
        }
        out.resize(2);
        return out;
    };
    if (numbers(value) <= numbers(minor)) {
        return std::nullopt;
    }
    return ValueProblem{fmt::format("'{}' is not a version that Kafka {} supports", value, minor),
                        fmt::format("use {} or an earlier version", minor)};
}

bool is_in_any_kafka(std::string_view key) {
    return !key.contains('\n') && embedded::kKafkaKeys.contains(fmt::format("\n{} ", key));
}

// Keys are often copied from environment variables and from other tools' files.
std::string in_usual_spelling(std::string_view key) {
    auto out = to_lower(key);
    std::ranges::replace_if(out, [](char c) { return c == '_' || c == '-'; }, '.');
    return out;
}

// Whether they differ in one place, by at most two characters.
bool differs_by_slip(std::string_view one, std::string_view other) {
    while (!one.empty() && !other.empty() && one.front() == other.front()) {
        one.remove_prefix(1);
        other.remove_prefix(1);
    }
    while (!one.empty() && !other.empty() && one.back() == other.back()) {
        one.remove_suffix(1);
        other.remove_suffix(1);
    }
    return std::max(one.size(), other.size()) <= 2;
}

}  // namespace

const ConfigKey* ConfigKeys::look_up(std::string_view key) const {
    const auto at = std::ranges::lower_bound(keys_, key, {}, &ConfigKey::name);
    if (at != keys_.end() && at->name == key) {
        return &*at;
    }
    const auto prefix = std::ranges::find_if(prefixes_, [&](const ConfigKey& known) {
        return key.starts_with(known.name.substr(0, known.name.size() - 1));
    });
    return prefix == prefixes_.end() ? nullptr : &*prefix;
}

ConfigKeys::ConfigKeys(Role role, std::string_view kafka_version)
    : minor_(nearest_minor(kafka_version)) {
    const bool kafka = role == Role::kafka;
    if (kafka) {
        keys_.assign(kOfPlugIns.begin(), kOfPlugIns.end());
    }
    for (const auto line : split(kafka ? embedded::kKafkaKeys : embedded::kZooKeeperKeys, '\n')) {
        if (line.empty() || line.starts_with('#')) {
            continue;
        }
        const auto key = parse_row(line);
        const auto minors = split(key.minors, ',');
        if (key.minors.empty() || std::ranges::find(minors, minor_) != minors.end()) {
            keys_.push_back(key);
        }
    }
    const auto whole = std::ranges::partition(
        keys_, [](const ConfigKey& key) { return !key.name.ends_with('*'); });
    prefixes_.assign(whole.begin(), whole.end());
    keys_.erase(whole.begin(), whole.end());
    std::ranges::sort(keys_, {}, &ConfigKey::name);
}

const ConfigKey* ConfigKeys::find(std::string_view key) const {
    const auto general = without_listener(key);
    return look_up(general.empty() ? key : general);
}

std::optional<std::string> ConfigKeys::nearest_to(std::string_view key) const {
    constexpr std::size_t kLongest = 100;  // the time to compare grows with the length
    const auto general = without_listener(key);
    const auto word = general.empty() ? key : general;
    if (word.size() > kLongest) {
        return std::nullopt;
    }
    std::vector<std::string> names;
    for (const auto& known : keys_) {
        if (known.type != "topic") {
            names.emplace_back(known.name);
        }
    }
    const auto near = nearest(word, names);
    return near ? std::optional(std::string(key.substr(0, key.size() - word.size())) + *near)
                : std::nullopt;
}

std::optional<std::string> ConfigKeys::misspelled(std::string_view key, bool may_be_foreign) const {
    const auto general = without_listener(key);
    const auto word = general.empty() ? key : general;
    const std::string listener(key.substr(0, key.size() - word.size()));
    if (is_in_any_kafka(word)) {
        return std::nullopt;
    }
    const auto given = in_usual_spelling(word);
    const auto same = std::ranges::find(
        keys_, given, [](const ConfigKey& known) { return in_usual_spelling(known.name); });
    if (same != keys_.end()) {
        return listener + std::string(same->type == "topic" ? same->allowed : same->name);
    }
    auto near = nearest_to(key);
    if (!near) {
        return std::nullopt;
    }
    const auto meant = in_usual_spelling(near->substr(listener.size()));
    if (given.ends_with("." + meant) || given.starts_with(meant + ".")) {
        return std::nullopt;  // Plugins name their keys after Kafka's.
    }
    const bool is_slip = differs_by_slip(given, meant);
    const bool begins_alike = split(given, '.').front() == split(meant, '.').front();
    const bool is_near = may_be_foreign ? is_slip && (begins_alike || !given.contains('.'))
                                        : is_slip || begins_alike;
    return is_near ? near : std::nullopt;
}

std::optional<ValueProblem> ConfigKeys::problem_with(const ConfigKey& key,
                                                     std::string_view value) const {
    value = trim(value);
    if (key.type == "boolean") {
        const auto word = to_lower(value);
        return word == "true" || word == "false"
                   ? std::nullopt
                   : std::optional(
                         ValueProblem{fmt::format("'{}' is neither true nor false", value),
                                      "use true or false"});
    }
    if (key.type == "int" || key.type == "short" || key.type == "long") {
        return whole_number_problem(key, value);
    }
    if (key.type == "double") {
        return fraction_problem(key, value);
    }
    if (key.type == "version") {
        return version_problem(minor_, value);
    }
    return key.allowed.empty() || key.type == "topic" ? std::nullopt : word_problem(key, value);
}

std::optional<ValueProblem> ConfigKeys::topic_problem(std::string_view key,
                                                      std::string_view value) const {
    const auto* known = look_up(key);
    if (known != nullptr && known->type == "topic") {
        known = look_up(known->allowed);
    } else if (std::ranges::count(kOtherTopicKeys, key) == 0) {
        constexpr std::size_t kLongest = 100;
        std::vector<std::string> names(kOtherTopicKeys.begin(), kOtherTopicKeys.end());
        for (const auto& other : keys_) {
            if (other.type == "topic") {
                names.emplace_back(other.name);
            }
        }
        const auto near = nearest(key.substr(0, kLongest), names);
        return ValueProblem{fmt::format("unknown topic setting in Kafka {}", minor_),
                            near ? fmt::format("did you mean {}?", *near)
                                 : "see \"Topic Configs\" in the Kafka documentation"};
    }
    if (known == nullptr || known->type == "double") {
        return std::nullopt;
    }
    const bool has_words = known->type == "list" || known->type == "string";
    return problem_with({key, known->type, has_words ? known->allowed : "", ""}, value);
}

}  // namespace ballast::document
