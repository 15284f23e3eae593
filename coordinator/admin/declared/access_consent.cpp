#include "coordinator/admin/declared/access_consent.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>

#include "common/base/collect.hpp"
#include "common/base/text.hpp"
#include "coordinator/admin/declared/entry_marks.hpp"
#include "coordinator/guard/acl_checks.hpp"
#include "coordinator/guard/acl_rights.hpp"
#include "coordinator/guard/acl_words.hpp"

namespace ballast {
namespace {

using kafka::Acl;

std::string access_code(const AppliedRecord& record, const guard::Effects& effects) {
    const auto ids = to_set(effects, &guard::Effect::id);
    const guard::Effect all{.to = join(std::vector(ids.begin(), ids.end()), " ")};
    return document::kAccessMark + unused_code(record, document::kAccessMark, all);
}

// The line joins the principals' codes, so it stays valid if somebody else's change is merged.
std::string how_to_confirm_access(const AppliedRecord& record, const guard::Effects& effects,
                                  const document::TextMap& codes) {
    constexpr std::size_t kMostCodes = 12;
    std::string line;
    std::vector<std::string> singly;
    for (const auto& [principal, code] : codes) {
        line += line.empty() ? code : code.substr(code.find(document::kBeforeCode) + 1);
        singly.push_back(fmt::format("{} for {}", code, principal));
    }
    const bool is_short = codes.size() <= kMostCodes;
    return fmt::format(
        "{}To accept all that `ballast diff` lists, apply the file with the line "
        "`confirmAccess: {}`",
        is_short && codes.size() > 1
            ? fmt::format("To accept only some, list their codes under the key below: {}. ",
                          join(singly, ", "))
            : "",
        is_short ? line : access_code(record, effects));
}

// Each sort has its own summary, so that many grants cannot hide an opened resource.
std::string describe_unconfirmed_access(const guard::Effects& effects) {
    std::map<std::string, std::vector<std::string>> by_sort;
    std::set<std::string_view> seen;
    for (const auto& effect : effects) {
        if (seen.insert(effect.message).second) {
            by_sort[effect.key.empty() ? "users" : effect.to].push_back(effect.message);
        }
    }
    std::string listed;
    for (const auto& [sort, messages] : by_sort) {
        listed += summary_of(messages) + ". ";
    }
    return listed + (by_sort.contains("open")
                         ? "To keep a resource closed, declare a deny ACL on it. "
                         : "");
}

// Decides what a change still does while some of its allow ACLs wait.
class PartialChange {
  public:
    PartialChange(const guard::AclChange& whole, std::set<Acl> waiting)
        : rights_(whole), withheld_{.waiting = std::move(waiting), .stand_ins = {}} {
        for (const auto& acl : whole.removed) {
            if (!is_deny(acl)) {
                removed_.add(acl);
            }
        }
        for (const auto& acl : whole.added) {
            if (rights_.closes(acl)) {
                closing_[pattern_of(acl)].push_back(acl);
                closed_.add(pattern_of(acl));
            }
        }
        postpone_closing_acls();
        for (const auto& acl : withheld_.waiting) {
            keep_rights_of(acl);
        }
    }

    WithheldAcls apply_to(guard::AclChange& change) const {
        std::erase_if(change.added,
                      [&](const Acl& acl) { return withheld_.waiting.contains(acl); });
        std::erase_if(change.revoked,
                      [&](const auto& one) { return withheld_.waiting.contains(one.first); });
        std::erase_if(change.removed, [&](const Acl& acl) {
            return kept_.contains(acl) || withheld_.stand_ins.contains(acl);
        });
        auto withheld = withheld_;
        for (const auto* const known : {&change.present, &change.added}) {
            for (const auto& acl : *known) {
                withheld.stand_ins.erase(acl);
            }
        }
        std::ranges::copy(withheld.stand_ins, std::back_inserter(change.added));
        change.settled.insert(withheld_.stand_ins.begin(), withheld_.stand_ins.end());
        return withheld;
    }

  private:
    guard::RightsChange rights_;  // of the whole change
    WithheldAcls withheld_;
    guard::AclIndex removed_;
    // These two have the first ACLs of resources that are open to everyone, and their patterns.
    std::map<Acl, std::vector<Acl>> closing_;
    guard::AclIndex closed_;
    std::set<Acl> kept_;

    static Acl pattern_of(const Acl& acl) {
        return {.resource = acl.resource, .name = acl.name, .pattern = acl.pattern};
    }

