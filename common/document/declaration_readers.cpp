#include "common/document/declaration_readers.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "common/base/setting_value.hpp"
#include "common/base/text.hpp"
#include "common/document/value_readers.hpp"

namespace ballast::document {
namespace {

template <class Entry>
struct EntryKey {
    const char* key;
    void (*read)(Entry&, const std::string& path, const yaml::Node&, Reporter&);
};

template <auto Read, auto Member, class Entry>
void into_member(Entry& entry, const std::string& path, const yaml::Node& node, Reporter& out) {
    Read(entry.*Member, path, node, out);
}

// "read" stands for [read].
void read_one_or_more(std::vector<std::string>& into, const std::string& path,
                      const yaml::Node& node, Reporter& out) {
    if (node.kind == yaml::Kind::scalar) {
        into = {node.text};
    } else {
        read_strings(into, path, node, out);
    }
}

// 0 stands for a number that is left out, so a file must not say it.
void read_positive(int& into, const std::string& path, const yaml::Node& node, Reporter& out) {
    into = 1;
    read_integer(into, path, node, out);
    if (into < 1) {
        out.add(node.position, path, fmt::format("{} is less than 1", into),
                "use 1 or more, or remove the key to get the broker default");
    }
}

void read_topic_settings(decltype(DeclaredTopic::config)& into, const std::string& path,
                         const yaml::Node& node, Reporter& out) {
    read_map(into, path, node, out);
    for (auto& [key, value] : into) {
        value = in_kafka_units(key, value);
    }
}

void read_user_authentication(std::string& into, const std::string& path, const yaml::Node& node,
                              Reporter& out) {
    read_string(into, path, node, out);
    into = to_lower(into) == "tls" ? "mtls" : to_lower(into);
}

template <class Entry, std::size_t N>
void read_entries(std::vector<Entry>& into, const std::array<EntryKey<Entry>, N>& keys,
                  const char* example, const std::string& path, const yaml::Node& node,
                  Reporter& out) {
    const auto hint = fmt::format("use a list of entries like {}", example);
    if (node.kind != yaml::Kind::sequence) {
        out.add(node.position, path, "expected a list", hint);
        return;
    }
    std::vector<std::string> names(N);
    std::ranges::transform(keys, names.begin(), &EntryKey<Entry>::key);
    for (const auto& item : node.items) {
        const auto place = fmt::format("{}[{}]", path, into.size());
        auto& entry = into.emplace_back();
        if (item.kind != yaml::Kind::map) {
            out.add(item.position, place, "expected a map", hint);
        }
        for (const auto& member : item.entries) {
            const auto key = place + "." + member.key;
            if (const auto at = std::ranges::find(names, member.key); at != names.end()) {
                keys[static_cast<std::size_t>(at - names.begin())].read(entry, key, member.value,
                                                                        out);
            } else if (!out.is_full()) {
                const auto near =
                    member.key == "replicationFactor" ? "replicas" : nearest(member.key, names);
                out.add(member.position, key, "unknown key",
                        near ? fmt::format("did you mean {}.{}?", place, *near)
                             : "valid keys are " + join(names, ", "));
            }
        }
    }
}

constexpr std::array<EntryKey<DeclaredTopic>, 6> kTopicKeys{
    {{"name", into_member<read_string, &DeclaredTopic::name>},
     {"partitions", into_member<read_positive, &DeclaredTopic::partitions>},
     {"replicas", into_member<read_positive, &DeclaredTopic::replicas>},
     {"config", into_member<read_topic_settings, &DeclaredTopic::config>},
     {"confirm", into_member<read_topic_settings, &DeclaredTopic::confirm>},
     {"delete", into_member<read_boolean, &DeclaredTopic::is_deleted>}}};

constexpr std::array<EntryKey<DeclaredGroup>, 3> kGroupKeys{
    {{"name", into_member<read_string, &DeclaredGroup::name>},
     {"config", into_member<read_topic_settings, &DeclaredGroup::config>},
     {"confirm", into_member<read_topic_settings, &DeclaredGroup::confirm>}}};

constexpr std::array<EntryKey<DeclaredAcl>, 10> kAclKeys{
    {{"user", into_member<read_string, &DeclaredAcl::user>},
     {"operations", into_member<read_one_or_more, &DeclaredAcl::operations>},
     {"topics", into_member<read_one_or_more, &DeclaredAcl::topics>},
     {"groups", into_member<read_one_or_more, &DeclaredAcl::groups>},
     {"transactionalIds", into_member<read_one_or_more, &DeclaredAcl::transactional_ids>},
     {"cluster", into_member<read_boolean, &DeclaredAcl::cluster>},
     {"prefix", into_member<read_boolean, &DeclaredAcl::prefix>},
     {"host", into_member<read_string, &DeclaredAcl::host>},
     {"deny", into_member<read_boolean, &DeclaredAcl::deny>},
     {"delete", into_member<read_boolean, &DeclaredAcl::is_deleted>}}};

void read_acl_list(std::vector<DeclaredAcl>& into, const std::string& path, const yaml::Node& node,
                   Reporter& out) {
    read_entries(into, kAclKeys, "{operations: [produce], topics: [orders]}", path, node, out);
}

constexpr std::array<EntryKey<DeclaredUser>, 8> kUserKeys{
    {{"name", into_member<read_string, &DeclaredUser::name>},
     {"authentication", into_member<read_user_authentication, &DeclaredUser::authentication>},
     {"listener", into_member<read_string, &DeclaredUser::listener>},
     {"passwordFile", into_member<read_string, &DeclaredUser::password_file>},
     {"acls", into_member<read_acl_list, &DeclaredUser::acls>},
     {"quotas", into_member<read_map, &DeclaredUser::quotas>},
     {"confirm", into_member<read_map, &DeclaredUser::confirm>},
     {"delete", into_member<read_boolean, &DeclaredUser::is_deleted>}}};

constexpr std::array<EntryKey<DeclaredQuota>, 5> kQuotaKeys{
    {{"user", into_member<read_string, &DeclaredQuota::user>},
     {"client", into_member<read_string, &DeclaredQuota::client>},
     {"ip", into_member<read_string, &DeclaredQuota::ip>},
     {"limits", into_member<read_map, &DeclaredQuota::limits>},
     {"delete", into_member<read_boolean, &DeclaredQuota::is_deleted>}}};

}  // namespace

void read_declared_topics(Document& document, const std::string& path, const yaml::Node& node,
                          Reporter& out) {
    document.declared.is_given = true;
    read_entries(document.declared.topics, kTopicKeys, "{name: orders, partitions: 12}", path, node,
                 out);
}

void read_declared_users(Document& document, const std::string& path, const yaml::Node& node,
                         Reporter& out) {
    document.declared.is_given = true;
    read_entries(document.declared.users, kUserKeys, "{name: billing}", path, node, out);
}

void read_declared_acls(Document& document, const std::string& path, const yaml::Node& node,
                        Reporter& out) {
    document.declared.is_given = true;
    read_acl_list(document.declared.acls, path, node, out);
}

void read_declared_quotas(Document& document, const std::string& path, const yaml::Node& node,
                          Reporter& out) {
    document.declared.is_given = true;
    read_entries(document.declared.quotas, kQuotaKeys,
                 "{client: reports, limits: {consumer_byte_rate: 10M}}", path, node, out);
}

void read_declared_groups(Document& document, const std::string& path, const yaml::Node& node,
                          Reporter& out) {
    document.declared.is_given = true;
    read_entries(document.declared.groups, kGroupKeys,
                 "{name: workers, config: {share.auto.offset.reset: earliest}}", path, node, out);
}

void read_access_codes(Document& document, const std::string& path, const yaml::Node& node,
                       Reporter& out) {
    read_one_or_more(document.declared.confirm_access, path, node, out);
    std::erase(document.declared.confirm_access, "");
}

}  // namespace ballast::document
