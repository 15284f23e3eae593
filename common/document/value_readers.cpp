#include "common/document/value_readers.hpp"

#include <fmt/format.h>

#include <array>
#include <utility>

#include "common/base/text.hpp"
#include "common/base/units.hpp"
#include "common/document/listeners.hpp"

namespace ballast::document {
namespace {

using yaml::Kind;
using yaml::Node;

std::string_view name_of(Kind kind) {
    switch (kind) {
        case Kind::null:
            return "an empty value";
        case Kind::scalar:
            return "a single value";
        case Kind::sequence:
            return "a list";
        case Kind::map:
            return "a map";
    }
    return "something else";
}

bool wants(Kind wanted, const std::string& path, const Node& node, Reporter& out,
           const std::string& hint) {
    if (node.kind == wanted) {
        return true;
    }
    out.add(node.position, path,
            fmt::format("expected {}, not {}", name_of(wanted), name_of(node.kind)), hint);
    return false;
}

constexpr const char* kListenerHint =
    "use an entry like {name: external, port: 9094, type: name, advertised: "
    "\"broker-{id}.example.com:9094\"}";

// Kafka's mechanisms and Strimzi's types as Ballast spells them. An unknown name stays as it is.
std::string canonical_authentication(const std::string& name) {
    constexpr std::array<std::pair<std::string_view, std::string_view>, 3> kSynonyms{
        {{"none", ""}, {"tls", "mtls"}, {"oauth", "oauthbearer"}}};
    const auto lower = to_lower(name);
    for (const auto& [synonym, word] : kSynonyms) {
        if (lower == synonym) {
            return std::string(word);
        }
    }
    for (const auto& login : kLogins) {
        if (lower == login.word || lower == to_lower(login.mechanism)) {
            return std::string(login.word);
        }
    }
    return name;
}

// A name, or Strimzi's form {type: name}.
void read_authentication(std::string& into, const std::string& path, const Node& node,
                         Reporter& out) {
    const auto* type = node.find("type");
    if (node.kind == Kind::map && (type == nullptr || node.entries.size() > 1)) {
        out.add(node.position, path, "a map here must have the key 'type' and no other",
                "use {type: scram-sha-512}; OAuth settings belong under `oauth:`");
        return;
    }
    read_string(into, path, type == nullptr ? node : *type, out);
    into = canonical_authentication(into);
}

// One type, or a list of SASL mechanisms.
void read_authentications(Listener& into, const std::string& path, const Node& node,
                          Reporter& out) {
    if (node.kind != Kind::sequence) {
        read_authentication(into.authentication, path, node, out);
        return;
    }
    if (node.items.empty()) {
        out.add(node.position, path, "the list is empty",
                "list the SASL mechanisms, or use none for a listener without authentication");
    }
    for (std::size_t i = 0; i < node.items.size(); ++i) {
        read_authentication(i == 0 ? into.authentication : into.more_mechanisms.emplace_back(),
                            fmt::format("{}[{}]", path, i), node.items[i], out);
    }
}

void read_broker_addresses(Listener& into, const std::string& path, const Node& node,
                           Reporter& out) {
    constexpr const char* kHint = "use entries like {id: 0, advertised: \"192.0.2.17:9094\"}";
    if (!wants(Kind::sequence, path, node, out, kHint)) {
        return;
    }
    for (std::size_t i = 0; i < node.items.size(); ++i) {
        const auto& item = node.items[i];
        const auto place = fmt::format("{}[{}]", path, i);
        const auto* const id = item.find("id");
        const auto* const address = item.find("advertised");
        if (id == nullptr || address == nullptr || item.entries.size() != 2) {
            out.add(item.position, place,
                    "an entry must have the keys id and advertised, and no other", kHint);
            continue;
        }
        int broker = 0;
        read_integer(broker, place + ".id", *id, out);
        if (into.brokers.contains(broker)) {
            out.add(id->position, place + ".id", fmt::format("broker {} appears twice", broker),
                    "give each broker one entry");
        }
        read_string(into.brokers[broker], place + ".advertised", *address, out);
    }
}

void read_of_listener(Listener& into, const std::string& listener, const yaml::Entry& entry,
                      Reporter& out) {
    static const std::vector<std::string> kKeys{"name",       "port",         "type",
                                                "advertised", "tls",          "authentication",
                                                "bootstrap",  "certificates", "brokers"};
    const auto path = listener + "." + entry.key;
    if (entry.key == "port") {
        read_integer(into.port, path, entry.value, out);
    } else if (entry.key == "name") {
        read_string(into.name, path, entry.value, out);
    } else if (entry.key == "type") {
        read_string(into.type, path, entry.value, out);
    } else if (entry.key == "advertised") {
        read_string(into.advertised, path, entry.value, out);
    } else if (entry.key == "tls") {
        read_boolean(into.tls, path, entry.value, out);
    } else if (entry.key == "authentication") {
        read_authentications(into, path, entry.value, out);
    } else if (entry.key == "bootstrap") {
        read_string(into.bootstrap, path, entry.value, out);
    } else if (entry.key == "certificates") {
        read_string(into.certificates, path, entry.value, out);
    } else if (entry.key == "brokers") {
        read_broker_addresses(into, path, entry.value, out);
    } else {
        const auto near = nearest(entry.key, kKeys);
        out.add(entry.position, path, "unknown key",
                near ? fmt::format("did you mean {}.{}?", listener, *near)
                     : "valid keys are " + join(kKeys, ", "));
    }
}

}  // namespace

void read_string(std::string& into, const std::string& path, const Node& node, Reporter& out) {
    if (wants(Kind::scalar, path, node, out, fmt::format("use {}: value", path))) {
        into = node.text;
    }
}

void read_level(std::string& into, const std::string& path, const Node& node, Reporter& out) {
    read_string(into, path, node, out);
    into = to_upper(into);
}

void read_format(std::string& into, const std::string& path, const Node& node, Reporter& out) {
    read_string(into, path, node, out);
    into = to_lower(into);
}

void read_boolean(bool& into, const std::string& path, const Node& node, Reporter& out) {
    const auto text = node.kind == Kind::scalar ? to_lower(node.text) : std::string();
    const bool is_true = text == "true" || text == "yes";  // as YAML 1.1 has it
    if (!is_true && text != "false" && text != "no") {
        out.add(node.position, path, fmt::format("'{}' is neither true nor false", node.text),
                "use true or false");
        return;
    }
    into = is_true;
}

void read_integer(int& into, const std::string& path, const Node& node, Reporter& out) {
    if (!wants(Kind::scalar, path, node, out, "use a whole number like 3")) {
        return;
    }
    const auto digits = trim(node.text);
    const auto value = parse_integer(digits);
    const bool octal = digits.size() > 1 && digits.front() == '0';
    if (!value || octal || *value < -1'000'000 || *value > 1'000'000) {
        out.add(node.position, path, fmt::format("'{}' is not a whole number", node.text),
                "use a whole number like 3");
        return;
    }
    into = static_cast<int>(*value);
}

void read_size(std::optional<std::int64_t>& into, const std::string& path, const Node& node,
               Reporter& out) {
    if (!wants(Kind::scalar, path, node, out, "use a size like 512Mi")) {
        return;
    }
    const auto size = parse_size(node.text);
    if (!size) {
        out.add(node.position, path, fmt::format("'{}' is not a size", node.text),
                "use a number and a unit, like 512Mi or 1.5Gi");
        return;
    }
    into = *size;
}

Result<std::int64_t> parse_heap(std::string_view text) {
    TRY(const auto size, parse_size(text));
    return text.contains('.') ? size / kMebi * kMebi : size;
}

void read_heap_size(std::optional<std::int64_t>& into, const std::string& path, const Node& node,
                    Reporter& out) {
    read_size(into, path, node, out);
    if (const auto heap = parse_heap(node.text)) {
        into = *heap;
    }
}

void read_strings(std::vector<std::string>& into, const std::string& path, const Node& node,
                  Reporter& out) {
    if (!wants(Kind::sequence, path, node, out, fmt::format("use {}: [a, b]", path))) {
        return;
    }
    into.clear();
    for (std::size_t i = 0; i < node.items.size(); ++i) {
        const auto& item = node.items[i];
        if (wants(Kind::scalar, fmt::format("{}[{}]", path, i), item, out,
                  "each element of the list must be a single value")) {
            into.push_back(item.text);
        }
    }
}

void read_map(std::map<std::string, std::string>& into, const std::string& path, const Node& node,
              Reporter& out) {
    if (node.kind == Kind::null) {
        return;
    }
    if (!wants(Kind::map, path, node, out, fmt::format("use {}: {{key: value}}", path))) {
        return;
    }
    for (const auto& entry : node.entries) {
        const auto key = fmt::format("{}.{}", path, entry.key);
        if (entry.value.kind == Kind::scalar) {
            into[entry.key] = entry.value.text;
        } else if (entry.value.kind == Kind::sequence) {
            out.add(entry.value.position, key, "expected a single value, not a list",
                    "separate the elements with commas in one string: \"a,b\"");
        } else if (entry.value.kind == Kind::map) {
            out.add(entry.value.position, key, "expected a single value, not a map",
                    "use the full key with its dots: a.b.c: value");
        } else {
            out.add(entry.position, key, "has no value",
                    "set a value (\"\" for an empty one), or remove the key");
        }
    }
}

void read_listeners(std::vector<Listener>& into, const std::string& path, const Node& node,
                    Reporter& out) {
    if (!wants(Kind::sequence, path, node, out, kListenerHint)) {
        return;
    }
    into.clear();
    for (const auto& item : node.items) {
        const auto place = fmt::format("{}[{}]", path, into.size());
        auto& listener = into.emplace_back();
        if (wants(Kind::map, place, item, out, kListenerHint)) {
            for (const auto& entry : item.entries) {
                read_of_listener(listener, place, entry, out);
            }
        }
    }
}

}  // namespace ballast::document
