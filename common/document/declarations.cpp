#include "common/document/declarations.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>

#include <tuple>
#include "common/base/alphanumeric.hpp"
#include "common/base/collect.hpp"
#include "common/base/parse_number.hpp"
#include "common/base/text.hpp"
#include "common/base/units.hpp"
#include "common/yaml/yaml.hpp"

namespace ballast::document {
namespace {

// Builds one entry in flow style. A member that has its default is left out.
class FlowMap {
  public:
    FlowMap& text(std::string_view key, const std::string& value) {
        return value.empty() ? *this : add(key, yaml::quote(value));
    }
    FlowMap& number(std::string_view key, int value) {
        return value == 0 ? *this : add(key, std::to_string(value));
    }
    FlowMap& flag(std::string_view key, bool value) { return value ? add(key, "true") : *this; }
    FlowMap& texts(std::string_view key, std::vector<std::string> values) {
        std::ranges::transform(values, values.begin(), yaml::quote);
        return values.empty() ? *this : add(key, "[" + join(values, ", ") + "]");
    }
    FlowMap& list(std::string_view key, const std::vector<std::string>& items) {
        for (const auto& item : items) {
            leaves[fmt::format("{} {}", key, item)] = "declared";
        }
        return items.empty() ? *this : append(key, "[" + join(items, ", ") + "]");
    }
    FlowMap& map(std::string_view key, const TextMap& values) {
        FlowMap inner;
        for (const auto& [name, value] : values) {
            inner.append(yaml::quote(name), yaml::quote(value));
            leaves[fmt::format("{}.{}", key, name)] = value;
        }
        return values.empty() ? *this : append(key, inner.str());
    }
    std::string str() const { return "{" + join(members_, ", ") + "}"; }

    TextMap leaves;  // Each value has its path, such as config.retention.ms.

  private:
    std::vector<std::string> members_;

