// Decides who may do what as Kafka's authorizer does, for whole sets of requests at once.
//
// A right is one operation of one principal from one host on one resource. An ACL also stands for
// the rights that it matches, which this file calls an area. Super users are left out.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "coordinator/guard/changes.hpp"

namespace ballast::guard {

inline constexpr const char* kEveryPrincipal = "User:*";
// Whether the ACL is for clients that nobody has named: all of them, or those without a login.
bool is_for_everyone(const kafka::Acl& acl);

// Returns an allow ACL for the rights that both allow ACLs match, if there are any.
std::optional<kafka::Acl> common_rights(const kafka::Acl& left, const kafka::Acl& right);
// Returns the area for only those resources that `other` matches too, if there are any.
std::optional<kafka::Acl> on_resources_of(kafka::Acl area, const kafka::Acl& other);

// A lookup does not depend on the number of ACLs that it does not return.
class AclIndex {
  public:
    using Found = std::vector<const kafka::Acl*>;

    void add(const kafka::Acl& acl);
    // Returns the ACLs that share a principal and a resource with the area.
    Found overlapping(const kafka::Acl& area) const;
    // Returns one ACL for each name or prefix that shares a resource with the area.
    Found patterns_overlapping(const kafka::Acl& area) const;
    // Whether one ACL, of any principal, applies to all resources of the area.
    bool protects(const kafka::Acl& area) const;
    // `right` has one operation. Its wildcards stand for a value that no narrower ACL matches.
    bool allows(const kafka::Acl& right, bool allows_without_acl) const;

  private:
    using ByName = std::map<std::string, std::vector<kafka::Acl>, std::less<>>;
    struct OfResourceType {
        std::map<std::string, ByName> by_principal;
        ByName patterns;
    };
    std::map<std::int8_t, OfResourceType> types_;

    const OfResourceType& type_of(const kafka::Acl& area) const;
};

// Compares the rights before and after a change. If the configuration is not known, a right that
// changes with either value of allowEveryoneIfNoAclFound counts.
class RightsChange {
  public:
    explicit RightsChange(const AclChange& change);

    // Whether any right in the area is denied before the change and allowed after it.
    bool gains(const kafka::Acl& area) const { return any_becomes(area, true); }
    bool loses(const kafka::Acl& area) const { return any_becomes(area, false); }
    // Whether the change gives the area's resources their first ACL while they are open.
    bool closes(const kafka::Acl& area) const;

    const AclIndex& after() const { return after_; }

  private:
    AclIndex before_;
    AclIndex after_;
    std::optional<bool> is_open_;

    bool any_becomes(const kafka::Acl& area, bool is_allowed) const;
    bool becomes(kafka::Acl right, bool is_allowed) const;
    std::set<kafka::Acl> parts_of(const kafka::Acl& area) const;
};

}  // namespace ballast::guard