    // Returns what the waiting ACL allows on the open resources that have this pattern.
    std::optional<Acl> closed_part(const Acl& waiting, const Acl& pattern) const {
        auto part = guard::on_resources_of(waiting, pattern);
        return part && rights_.closes(*part) ? part : std::nullopt;
    }

    // No ACL can stand for a prefix without some of its names. A confirmed deny ACL never waits.
    void postpone_closing_acls() {
        std::vector open(withheld_.waiting.begin(), withheld_.waiting.end());
        while (!open.empty()) {
            const auto waiting = std::move(open.back());
            open.pop_back();
            for (const auto* const pattern : closed_.patterns_overlapping(waiting)) {
                if (const auto part = closed_part(waiting, *pattern);
                    !part || !rights_.gains(*part)) {
                    continue;
                }
                std::erase_if(closing_.at(*pattern), [&](const Acl& closing) {
                    if (!is_deny(closing) && withheld_.waiting.insert(closing).second) {
                        open.push_back(closing);
                    }
                    return !is_deny(closing);
                });
            }
        }
        for (auto& [pattern, acls] : closing_) {
            std::erase_if(acls, [&](const Acl& acl) { return withheld_.waiting.contains(acl); });
        }
    }

    void keep_rights_of(const Acl& waiting) {
        for (const auto* const replaced : removed_.overlapping(waiting)) {
            const auto common = guard::common_rights(*replaced, waiting);
            if (common && rights_.loses(*replaced)) {  // The file narrows it.
                withheld_.stand_ins.insert(*common);
            } else if (common) {
                kept_.insert(*replaced);
            }
        }
        for (const auto* const pattern : closed_.patterns_overlapping(waiting)) {
            if (const auto part = closed_part(waiting, *pattern);
                part && !closing_.at(*pattern).empty() && !rights_.gains(*part)) {
                withheld_.stand_ins.insert(*part);
            }
        }
    }
};

std::set<std::string> unconfirmed_acls(const guard::AclChange& change,
                                       const guard::Consent& consent) {
    return to_set(guard::unconfirmed(effects_of(change), consent), &guard::Effect::key);
}

}  // namespace

guard::Consent confirm_access(const AppliedRecord& record, const guard::Effects& effects,
                              const std::set<std::string>& given, DeclarationReport& report) {
    std::map<std::string, guard::Effects> by_principal;
    for (const auto& effect : effects) {
        by_principal[effect.principal].push_back(effect);
    }
    guard::Effects open;
    document::TextMap codes;
    for (const auto& [principal, own] : by_principal) {
        if (auto code = access_code(record, own); !given.contains(code)) {
            codes[principal] = std::move(code);
            std::ranges::copy(own, std::back_inserter(open));
        }
    }
    if (given.contains(access_code(record, open))) {
        codes.clear();
    }
    guard::Consent consent;
    for (auto effect : effects) {
        if (codes.contains(effect.principal)) {
            effect.message = "not confirmed: " + effect.message;
            report.effects.push_back(std::move(effect));
        } else {
            consent.effects.insert(effect.id());
        }
    }
    if (!codes.empty()) {
        report.refused.push_back(fmt::format(
            "some changes to access are not confirmed, and all others are made: {}{}",
            describe_unconfirmed_access(open), how_to_confirm_access(record, open, codes)));
    }
    return consent;
}

WithheldAcls withhold_unconfirmed(guard::AclChange& change, const guard::Consent& consent,
                                  std::set<Acl> held) {
    auto open = unconfirmed_acls(change, consent);
    if (open.empty() && held.empty()) {
        return {};
    }
    std::set<Acl> denies;
    guard::AclIndex denied;
    for (const auto& acl : change.added) {
        if (is_deny(acl) && open.contains(describe_acl(acl))) {
            denies.insert(acl);
            denied.add(acl);
        }
    }
    std::erase_if(change.added, [&](const Acl& acl) { return denies.contains(acl); });
    // Without a deny ACL that waits, an allow ACL could give more than the file does.
    for (const auto& acl : change.added) {
        if (open.contains(describe_acl(acl)) ||
            (!is_deny(acl) && !denied.overlapping(acl).empty())) {
            held.insert(acl);
        }
    }
    auto withheld = PartialChange(change, std::move(held)).apply_to(change);
    withheld.waiting.merge(denies);
    // Without an ACL that waits, or with one that stays, another removal can open a resource.
    const auto keep_open = [&] {
        return std::erase_if(change.removed,
                             [&](const Acl& acl) { return open.contains(describe_acl(acl)); }) > 0;
    };
    keep_open();
    do {
        open = unconfirmed_acls(change, consent);
    } while (keep_open());
    return withheld;
}

}  // namespace ballast