    FlowMap& add(std::string_view key, std::string_view value) {
        leaves[std::string(key)] = value;
        return append(key, value);
    }
    FlowMap& append(std::string_view key, std::string_view value) {
        members_.push_back(fmt::format("{}: {}", key, value));
        return *this;
    }
};

FlowMap entry_of(const DeclaredTopic& topic) {
    return FlowMap()
        .text("name", topic.name)
        .number("partitions", topic.partitions)
        .number("replicas", topic.replicas)
        .map("config", topic.config)
        .map("confirm", topic.confirm)
        .flag("delete", topic.is_deleted);
}

FlowMap entry_of(const DeclaredGroup& group) {
    return FlowMap()
        .text("name", group.name)
        .map("config", group.config)
        .map("confirm", group.confirm);
}

FlowMap entry_of(const DeclaredAcl& acl) {
    return FlowMap()
        .text("user", acl.user)
        .texts("operations", acl.operations)
        .texts("topics", acl.topics)
        .texts("groups", acl.groups)
        .texts("transactionalIds", acl.transactional_ids)
        .flag("cluster", acl.cluster)
        .flag("prefix", acl.prefix)
        .text("host", acl.host)
        .flag("deny", acl.deny)
        .flag("delete", acl.is_deleted);
}

FlowMap quota_entity(const DeclaredQuota& quota) {
    return FlowMap().text("user", quota.user).text("client", quota.client).text("ip", quota.ip);
}

FlowMap entry_of(const DeclaredQuota& quota) {
    return quota_entity(quota).map("limits", quota.limits).flag("delete", quota.is_deleted);
}

FlowMap entry_of(const DeclaredUser& user) {
    const auto acls = to_vector(user.acls, [&](const auto& acl) { return entry_of(acl).str(); });
    return FlowMap()
        .text("name", user.name)
        .text("authentication", user.authentication)
        .text("listener", user.listener)
        .text("passwordFile", user.password_file)
        .list("acls", acls)
        .map("quotas", user.quotas)
        .map("confirm", user.confirm)
        .flag("delete", user.is_deleted);
}

template <class Entry>
std::string section_text(std::string_view key, const std::vector<Entry>& entries) {
    auto out = entries.empty() ? std::string() : fmt::format("{}:\n", key);
    for (const auto& entry : entries) {
        out += fmt::format("  - {}\n", entry_of(entry).str());
    }
    return out;
}

// Each entry, by its key and by what tells it from others with that key.
std::map<std::pair<std::string, std::string>, FlowMap> entries_by_identity(
    const Declarations& declared) {
    std::map<std::pair<std::string, std::string>, FlowMap> entries;
    for (const auto& topic : declared.topics) {
        entries[{"topics." + topic.name, ""}] = entry_of(topic);
    }
    for (const auto& user : declared.users) {
        entries[{"users." + user.name, ""}] = entry_of(user);
    }
    for (const auto& acl : declared.acls) {
        entries[{"acls", entry_of(acl).str()}] = entry_of(acl);
    }
    for (const auto& quota : declared.quotas) {
        entries[{"quotas", quota_entity(quota).str()}] = entry_of(quota);
    }
    for (const auto& group : declared.groups) {
        entries[{"groups." + group.name, ""}] = entry_of(group);
    }
    return entries;
}

// An entry that is added or removed is shown whole, but its ACLs only by their number.
std::string describe_change(const std::string& key, const FlowMap& before, const FlowMap& after) {
    std::vector<std::string> parts;
    if (before.leaves.empty() || after.leaves.empty()) {
        auto leaves = (after.leaves.empty() ? before : after).leaves;
        const auto acls =
            std::erase_if(leaves, [](const auto& one) { return one.first.starts_with("acls "); });
        leaves.erase("name");
        for (const auto& [path, value] : leaves) {
            parts.push_back(fmt::format("{}: {}", path, value));
        }
        if (acls > 0) {
            parts.push_back(fmt::format("{} in acls", acls));
        }
        const auto entry = parts.empty() ? "declared" : "{" + join(parts, ", ") + "}";
        return before.leaves.empty()
                   ? fmt::format("{}: (not declared) -> {}", key, entry)
                   : fmt::format("{}: {} -> (not declared{})", key, entry,
                                 key.contains('.') ? "; it is kept in Kafka" : "");
    }
    auto all = before.leaves;
    all.insert(after.leaves.begin(), after.leaves.end());
    for (const auto& leaf : all) {
        const auto value_in = [&](const FlowMap& entry) {
            return entry.leaves.contains(leaf.first) ? entry.leaves.at(leaf.first)
                                                     : "(not declared)";
        };
        if (value_in(before) != value_in(after)) {
            parts.push_back(
                fmt::format("{}: {} -> {}", leaf.first, value_in(before), value_in(after)));
        }
    }
    return fmt::format("{}: {}", key,
                       parts.empty() ? "another order of its ACLs" : join(parts, "; "));
}

// One code is written as a string, because the stored digests are those of this text.
std::string access_line(std::vector<std::string> codes) {
    for (auto& code : codes) {
        code = yaml::quote(code);
    }
    if (codes.size() > 1) {
        return fmt::format("confirmAccess: [{}]\n", join(codes, ", "));
    }
    return codes.empty() ? "" : fmt::format("confirmAccess: {}\n", codes.front());
}

}  // namespace

std::string to_yaml(const Declarations& declared) {
    return section_text("topics", declared.topics) + section_text("users", declared.users) +
           section_text("acls", declared.acls) + section_text("quotas", declared.quotas) +
           section_text("groups", declared.groups) + access_line(declared.confirm_access);
}

std::string confirm_line(const TextMap& confirm) {
    const auto entry = FlowMap().map("confirm", confirm).str();
    return entry.substr(1, entry.size() - 2);
}

std::vector<DeclarationChange> declaration_changes(const Declarations& from,
                                                   const Declarations& to) {
    auto before = entries_by_identity(from);
    auto after = entries_by_identity(to);
    auto all = before;
    all.insert(after.begin(), after.end());
    std::vector<DeclarationChange> changes;
    const auto text_of = [](const FlowMap& entry) {
        return entry.leaves.empty() ? "" : entry.str();
    };
    for (const auto& entry : all) {
        const auto& [key, name] = entry.first;
        const auto& [one, other] = std::tie(before[entry.first], after[entry.first]);
        if (text_of(one) != text_of(other)) {
            const bool keeps_quota =
                key == "quotas" && !one.leaves.empty() && !other.leaves.empty();
            changes.push_back(
                {key, text_of(one), text_of(other),
                 describe_change(keeps_quota ? fmt::format("{} {}", key, name) : key, one, other)});
        }
    }
    if (const auto one = join(from.confirm_access, ", "), other = join(to.confirm_access, ", ");
        one != other) {
        changes.push_back(
            {"confirmAccess", one, other,
             fmt::format("confirmAccess: {} -> {}", one.empty() ? "(not declared)" : one,
                         other.empty() ? "(not declared)" : other)});
    }
    return changes;
}

bool is_plain_user_name(std::string_view name) {
    constexpr std::size_t kLongest = 64;
    return !name.empty() && name.size() <= kLongest && !name.starts_with('.') &&
           is_alphanumeric_or(name, "._-");
}

double quota_amount(std::string_view text) {
    for (const std::string_view unit : {"%", "/s", "B"}) {
        if (text.ends_with(unit)) {
            text.remove_suffix(unit.size());
        }
    }
    if (const auto number = parse_number<double>(text)) {
        return std::isfinite(*number) ? *number : -1;
    }
    return static_cast<double>(parse_size(text).value_or(-1));
}

}  // namespace ballast::document
