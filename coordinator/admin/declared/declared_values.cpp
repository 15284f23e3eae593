#include "coordinator/admin/declared/declared_values.hpp"

#include <fmt/format.h>

#include "common/base/bytes.hpp"
#include "common/base/setting_value.hpp"
#include "common/base/text.hpp"
#include "coordinator/guard/acl_checks.hpp"
#include "coordinator/guard/acl_words.hpp"
#include "coordinator/guard/effect.hpp"
#include "coordinator/guard/quota_words.hpp"

namespace ballast {
namespace {

void add_declared_acl(DeclaredAcls& all, const std::string& user,
                      const document::DeclaredAcl& acl) {
    const auto acls = acls_of(user, acl);
    if (!acls) {
        all.problems.push_back(fmt::format("an ACL of {}: {}", user, acls.error().message));
        return;
    }
    for (const auto& each : *acls) {
        (acl.is_deleted ? all.unwanted : all.wanted).insert(each);
        all.principals.insert(each.principal);
    }
}

// A mark with a code also has a name that ends with the code.
std::set<std::string> names_of_mark(const std::string& path, const document::TextMap& confirm,
                                    const std::string& key, std::string_view value) {
    std::set names{mark_name(path, key, value)};
    if (const auto given = confirm.find(key);
        given != confirm.end() && given->second.contains(document::kBeforeCode)) {
        names.insert(*names.begin() +
                     given->second.substr(given->second.rfind(document::kBeforeCode)));
    }
    return names;
}

std::string declared_value(const document::DeclaredTopic& topic, const std::string& key) {
    if (key == guard::kPartitions || key == guard::kReplicas) {
        return std::to_string(key == guard::kReplicas ? topic.replicas : topic.partitions);
    }
    const auto found = topic.config.find(key);
    return found == topic.config.end() ? document::kConfirmsDefault : found->second;
}

std::set<std::string> setting_marks(const std::string& path, const document::DeclaredTopic& entry) {
    std::set<std::string> marks;
    for (const auto& [key, value] : entry.confirm) {
        const auto wanted = canonical_setting(declared_value(entry, key));
        if (key != guard::kDeletion &&
            canonical_setting(value.substr(0, value.rfind(document::kBeforeCode))) == wanted) {
            marks.merge(names_of_mark(path, entry.confirm, key, wanted));
        }
    }
    return marks;
}

}  // namespace

std::string acl_path(const kafka::Acl& acl) {
    constexpr std::size_t kDigits = 12;
    return kAclPaths +
           sha256_hex(fmt::format("{} {} {} {}\n{}\n{}\n{}", acl.resource, acl.pattern,
                                  acl.operation, acl.permission, acl.name, acl.principal, acl.host))
               .substr(0, kDigits);
}

std::string quota_path(const kafka::QuotaEntity& entity, const std::string& limit) {
    std::string path = "quotas/";
    for (const auto& [type, name] : entity) {
        path += type + (name ? "=" + *name : "") + "/";
    }
    return path + limit;
}

std::string mark_name(const std::string& path, const std::string& key, std::string_view value) {
    return fmt::format("{}/{}={}", path, key,
                       key == guard::kDeletion ? "true" : canonical_setting(value));
}

Result<std::vector<kafka::Acl>> acls_of(const std::string& user, const document::DeclaredAcl& acl) {
    AclOptions options{.denies = acl.deny,
                       .user = user,
                       .operations = acl.operations,
                       .topics = acl.topics,
                       .groups = acl.groups,
                       .transactional_ids = acl.transactional_ids,
                       .cluster = acl.cluster,
                       .prefix = acl.prefix,
                       .host = acl_host(acl.host)};
    for (auto& operation : options.operations) {
        operation = to_lower(operation);
    }
    return acls_of(options);
}

Result<kafka::QuotaEntity> entity_of(const document::DeclaredQuota& quota) {
    QuotaSetOptions options;
    for (const auto& [type, name] :
         {std::pair{"user", &quota.user}, std::pair{"client", &quota.client},
          std::pair{"ip", &quota.ip}}) {
        if (!name->empty()) {
            options.whose[type] = *name;
        }
    }
    TRY(auto request, quota_request(options));
    return without_principal_type(std::move(request.entity));
}

DeclaredAcls declared_acls(const document::Declarations& declared) {
    DeclaredAcls all;
    for (const auto& user : declared.users) {
        const auto principal = "User:" + user.name;
        (user.is_deleted ? all.deleted_principals : all.principals).insert(principal);
        for (const auto& acl : user.is_deleted ? decltype(user.acls)() : user.acls) {
            add_declared_acl(all, principal, acl);
        }
    }
    for (const auto& acl : declared.acls) {
        add_declared_acl(all, acl.user, acl);
    }
    return all;
}

std::vector<document::DeclaredQuota> declared_quotas(const document::Declarations& declared) {
    auto quotas = declared.quotas;
    std::set<std::string> with_own_entry;
    for (const auto& quota : quotas) {
        if (quota.client.empty()) {
            with_own_entry.insert(quota.user);
        }
    }
    for (const auto& user : declared.users) {
        if (!with_own_entry.contains(user.name)) {
            quotas.push_back(
                {.user = user.name, .limits = user.quotas, .is_deleted = user.is_deleted});
        }
    }
    return quotas;
}

document::TextMap declared_values(const document::Declarations& declared) {
    document::TextMap values;
    for (const auto& topic : declared.topics) {
        if (topic.is_deleted) {
            continue;
        }
        const auto path = topic_path(topic.name) + "/";
        for (const auto& [key, value] : topic.config) {
            values[path + key] = canonical_setting(value);
        }
        if (topic.replicas != 0) {
            values[path + guard::kReplicas] = std::to_string(topic.replicas);
        }
    }
    for (const auto& user : declared.users) {
        if (!user.is_deleted && user.authentication != document::kExternalUser) {
            values[user_path(user.name)] = kPresent;
            if (!user.password_file.empty()) {
                values[password_path(user.name)] = user.password_file;
            }
        }
    }
    for (const auto& group : declared.groups) {
        for (const auto& [key, value] : group.config) {
            values[group_path(group.name) + "/" + key] = canonical_setting(value);
        }
    }
    const auto acls = declared_acls(declared);
    for (const auto& acl : acls.unwanted) {
        values[acl_path(acl)] = kAbsent;
    }
    for (const auto& acl : acls.wanted) {
        values[acl_path(acl)] = kPresent;
    }
    for (const auto& quota : declared_quotas(declared)) {
        const auto entity = entity_of(quota).value_or(kafka::QuotaEntity());
        for (const auto& [name, text] : quota.limits) {
            values[quota_path(entity, name)] =
                quota.is_deleted ? kAbsent : fmt::to_string(document::quota_amount(text));
        }
    }
    return values;
}

std::set<std::string> marks_of(const document::DeclaredTopic& topic) {
    const auto path = topic_path(topic.name);
    return topic.is_deleted ? names_of_mark(path, topic.confirm, guard::kDeletion, "")
                            : setting_marks(path, topic);
}

std::set<std::string> marks_of(const document::DeclaredGroup& group) {
    return setting_marks(group_path(group.name),
                         {.config = group.config, .confirm = group.confirm});
}

std::set<std::string> marks_of(const document::DeclaredUser& user) {
    if (!user.is_deleted) {
        return {};
    }
    return names_of_mark(user_path(user.name), user.confirm, guard::kDeletion, "");
}

std::set<std::string> marks_of(const document::Declarations& declared) {
    std::set<std::string> marks;
    for (const auto& topic : declared.topics) {
        marks.merge(marks_of(topic));
    }
    for (const auto& user : declared.users) {
        marks.merge(marks_of(user));
    }
    for (const auto& group : declared.groups) {
        marks.merge(marks_of(group));
    }
    marks.merge(access_marks(declared));
    return marks;
}

std::set<std::string> access_marks(const document::Declarations& declared) {
    std::set<std::string> marks;
    for (const auto& value : declared.confirm_access) {
        const auto first = value.find(document::kBeforeCode) + 1;
        for (auto at = first; at < value.size(); at += kCodeDigits) {
            marks.insert(value.substr(0, first) + value.substr(at, kCodeDigits));
        }
    }
    return marks;
}

}  // namespace ballast
