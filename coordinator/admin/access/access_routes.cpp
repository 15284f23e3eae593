// The routes for ACLs and client quotas. Kafka stores both and applies a change immediately.
#include <fmt/format.h>

#include <algorithm>

#include "common/base/collect.hpp"
#include "common/base/json.hpp"
#include "common/base/json_null.hpp"
#include "common/base/text.hpp"
#include "coordinator/admin/admin_route.hpp"
#include "coordinator/admin/cluster_kafka.hpp"
#include "coordinator/admin/guarded_request.hpp"
#include "coordinator/guard/acl_checks.hpp"
#include "coordinator/guard/acl_words.hpp"
#include "coordinator/guard/quota_words.hpp"
#include "coordinator/inventory/temporary_quota.hpp"
#include "coordinator/preview/plan_previews.hpp"
#include "coordinator/state/cluster_folder.hpp"

namespace ballast {
namespace {

using kafka::Acl;
using kafka::AclPart;
using kafka::ApiKey;

Result<std::vector<Acl>> present_acls(const AdminCluster& cluster) {
    TRY(auto acls, ask_kafka(cluster, ApiKey::describe_acls, kafka::encode_describe_acls(),
                             kafka::decode_describe_acls));
    if (!acls && is_attached(cluster.folder)) {
        return fail(ErrorKind::refused,
                    "authorization is not enabled, so the brokers allow every request; ACLs need "
                    "authorizer.class.name in their configuration");
    }
    if (!acls) {
        return fail(ErrorKind::refused,
                    "authorization is not enabled, so the brokers allow every request; run "
                    "`ballast apply --set authorization.allowEveryoneIfNoAclFound=true` to "
                    "enable ACLs without denying any client yet; in Kubernetes, set that key in "
                    "your values");
    }
    return *std::move(acls);
}

Result<std::vector<Acl>> requested_acls(const AdminRequest& request) {
    TRY_VOID(JsonView(request.body)
                 .only({"acls", "accept_effects", "accept_loss", "allow_lockout",
                        "accept_less_security"}));
    TRY(auto acls, acls_from_json(request.body["acls"]));
    if (acls.empty()) {
        return fail(ErrorKind::invalid, "/acls: expected at least one ACL");
    }
    for (Json::ArrayIndex i = 0; i < request.body["acls"].size(); ++i) {
        TRY_VOID(refuse_null(request.body["acls"][i], "host", fmt::format("/acls/{}", i)));
    }
    return acls;
}

// Kafka accepts or rejects each ACL of a request separately, so these are checked beforehand.
Result<void> check_new_acl(const Acl& acl, int metadata_version) {
    if (acl.name.empty()) {
        return fail(ErrorKind::invalid, "an ACL needs the name of a resource, or '*' for all");
    }
    if (acl_word(AclPart::resource, acl.resource) == "CLUSTER" && acl.name != "kafka-cluster") {
        return fail(ErrorKind::invalid, "the name of the cluster resource must be kafka-cluster");
    }
    if (auto why = why_acl_never_matches(acl, metadata_version); !why.empty()) {
        return fail(ErrorKind::invalid, std::move(why));
    }
    return {};
}

// The change either adds or removes.
Result<AdminAnswer> change_acls(const AdminCluster& cluster, const AdminRequest& request,
                                guard::AclChange change, bool applies) {
    constexpr std::size_t kMostInEvent = 50;
    ClusterKafka kafka(cluster);
    change.context = kafka.acl_context();
    change.source = guard::AclSource::command;
    TRY(const auto effects,
        make_requested_changes(cluster, kafka, request, {.acls = {change}}, !applies));
    const auto* const verb = change.added.empty() ? "removed" : "created";
    const auto& acls = change.added.empty() ? change.removed : change.added;
    auto described =
        to_vector(std::span(acls).first(std::min(acls.size(), kMostInEvent)), describe_acl);
    if (acls.size() > kMostInEvent) {
        described.push_back(fmt::format("and {} more", acls.size() - kMostInEvent));
    }
    api::CreatedAcls result{.created = acl_messages(acls)};
    add_effects(result.warnings, result.effects, effects);
    if (!applies) {
        result.preview = acl_preview(change);
        add_effects(result.preview.edit(), effects);
    }
    return AdminAnswer{change.added.empty()
                           ? api::write(api::RemovedAcls{result.preview, result.effects,
                                                         result.warnings, result.created})
                           : api::write(result),
                       applies ? fmt::format("{} ACLs: {}", verb, join(described, "; ")) : ""};
}

Result<AdminAnswer> get_acls(const AdminCluster& cluster, const AdminRequest& request) {
    const auto named = [&](const char* parameter) {
        auto name = coordinator::text_of(request.http, parameter);
        return name.empty() ? std::vector<std::string>() : std::vector{std::move(name)};
    };
    const AclOptions filter{.user = coordinator::text_of(request.http, "user"),
                            .topics = named("topic"),
                            .groups = named("group"),
                            .transactional_ids = named("transactional_id"),
                            .cluster = coordinator::flag(request.http, "cluster")};
    TRY(auto acls, present_acls(cluster));
    return AdminAnswer{api::write(api::Acls{acl_messages(filter_acls(std::move(acls), filter))})};
}

template <bool Applies>
Result<AdminAnswer> create_acls(const AdminCluster& cluster, const AdminRequest& request) {
    TRY(auto acls, requested_acls(request));
    const bool has_range =
        std::ranges::any_of(acls, [](const Acl& acl) { return acl.host.contains('/'); });
    TRY(const auto level, has_range ? read_metadata_version(cluster) : Result<std::int16_t>(0));
    for (auto& acl : acls) {
        acl.host = acl_host(acl.host);
        TRY_VOID(check_new_acl(acl, level));
    }
    TRY(const auto present, present_acls(cluster));
    return change_acls(cluster, request, {.added = acls, .present = present}, Applies);
}

template <bool Applies>
Result<AdminAnswer> remove_acls(const AdminCluster& cluster, const AdminRequest& request) {
    TRY(auto acls, requested_acls(request));
    TRY(const auto listed, present_acls(cluster));
    const std::set<Acl> present(listed.begin(), listed.end());
    for (auto& acl : acls) {
        // Whatever Kafka has can be removed as it is listed, also an ACL with a host name.
        if (!present.contains(acl)) {
            acl.host = acl_host(acl.host);
        }
        if (!present.contains(acl)) {
            return fail(
                ErrorKind::not_found,
                fmt::format("{} has no matching ACL on {} for the operation {}, so no ACL was "
                            "removed; run `ballast acl list` to see the existing ACLs",
                            acl.principal, resource_of(acl),
                            to_lower(acl_word(AclPart::operation, acl.operation))));
        }
    }
    return change_acls(cluster, request, {.removed = acls, .present = listed}, Applies);
}

auto present_quotas(const AdminCluster& cluster) {
    return ask_kafka(cluster, ApiKey::describe_client_quotas,
                     kafka::encode_describe_client_quotas(), kafka::decode_describe_client_quotas);
}

Result<AdminAnswer> get_quotas(const AdminCluster& cluster, const AdminRequest& /*request*/) {
    TRY(const auto quotas, present_quotas(cluster));
    AdminAnswer answer;
    answer.body["quotas"] = Json::arrayValue;
    for (const auto& quota : coordinator::split_quotas(quotas).real) {
        kafka::AlterClientQuotas entry{.entity = quota.entity};
        for (const auto& [name, value] : quota.values) {
            entry.changes.push_back({.name = name, .value = value});
        }
        answer.body["quotas"].append(quota_change_json(entry));
    }
    return answer;
}

Result<kafka::AlterClientQuotas> requested_quotas(const Json::Value& body) {
    const JsonView view(body);
    TRY_VOID(view.only({"user", "client", "ip", "quotas", "dry_run"}));
    TRY_VOID(refuse_null(body, "dry_run"));
    QuotaSetOptions options;
    TRY(options.dry_run, view.boolean_or("dry_run", false));
    for (const auto* type : {"user", "client", "ip"}) {
        if (view.has(type)) {
            TRY(options.whose[type], view.string(type));
        }
    }
    const auto& quotas = body["quotas"];
    if (!quotas.isObject() || quotas.empty()) {
        return fail(ErrorKind::invalid,
                    R"(/quotas: expected an object such as {"producer_byte_rate": 1048576})");
    }
    for (const auto& name : quotas.getMemberNames()) {
        const auto& value = quotas[name];
        if (!value.isNull() && !value.isNumeric() && (!value.isString() || value == "")) {
            return fail(ErrorKind::invalid,
                        fmt::format("/quotas/{}: expected a number, a rate such as \"10MB/s\", or "
                                    "null to remove the quota",
                                    name));
        }
        options.quotas.push_back(
            name + "=" + (value.isNumeric() ? fmt::to_string(value.asDouble()) : value.asString()));
    }
    return quota_request(options);
}

// Whatever Kafka has can be removed as it is listed, also a quota whose name begins with User:.
Result<kafka::QuotaEntity> entity_meant(const AdminCluster& cluster,
                                        const kafka::AlterClientQuotas& change) {
    auto plain = without_principal_type(change.entity);
    if (plain == change.entity || std::ranges::any_of(change.changes, [](const auto& one) {
            return one.value.has_value();
        })) {
        return plain;
    }
    TRY(const auto present, present_quotas(cluster));
    return std::ranges::any_of(present,
                               [&](const auto& quota) { return quota.entity == change.entity; })
               ? change.entity
               : plain;
}

Result<AdminAnswer> set_quotas(const AdminCluster& cluster, const AdminRequest& request) {
    TRY(auto change, requested_quotas(request.body));
    TRY(change.entity, entity_meant(cluster, change));
    if (auto why = why_quota_never_matches(change); !why.empty()) {
        return fail(ErrorKind::invalid, std::move(why));
    }
    ClusterKafka kafka(cluster);
    TRY(const auto effects, make_requested_changes(cluster, kafka, request, {.quotas = {change}},
                                                   change.validate_only));
    TRY(auto result, api::read<api::QuotaResult>(quota_change_json(change)));
    result.dry_run = change.validate_only;
    add_effects(result.warnings, result.effects, effects);
    for (const auto& [member, other, all] :
         {std::tuple{"user", "client", "all users of that client ID"},
          {"client", "user", "all clients of that user"}}) {
        if (is_null_member(request.body, member) && request.body[other].isString()) {
            result.warnings.push_back(
                fmt::format("/{} is null, so the change applies to {}", member, all));
        }
    }
    if (change.validate_only) {
        result.preview = quota_preview(change);
        result.preview.edit().warnings = result.warnings;
    }
    return AdminAnswer{
        api::write(result),
        change.validate_only ? "" : "changed the quota for " + describe_quota_change(change)};
}

std::vector<coordinator::Parameter> acl_filter_parameters() {
    using coordinator::ParameterType;
    return {{"user", ParameterType::text,
             "Selects the ACLs that apply to this user name or principal."},
            {"topic", ParameterType::text, "Selects the ACLs that apply to this topic."},
            {"group", ParameterType::text, "Selects the ACLs that apply to this consumer group."},
            {"transactional_id", ParameterType::text,
             "Selects the ACLs that apply to this transactional ID."},
            {"cluster", ParameterType::boolean, "Selects the ACLs of the cluster resource."}};
}

}  // namespace

std::vector<AdminRoute> access_routes() {
    constexpr std::size_t kAclBodyLimit = std::size_t{1} << 20U;  // about 5,000 ACLs
    auto list = admin_route("GET", "/v1/acls", get_acls, "listAcls",
                            "Lists the ACLs. A filter also matches prefixed and wildcard ACLs, and "
                            "an ACL must apply to only one of several named resources",
                            "Acls");
    list.api.query = acl_filter_parameters();
    auto create = admin_route("POST", "/v1/acls", create_acls<true>, "createAcls",
                              "Creates ACLs. If one of them could never match a request, none is "
                              "created",
                              "CreatedAcls", "Acls");
    auto remove = admin_route("POST", "/v1/acls/remove", remove_acls<true>, "removeAcls",
                              "Removes exactly the given ACLs. If one of them does not exist, none "
                              "is removed",
                              "RemovedAcls", "Acls");
    auto plan =
        admin_route("POST", "/v1/plan/acls", create_acls<false>, "planAclCreation",
                    "Shows what creating these ACLs would do to clients", "CreatedAcls", "Acls");
    auto plan_removal =
        admin_route("POST", "/v1/plan/acls/remove", remove_acls<false>, "planAclRemoval",
                    "Shows what removing these ACLs would do to clients", "RemovedAcls", "Acls");
    for (auto* const row : {&create, &remove, &plan, &plan_removal}) {
        row->api.route.body_limit = kAclBodyLimit;
    }
    return {std::move(list),
            std::move(create),
            std::move(remove),
            std::move(plan),
            std::move(plan_removal),
            admin_route("GET", "/v1/quotas", get_quotas, "listQuotas", "Lists the client quotas",
                        "Quotas"),
            admin_route("POST", "/v1/quotas", set_quotas, "setQuotas",
                        "Sets or removes quotas of a user, a client ID or an IP address",
                        "QuotaResult", "QuotaChange")};
}

}  // namespace ballast
