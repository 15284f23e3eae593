#include "coordinator/platform/hosts/hosts_file.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "common/base/marked_text.hpp"
#include "common/base/text.hpp"
#include "common/document/schema.hpp"
#include "common/net/address.hpp"
#include "common/yaml/yaml.hpp"

namespace ballast {
namespace {

using document::Reporter;

constexpr const char* kExample = "for example, hosts: {a: {address: kafka-a.example}, b: ...}";
constexpr std::size_t kLongestName = 63;
constexpr std::string_view kOperator = "operator";  // whose archive has this name

class HostsReader {
  public:
    explicit HostsReader(const std::string& file) : out_(file) {}

    Machines read(const yaml::Node& root) {
        for (const auto& entry : root.entries) {
            if (entry.key == "hosts") {
                read_hosts(entry.value);
            } else if (entry.key == "coordinator") {
                machines_.coordinator = text_of(entry.value, "coordinator");
                coordinator_at_ = entry.value.position;
            } else {
                out_.add(entry.position, entry.key, "unknown key",
                         "valid keys are hosts and coordinator");
            }
        }
        if (machines_.all.empty()) {
            out_.add({1, 1}, "hosts", "no hosts are defined", kExample);
        } else if (machines_.coordinator.empty()) {
            machines_.coordinator = machines_.all.front().name;
        } else if (std::ranges::count(machines_.all, machines_.coordinator, &Machine::name) == 0) {
            out_.add(coordinator_at_, "coordinator",
                     fmt::format("'{}' is not defined under hosts", machines_.coordinator),
                     "use the name of one of the hosts");
        }
        return std::move(machines_);
    }

    std::vector<document::Problem>& problems() { return out_.problems(); }
    void add(const yaml::Failure& failure) {
        out_.add(failure.position, "", failure.message,
                 failure.hint.empty() ? kExample : failure.hint);
    }

  private:
    Reporter out_;
    Machines machines_;
    yaml::Position coordinator_at_;

    std::string text_of(const yaml::Node& node, const std::string& key) {
        if (node.kind == yaml::Kind::scalar && !trim(node.text).empty()) {
            return std::string(trim(node.text));
        }
        out_.add(node.position, key, "must be a non-empty string", "specify a single value");
        return {};
    }

    void read_hosts(const yaml::Node& hosts) {
        if (hosts.kind != yaml::Kind::map) {
            out_.add(hosts.position, "hosts", "must be a map", kExample);
            return;
        }
        for (const auto& entry : hosts.entries) {
            const auto key = "hosts." + entry.key;
            if (!is_host_name(entry.key)) {
                out_.add(
                    entry.position, key, "is not a valid host name",
                    "use at most 63 characters from a-z, 0-9 and -; the name operator is reserved");
            } else if (entry.value.kind != yaml::Kind::map) {
                out_.add(entry.value.position, key, "must be a map", kExample);
            } else {
                read_machine(entry, key);
            }
        }
    }

    void read_machine(const yaml::Entry& entry, const std::string& key) {
        Machine machine{.name = entry.key, .line = entry.position.line};
        for (const auto& member : entry.value.entries) {
            const auto path = key + "." + member.key;
            if (member.key == "address") {
                machine.address = text_of(member.value, path);
                check(machine.address, path, member.value.position);
            } else if (member.key == "rack") {
                machine.rack = text_of(member.value, path);
            } else if (member.key == "nodes") {
                read_nodes(member.value, path, machine.nodes);
            } else {
                out_.add(member.position, path, "unknown key",
                         "valid keys are address, rack and nodes");
            }
        }
        if (entry.value.find("address") == nullptr) {
            out_.add(entry.position, key, "has no address",
                     "set address to the hostname or IP address at which the other hosts reach it");
        }
        machines_.all.push_back(std::move(machine));
    }

    void check(const std::string& address, const std::string& path, yaml::Position position) {
        if (address.empty()) {
            return;
        }
        const auto valid = check_address(address);
        const auto same = std::ranges::find(machines_.all, address, &Machine::address);
        if (!valid) {
            out_.add(position, path, valid.error().message,
                     "use an IP address or a hostname, without a port");
        } else if (is_loopback(address) || address == "localhost") {
            out_.add(position, path, "the other hosts cannot connect to " + address,
                     "use an address at which they can reach this host");
        } else if (same != machines_.all.end()) {
            out_.add(position, path,
                     fmt::format("{} is also the address of {}", address, same->name),
                     "each host needs its own address");
        }
    }

