#include "coordinator/guard/quota_words.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "common/base/advice.hpp"
#include "common/base/text.hpp"
#include "common/document/declarations.hpp"
#include "coordinator/guard/acl_checks.hpp"

namespace ballast {

using coordinator::kEveryOther;
using coordinator::kQuotaTypes;

Result<kafka::AlterClientQuotas> quota_request(const QuotaSetOptions& options) {
    kafka::AlterClientQuotas request{.entity = {}, .changes = {}, .validate_only = options.dry_run};
    for (const auto& type : kQuotaTypes) {
        if (const auto given = options.whose.find(std::string(type.option));
            given != options.whose.end()) {
            request.entity[std::string(type.kafka)] =
                given->second == kEveryOther ? std::nullopt : std::optional(given->second);
        }
    }
    if (request.entity.empty()) {
        return std::unexpected(
            with_advice({ErrorKind::invalid, "specify whose quota to set", {}},
                        "use {user}, {client}, both, or {ip}; '<default>' applies to every client "
                        "that has no quota of its own"));
    }
    for (const auto& word : options.quotas) {
        const auto equals = word.find('=');
        if (equals == std::string::npos || equals == 0) {
            return fail(
                ErrorKind::invalid,
                fmt::format("{}: expected QUOTA=VALUE, for example producer_byte_rate=10M", word));
        }
        const auto value = word.substr(equals + 1);
        const double amount = document::quota_amount(value);
        const auto number = amount < 0 ? std::nullopt : std::optional(amount);
        if (!value.empty() && !number) {
            return fail(ErrorKind::invalid,
                        fmt::format("{}: expected a number, a rate such as 10M or 10MB/s, or an "
                                    "empty value to remove the quota",
                                    word));
        }
        const auto name = word.substr(0, equals);
        if (!name.ends_with("_byte_rate") && (value.ends_with("B/s") || value.ends_with('B'))) {
            return fail(ErrorKind::invalid, fmt::format("{}: this quota is not in bytes", word));
        }
        if (std::ranges::find(request.changes, name, &kafka::QuotaChange::name) !=
            request.changes.end()) {
            return fail(ErrorKind::invalid, fmt::format("the quota {} is given twice", name));
        }
        request.changes.push_back({.name = name, .value = number});
    }
    return request;
}

kafka::QuotaEntity without_principal_type(kafka::QuotaEntity entity) {
    constexpr std::string_view kType = "User:";
    if (const auto user = entity.find("user"); user != entity.end()) {
        if (const auto name = user->second.value_or(""); name.starts_with(kType) && name != kType) {
            user->second = name.substr(kType.size());
        }
    }
    return entity;
}

std::string why_quota_never_matches(const kafka::AlterClientQuotas& change) {
    const auto user = change.entity.find("user");
    if (user == change.entity.end() || !user->second || !has_padding(*user->second) ||
        std::ranges::none_of(change.changes,
                             [](const auto& one) { return one.value.has_value(); })) {
        return {};
    }
    return fmt::format("no user can be named '{}'; remove the blanks around the name",
                       *user->second);
}

std::vector<std::string> quota_warnings(const kafka::AlterClientQuotas& change) {
    std::vector<std::string> warnings;
    if (std::ranges::none_of(change.changes,
                             [](const auto& one) { return one.value.has_value(); })) {
        return warnings;
    }
    for (const auto& [type, name] : change.entity) {
        const auto text = name.value_or("");
        if (text.contains('*')) {
            warnings.push_back(
                fmt::format("the '*' in the quota for the {} '{}' is not a wildcard; '{}' applies "
                            "to all that have no quota of their own",
                            type, text, kEveryOther));
        } else if (has_padding(text)) {
            warnings.push_back(fmt::format(
                "the {} '{}' begins or ends with a blank, and a client must match it exactly", type,
                text));
        } else if (type == "user" && to_lower(text).starts_with("user:")) {
            warnings.push_back(fmt::format(
                "the quota for the user '{}' limits nobody: a quota takes the name without User:",
                text));
        }
    }
    return warnings;
}

std::string describe_quota_change(const kafka::AlterClientQuotas& change) {
    return describe_quota_change(quota_change_json(change));
}

std::string describe_quota_entity(const Json::Value& json) {
    std::vector<std::string> entity;
    for (const auto& type : kQuotaTypes) {
        if (const auto& name = json[std::string(type.option)]; !name.isNull()) {
            entity.push_back(fmt::format("{} {}", type.option, name.asString()));
        }
    }
    return join(entity, ", ");
}

std::string describe_quota_change(const Json::Value& json) {
    std::vector<std::string> quotas;
    for (const auto& name : json["quotas"].getMemberNames()) {
        const auto& value = json["quotas"][name];
        quotas.push_back(value.isNull() ? "remove " + name
                                        : fmt::format("set {}={}", name, value.asDouble()));
    }
    return describe_quota_entity(json) + ": " + join(quotas, ", ");
}

Json::Value quota_change_json(const kafka::AlterClientQuotas& change) {
    Json::Value json;
    for (const auto& type : kQuotaTypes) {
        const auto part = change.entity.find(std::string(type.kafka));
        json[std::string(type.option)] =
            part == change.entity.end()
                ? Json::Value()
                : Json::Value(part->second.value_or(std::string(kEveryOther)));
    }
    json["quotas"] = Json::objectValue;
    for (const auto& [name, value] : change.changes) {
        json["quotas"][name] = value ? Json::Value(*value) : Json::Value();
    }
    return json;
}

}  // namespace ballast
