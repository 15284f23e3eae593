// Source: StandardAuthorizerData and AclAuthorizer of Kafka 3.9. A deny ACL wins over an allow ACL,
// and allowEveryoneIfNoAclFound counts only where no principal has an ACL.
#include "coordinator/guard/acl_rights.hpp"

#include <algorithm>

#include "common/document/principals.hpp"
#include "coordinator/guard/acl_checks.hpp"

namespace ballast::guard {
namespace {

using kafka::Acl;
using kafka::AclPart;

std::string_view operation_word(std::int8_t operation) {
    return acl_word(AclPart::operation, operation);
}

// Returns the operation itself if allowing it allows no other.
std::int8_t implied_operation(std::int8_t operation) {
    const auto word = operation_word(operation);
    const bool describes = word == "READ" || word == "WRITE" || word == "DELETE" || word == "ALTER";
    if (!describes && word != "ALTER_CONFIGS") {
        return operation;
    }
    return kafka::acl_code(AclPart::operation, describes ? "DESCRIBE" : "DESCRIBE_CONFIGS")
        .value_or(operation);
}

bool matches_operation(const Acl& acl, std::int8_t operation) {
    return acl.operation == operation || operation_word(acl.operation) == "ALL" ||
           (!is_deny(acl) && implied_operation(acl.operation) == operation);
}

std::set<std::int8_t> operations_in(const Acl& area) {
    if (operation_word(area.operation) != "ALL") {
        return {area.operation, is_deny(area) ? area.operation : implied_operation(area.operation)};
    }
    std::set<std::int8_t> all;
    for (auto next = static_cast<std::int8_t>(area.operation + 1); !operation_word(next).empty();
         ++next) {
        all.insert(next);
    }
    return all;
}

bool covers_principal(const std::string& wider, const std::string& narrower) {
    return wider == narrower || wider == kEveryPrincipal;
}

// Two principals, hosts or patterns either share nothing, or one covers the other.
std::optional<std::string> narrower_of(const std::string& left, const std::string& right,
                                       bool (*covers)(const std::string&, const std::string&)) {
    if (covers(left, right)) {
        return right;
    }
    return covers(right, left) ? std::optional(left) : std::nullopt;
}

template <class ByName>
void add_covering(const ByName& acls, const Acl& area, AclIndex::Found& found) {
    const auto add_named = [&](std::string_view name) {
        if (const auto entry = acls.find(name); entry != acls.end()) {
            for (const auto& acl : entry->second) {
                if (covers(acl, area)) {
                    found.push_back(&acl);
                }
            }
        }
    };
    for (std::size_t length = 1; length <= area.name.size(); ++length) {
        add_named(std::string_view(area.name).substr(0, length));
    }
    if (!area.name.starts_with('*')) {
        add_named("*");
    }
}

template <class ByName>
void add_overlapping(const ByName& acls, const Acl& area, AclIndex::Found& found) {
    add_covering(acls, area, found);
    if (!is_prefixed(area) && area.name != "*") {
        return;
    }
    const auto prefix = is_prefixed(area) ? area.name : "";
    for (auto entry = acls.lower_bound(prefix);
         entry != acls.end() && entry->first.starts_with(prefix); ++entry) {
        for (const auto& acl : entry->second) {
            if (covers(area, acl) && !covers(acl, area)) {
                found.push_back(&acl);
            }
        }
    }
}

}  // namespace

bool is_for_everyone(const Acl& acl) {
    return acl.principal == kEveryPrincipal || acl.principal == "User:ANONYMOUS";
}

std::optional<Acl> on_resources_of(Acl area, const Acl& other) {
    if (covers(area, other)) {
        area.name = other.name;
        area.pattern = other.pattern;
    }
    return covers(other, area) ? std::optional(std::move(area)) : std::nullopt;
}

std::optional<Acl> common_rights(const Acl& left, const Acl& right) {
    auto common = on_resources_of(left, right);
    auto principal = narrower_of(left.principal, right.principal, covers_principal);
    auto host = narrower_of(left.host, right.host, covers_host);
    if (!common || !principal || !host) {
        return std::nullopt;
    }
    common->principal = *std::move(principal);
    common->host = *std::move(host);
    for (const auto operation :
         {left.operation, right.operation, implied_operation(left.operation)}) {
        if (matches_operation(left, operation) && matches_operation(right, operation)) {
            common->operation = operation;
            return common;
        }
    }
    return std::nullopt;
}

void AclIndex::add(const Acl& acl) {
    auto& type = types_[acl.resource];
    type.by_principal[acl.principal][acl.name].push_back(acl);
    if (auto& same_name = type.patterns[acl.name];
        std::ranges::count(same_name, acl.pattern, &Acl::pattern) == 0) {
        same_name.push_back(acl);
    }
}

const AclIndex::OfResourceType& AclIndex::type_of(const Acl& area) const {
    static const OfResourceType kNone;
    const auto type = types_.find(area.resource);
    return type == types_.end() ? kNone : type->second;
}

AclIndex::Found AclIndex::overlapping(const Acl& area) const {
    const auto& principals = type_of(area).by_principal;
    Found found;
    if (area.principal == kEveryPrincipal) {
        for (const auto& [principal, acls] : principals) {
            add_overlapping(acls, area, found);
        }
        return found;
    }
    for (const auto& principal : {area.principal, std::string(kEveryPrincipal)}) {
        if (const auto acls = principals.find(principal); acls != principals.end()) {
            add_overlapping(acls->second, area, found);
        }
    }
    return found;
}

AclIndex::Found AclIndex::patterns_overlapping(const Acl& area) const {
    Found found;
    add_overlapping(type_of(area).patterns, area, found);
    return found;
}

bool AclIndex::protects(const Acl& area) const {
    Found found;
    add_covering(type_of(area).patterns, area, found);
    return !found.empty();
}

bool AclIndex::allows(const Acl& right, bool allows_without_acl) const {
    const auto& principals = type_of(right).by_principal;
    Found found;
    for (const auto& principal : {right.principal, std::string(kEveryPrincipal)}) {
        if (const auto acls = principals.find(principal); acls != principals.end()) {
            add_covering(acls->second, right, found);
        }
    }
    std::erase_if(found, [&](const Acl* acl) {
        return !covers_host(acl->host, right.host) || !matches_operation(*acl, right.operation);
    });
    return found.empty()
               ? allows_without_acl && !protects(right)
               : std::ranges::none_of(found, [](const Acl* acl) { return is_deny(*acl); });
}

RightsChange::RightsChange(const AclChange& change) {
    if (change.context.document) {
        is_open_ = allows_everyone_without_acl(*change.context.document);
    }
    const std::set removed(change.removed.begin(), change.removed.end());
    for (const auto& acl : removed) {
        before_.add(acl);
    }
    for (const auto& acl : change.present) {
        if (!removed.contains(acl)) {
            before_.add(acl);
            after_.add(acl);
        }
    }
    for (const auto& acl : change.added) {
        after_.add(acl);
    }
}

bool RightsChange::closes(const Acl& area) const {
    return is_open_.value_or(false) && !before_.protects(area) && after_.protects(area);
}

bool RightsChange::becomes(Acl right, bool is_allowed) const {
    for (const auto operation : operations_in(right)) {
        right.operation = operation;
        for (const bool is_open : {false, true}) {
            if (is_open_.value_or(is_open) == is_open &&
                before_.allows(right, is_open) != is_allowed &&
                after_.allows(right, is_open) == is_allowed) {
                return true;
            }
        }
    }
    return false;
}

// Splits the area at each name, prefix and host that an ACL has in it. Within one part, and outside
// the narrower ones, all requests of the area's principal get the same answer.
std::set<Acl> RightsChange::parts_of(const Acl& area) const {
    const bool has_open_resources =
        is_open_.value_or(true) && !(before_.protects(area) && after_.protects(area));
    std::set patterns{area};
    std::set hosts{area.host};
    for (const auto* const index : {&before_, &after_}) {
        const auto own = index->overlapping(area);
        for (const auto* const acl : has_open_resources ? index->patterns_overlapping(area) : own) {
            patterns.insert(on_resources_of(area, *acl).value_or(area));
        }
        for (const auto* const acl : own) {
            hosts.insert(covers_host(area.host, acl->host) ? acl->host : area.host);
        }
    }
    std::set<Acl> parts;
    for (auto part : patterns) {
        for (const auto& host : hosts) {
            part.host = host;
            parts.insert(part);
        }
    }
    return parts;
}

bool RightsChange::any_becomes(const Acl& area, bool is_allowed) const {
    if (becomes(area, is_allowed)) {
        return true;
    }
    std::set principals{area.principal};
    for (const auto* const index : {&before_, &after_}) {
        for (const auto* const acl : index->overlapping(area)) {
            principals.insert(area.principal == kEveryPrincipal ? acl->principal : area.principal);
        }
    }
    return std::ranges::any_of(principals, [&](const std::string& principal) {
        auto own = area;
        own.principal = principal;
        return std::ranges::any_of(parts_of(own),
                                   [&](const Acl& part) { return becomes(part, is_allowed); });
    });
}

}  // namespace ballast::guard