    void read_nodes(const yaml::Node& list, const std::string& path,
                    std::vector<std::string>& nodes) {
        if (list.kind != yaml::Kind::sequence || list.items.empty()) {
            out_.add(list.position, path, "must be a non-empty list of nodes",
                     "for example, [zookeeper-1, kafka-0]");
            return;
        }
        for (const auto& item : list.items) {
            nodes.push_back(text_of(item, path));
        }
    }
};

std::size_t offset_of_line(std::string_view text, int line) {
    std::size_t offset = 0;
    for (int number = 1; number < line; ++number) {
        offset = text.find('\n', offset) + 1;
    }
    return offset;
}

// The end of the anchor, alias or unquoted name that starts at `from`.
std::size_t end_of_yaml_word(std::string_view text, std::size_t from) {
    return std::min(text.find_first_of(" \t\r\n,}", from), text.size());
}

// Skips spaces, line breaks and comments.
std::size_t next_yaml_word(std::string_view text, std::size_t from) {
    auto at = text.find_first_not_of(" \t\r\n", from);
    while (at != std::string_view::npos && text[at] == '#') {
        at = text.find_first_not_of(" \t\r\n", text.find('\n', at));
    }
    return std::min(at, text.size());
}

// Adds the key at the end of the document, before a trailing "---" or "...".
std::string add_coordinator_key(std::string text, const yaml::Node& root,
                                const std::string& value) {
    const auto first = offset_of_line(text, root.position.line);
    const auto marker = std::min(text.find("\n---", first), text.find("\n...", first));
    const auto at = marker == std::string::npos ? text.size() : marker + 1;
    const std::string indent(text.find_first_not_of(' ', first) - first, ' ');
    return text.insert(
        at, fmt::format("{}{}coordinator: {}\n", text[at - 1] == '\n' ? "" : "\n", indent, value));
}

// Replaces the name or alias after the key. An anchor, quotes and comments are kept.
std::string replace_coordinator_value(std::string text, const yaml::Entry& entry,
                                      const std::string& value) {
    const auto key = offset_of_line(text, entry.position.line) +
                     static_cast<std::size_t>(entry.position.column - 1);
    auto after = text.find(':', key) + 1;
    auto start = next_yaml_word(text, after);
    if (text[start] == '&') {
        after = end_of_yaml_word(text, start);
        start = next_yaml_word(text, after);
    }
    if (entry.value.kind == yaml::Kind::null &&
        (start == text.size() || text.find('\n', after) < start)) {
        return text.insert(after, " " + value);
    }
    if ((text[start] == '"' || text[start] == '\'') && !value.starts_with('"')) {
        return text.replace(start + 1, text.find(text[start], start + 1) - start - 1, value);
    }
    return text.replace(start, end_of_yaml_word(text, start) - start, value);
}

bool has_same_yaml_values(const yaml::Node& a, const yaml::Node& b) {
    return a.kind == b.kind && a.text == b.text &&
           std::ranges::equal(a.items, b.items, has_same_yaml_values) &&
           std::ranges::equal(a.entries, b.entries, [](const auto& left, const auto& right) {
               return left.key == right.key && has_same_yaml_values(left.value, right.value);
           });
}

}  // namespace

std::expected<Machines, std::vector<document::Problem>> read_hosts_file(std::string_view text,
                                                                        const std::string& file) {
    HostsReader reader(file);
    const auto root = yaml::parse(text);
    Machines machines;
    if (root) {
        machines = reader.read(*root);
    } else {
        reader.add(root.error());
    }
    if (!reader.problems().empty()) {
        return std::unexpected(std::move(reader.problems()));
    }
    return machines;
}

Result<std::string> with_coordinator(std::string_view text, const std::string& machine) {
    auto root = yaml::parse(text);
    if (!root || root->kind != yaml::Kind::map) {
        return std::string(text);
    }
    const auto value = yaml::quote(machine);
    const yaml::Node wanted{.kind = yaml::Kind::scalar, .text = machine};
    const auto entry = std::ranges::find(root->entries, "coordinator", &yaml::Entry::key);
    std::string edited;
    if (entry == root->entries.end()) {
        edited = add_coordinator_key(without_mark(text), *root, value);
        root->entries.push_back({.key = "coordinator", .value = wanted});
    } else if (has_same_yaml_values(entry->value, wanted)) {
        return std::string(text);
    } else {
        edited = replace_coordinator_value(without_mark(text), *entry, value);
        entry->value = wanted;
    }
    if (const auto result = yaml::parse(edited); !result || !has_same_yaml_values(*result, *root)) {
        return fail(ErrorKind::invalid,
                    fmt::format("cannot change the coordinator in the hosts file automatically, "
                                "because the edit would break the file or change another value; "
                                "set `coordinator: {}` in the file, then run the command again",
                                value));
    }
    return edited;
}

bool is_host_name(std::string_view text) {
    return text != kOperator && !text.empty() && text.size() <= kLongestName &&
           text.front() != '-' && std::ranges::all_of(text, [](char c) {
               return (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || c == '-';
           });
}

}  // namespace ballast
