#include "coordinator/inventory/inventory_json.hpp"

#include <fmt/format.h>
#include <json/value.h>

#include <cmath>
#include <limits>

#include "common/base/json.hpp"
#include "common/base/json_null.hpp"

namespace ballast::coordinator {
namespace {

constexpr std::size_t kMost = std::size_t{16} << 20U;  // 100,000 topics with a setting each

using Settings = std::map<std::string, std::string>;

Json::Value object_of(const Settings& settings) {
    Json::Value object(Json::objectValue);
    for (const auto& [name, value] : settings) {
        object[name] = value;
    }
    return object;
}

// A number that somebody writes without quotes means the same.
Result<Settings> read_settings(const Json::Value& object, const std::string& place) {
    Settings settings;
    if (!object.isNull() && !object.isObject()) {
        return fail(ErrorKind::invalid,
                    place + ": must be an object, such as {\"NAME\": \"VALUE\"}");
    }
    for (const auto& name : object.getMemberNames()) {
        const auto& value = object[name];
        const bool is_real = value.type() == Json::realValue;
        const bool may_be_rounded = is_real && std::abs(value.asDouble()) >= 0x1p53;
        if (may_be_rounded || (!value.isString() && !value.isIntegral() && !value.isBool())) {
            return fail(ErrorKind::invalid, fmt::format("{}/{}: must be a string", place, name));
        }
        // Kafka does not read "5.0" as an integer.
        settings[name] = is_real ? fmt::format("{:.0f}", value.asDouble()) : value.asString();
    }
    return settings;
}

Result<std::int32_t> read_count(const JsonView& view, const char* key, const std::string& place) {
    TRY(const auto count, view.integer(key));
    if (count < 1 || count > std::numeric_limits<std::int32_t>::max()) {
        return fail(ErrorKind::invalid, fmt::format("{}/{}: must be 1 or more", place, key));
    }
    return static_cast<std::int32_t>(count);
}

Result<std::map<std::string, InventoryTopic>> read_topics(const Json::Value& object) {
    std::map<std::string, InventoryTopic> topics;
    if (!object.isObject()) {
        return fail(ErrorKind::invalid, "/topics: must be an object with topic names as keys");
    }
    for (const auto& name : object.getMemberNames()) {
        const auto place = "/topics/" + name;
        if (!object[name].isObject()) {
            return fail(ErrorKind::invalid, place + ": must be an object");
        }
        const JsonView view(object[name], place);
        TRY_VOID(view.only({"partitions", "replicas", "config"}));
        InventoryTopic topic;
        TRY(topic.partitions, read_count(view, "partitions", place));
        TRY(topic.replicas, read_count(view, "replicas", place));
        TRY(topic.config, read_settings(object[name]["config"], place + "/config"));
        topics[name] = std::move(topic);
    }
    return topics;
}

Json::Value array_of(const Quotas& quotas) {
    Json::Value array(Json::arrayValue);
    for (const auto& [entity, values] : quotas) {
        Json::Value entry;
        for (const auto& type : kQuotaTypes) {
            if (const auto part = entity.find(std::string(type.kafka)); part != entity.end()) {
                entry[std::string(type.option)] = part->second.value_or(std::string(kEveryOther));
            }
        }
        for (const auto& [name, value] : values) {
            entry["quotas"][name] = value;
        }
        array.append(std::move(entry));
    }
    return array;
}

Result<Quotas> read_quotas(const Json::Value& array) {
    Quotas quotas;
    for (Json::ArrayIndex i = 0; i < array.size(); ++i) {
        const auto place = fmt::format("/quotas/{}", i);
        const JsonView view(array[i], place);
        TRY_VOID(view.only({"user", "client", "ip", "quotas"}));
        kafka::QuotaEntity entity;
        for (const auto& type : kQuotaTypes) {
            const std::string option(type.option);
            if (view.has(option.c_str())) {
                TRY(const auto name, view.string(option.c_str()));
                entity[std::string(type.kafka)] =
                    name == kEveryOther ? std::nullopt : std::optional(name);
            }
        }
        if (entity.empty()) {
            return fail(ErrorKind::invalid, place + ": must name a user, a client, both, or an ip");
        }
        const auto& values = array[i]["quotas"];
        if (!values.isObject()) {
            return fail(ErrorKind::invalid, place + "/quotas: must be an object");
        }
        for (const auto& name : values.getMemberNames()) {
            if (!values[name].isNumeric()) {
                return fail(ErrorKind::invalid,
                            fmt::format("{}/quotas/{}: must be a number", place, name));
            }
            quotas[entity][name] = values[name].asDouble();
        }
    }
    return quotas;
}

struct AclMember {
    const char* name;
    kafka::AclPart part;
    std::int8_t kafka::Acl::* code;
};
constexpr std::array<AclMember, 4> kAclMembers{
    {{"resource", kafka::AclPart::resource, &kafka::Acl::resource},
     {"pattern", kafka::AclPart::pattern, &kafka::Acl::pattern},
     {"operation", kafka::AclPart::operation, &kafka::Acl::operation},
     {"permission", kafka::AclPart::permission, &kafka::Acl::permission}}};

Json::Value array_of(const std::set<kafka::Acl>& acls) {
    Json::Value array(Json::arrayValue);
    for (const auto& acl : acls) {
        Json::Value entry;
        entry["name"] = acl.name;
        entry["principal"] = acl.principal;
        entry["host"] = acl.host;
        for (const auto& member : kAclMembers) {
            entry[member.name] = std::string(kafka::acl_word(member.part, acl.*member.code));
        }
        array.append(std::move(entry));
    }
    return array;
}

Result<std::set<kafka::Acl>> read_acls(const Json::Value& array) {
    std::set<kafka::Acl> acls;
    for (Json::ArrayIndex i = 0; i < array.size(); ++i) {
        const auto place = fmt::format("/acls/{}", i);
        const JsonView view(array[i], place);
        TRY_VOID(view.only(
            {"name", "principal", "host", "resource", "pattern", "operation", "permission"}));
        kafka::Acl acl;
        TRY(acl.name, view.string("name"));
        TRY(acl.principal, view.string("principal"));
        if (!acl.principal.contains(':')) {  // "alice" and "*", as `ballast acl` takes them
            acl.principal = "User:" + acl.principal;
        }
        TRY_VOID(refuse_null(array[i], "host", place));
        TRY(acl.host, view.string_or("host", "*"));
        for (const auto& member : kAclMembers) {
            TRY(const auto word, view.string(member.name));
            const auto code = kafka::acl_code(member.part, word);
            if (!code) {
                return fail(ErrorKind::invalid,
                            fmt::format("{}/{}: '{}' is not a value that Kafka knows", place,
                                        member.name, word));
            }
            acl.*member.code = *code;
        }
        acls.insert(std::move(acl));
    }
    return acls;
}

}  // namespace

Json::Value to_json_value(const Inventory& inventory) {
    Json::Value out;
    out["topics"] = Json::Value(Json::objectValue);
    for (const auto& [name, topic] : inventory.topics) {
        auto& entry = out["topics"][name];
        entry["partitions"] = topic.partitions;
        entry["replicas"] = topic.replicas;
        entry["config"] = object_of(topic.config);
    }
    out["brokers"] = object_of(inventory.brokers);
    out["quotas"] = array_of(inventory.quotas);
    for (const auto& login : inventory.logins) {
        out["logins"].append(login);
    }
    for (const auto& [name, settings] : inventory.groups) {
        out["groups"][name] = object_of(settings);
    }
    if (inventory.acls) {
        out["acls"] = array_of(*inventory.acls);
    }
    return out;
}

Result<Inventory> parse_inventory(std::string_view text) {
    TRY(const auto root, parse_json(text, {.bytes = kMost}));
    return inventory_from_json(root);
}

Result<Inventory> inventory_from_json(const Json::Value& root) {
    const JsonView view(root);
    TRY_VOID(view.only({"topics", "brokers", "quotas", "acls", "logins", "groups"}));
    // Asked as lists of objects, so that what is none is refused with its place.
    TRY_VOID(view.objects("quotas"));
    TRY_VOID(view.objects("acls"));
    Inventory inventory;
    TRY(inventory.topics, read_topics(root["topics"]));
    TRY(inventory.brokers, read_settings(root["brokers"], "/brokers"));
    TRY(inventory.quotas, read_quotas(root["quotas"]));
    if (view.has("groups")) {
        TRY_VOID(view.object("groups"));
        for (const auto& name : root["groups"].getMemberNames()) {
            TRY(inventory.groups[name], read_settings(root["groups"][name], "/groups/" + name));
        }
    }
    if (view.has("logins")) {
        TRY(const auto logins, view.strings("logins"));
        inventory.logins.insert(logins.begin(), logins.end());
    }
    if (view.has("acls")) {
        TRY(inventory.acls, read_acls(root["acls"]));
    }
    return inventory;
}

}  // namespace ballast::coordinator
