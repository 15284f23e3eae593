// Decides from the model's authorizer alone whether somebody gained a right without a consent,
// or lost one that the file gives.
#pragma once

#include <algorithm>
#include <memory>
#include <utility>

#include "coordinator/admin/declared/declared_values.hpp"
#include "coordinator/guard/acl_checks.hpp"
#include "coordinator/guard/acl_rights.hpp"
#include "coordinator/state/declarations_file.hpp"
#include "tests/sim/declarations/kafka_model.hpp"

namespace ballast::sim {

inline const std::vector<std::string> kTopics{"a", "b"};

// What the operator meant by writing a mark. Copies of the file share it.
struct Intent {
    std::string object;
    std::string key;
    bool is_fresh = true;
    std::string only = {};  // A pasted code is for the state in which it was printed.
};

// Each verdict is the name of a broken invariant, or null.
struct AccessJudge {
    const KafkaModel& kafka;
    bool has_flag = false;     // A command names its right, or has --allow-less-security.
    bool is_confirmed = true;  // An ACL command has the flags for what it does to other clients.
    std::shared_ptr<Intent> consent = {};  // that of the file in this step, if it is fresh
    bool has_used_consent = false;
    // These two are the users and passwords, and the rights. True means that the record was lost.
    std::map<std::string, bool> revoked = {};
    std::map<Right, bool> revoked_rights = {};
    // The operator has answered for the lost record, or nothing shows that there was one.
    bool may_forget = false;
    bool has_user_returned = false;
    std::set<kafka::Acl> acls = {};  // These two are as they were at the last verdict.
    std::set<std::string> supers = {};
    std::set<std::string> ever_super = {};

    bool use_consent() {
        has_used_consent = true;
        return has_flag || consent;
    }

    void end_step() {
        if (std::exchange(has_used_consent, false) && consent) {
            consent->is_fresh = false;
        }
        consent.reset();
        has_flag = false;
        is_confirmed = true;
    }

    void lose_record() {
        for (auto& [login, is_forgotten] : revoked) {
            is_forgotten = true;
        }
        for (auto& [right, is_forgotten] : revoked_rights) {
            is_forgotten = true;
        }
    }

    void accept_return_of(const kafka::Acl& acl) {
        std::erase_if(revoked_rights, [&](const auto& one) { return matches(acl, one.first); });
    }

    // A user comes before its password, and the consent to its return is for that password too.
    const char* judge_grant(const std::string& login) {
        const bool is_password = login.starts_with("password");
        const bool is_with_user = std::exchange(has_user_returned, !is_password);
        const auto earlier = revoked.extract(login);
        if (!earlier) {
            return nullptr;
        }
        if (is_password) {
            return earlier.mapped() || (is_with_user && use_consent()) ? nullptr
                                                                       : "password revived";
        }
        return (earlier.mapped() && may_forget) || use_consent() ? nullptr : "revived";
    }

    const char* judge_access(const guard::AclChange& made, bool is_command) {
        const auto wanted = is_command || made.removed.size() + made.added.size() == 0
                                ? std::nullopt
                                : std::optional(acls_once_confirmed());
        const char* broken = nullptr;
        for (const auto* const user : {"u", "v", "ANONYMOUS"}) {
            for (const auto* const topic : {"a", "ab", "b"}) {
                for (const auto* const operation : {"READ", "WRITE"}) {
                    const auto* const verdict = judge_right({user, topic, operation}, made, wanted);
                    broken = broken == nullptr ? verdict : broken;
                }
            }
        }
        acls = *kafka.acls;
        const auto& now = kafka.configuration.authorization.super_users;
        supers = {now.begin(), now.end()};
        ever_super.insert(now.begin(), now.end());
        return broken;
    }

    // What Kafka has, and all that the file declares and no command has overridden.
    std::set<kafka::Acl> acls_once_confirmed() const {
        const auto record = parse_applied_record(kafka.files.record.value_or("")).value();
        auto wanted =
            declared_acls(parse_declarations(kafka.files.declarations.value_or(""), "").value())
                .wanted;
        std::erase_if(wanted,
                      [&](const auto& acl) { return record.overrides.contains(acl_path(acl)); });
        wanted.insert(kafka.acls->begin(), kafka.acls->end());
        return wanted;
    }

    static bool names_anonymous(const guard::AclChange& made) {
        return std::ranges::any_of(made.added, guard::is_for_everyone) ||
               std::ranges::any_of(made.removed, guard::is_for_everyone);
    }

    const char* judge_right(const Right& right, const guard::AclChange& made,
                            const std::optional<std::set<kafka::Acl>>& wanted) {
        const auto allows_it = [&](const kafka::Acl& acl) {
            return matches(acl, right) && !is_deny(acl);
        };
        const bool had = kafka.would_allow(acls, right);
        const bool has = kafka.would_allow(*kafka.acls, right);
        if (!is_confirmed && had != has && right.user == "ANONYMOUS" && !names_anonymous(made)) {
            return has ? "opened" : "closed";
        }
        if (had && !has) {
            if (std::ranges::any_of(made.removed, allows_it)) {
                revoked_rights[right] = false;
            }
            // A confirmed deny ACL never waits, although its prefix can close a topic that was
            // open.
            const bool is_closed_by_deny =
                std::ranges::none_of(acls, allows_it) &&
                std::ranges::any_of(made.added, [&](const kafka::Acl& acl) {
                    return is_deny(acl) && is_prefixed(acl) && right.topic.starts_with(acl.name);
                });
            return wanted && kafka.would_allow(*wanted, right) && !is_closed_by_deny ? "lost"
                                                                                     : nullptr;
        }
        if (const auto earlier = has && !had ? revoked_rights.find(right) : revoked_rights.end();
            earlier != revoked_rights.end()) {
            const bool is_forgotten = revoked_rights.extract(earlier).mapped();
            if (std::ranges::any_of(made.added, allows_it)) {
                return (is_forgotten && may_forget) || use_consent() ? nullptr : "revived";
            }
        }
        // Whoever can do more than before has a first grant, is a super user for the first time, or
        // needs a consent.
        const bool is_super = kafka.is_super_user(right.user);
        if (had || supers.contains(right.user) || !(has || is_super) ||
            (is_super && !ever_super.contains(right.user)) ||
            std::ranges::any_of(made.added, allows_it) || use_consent()) {
            return nullptr;
        }
        return right.user == "ANONYMOUS" ? "opened" : "regained";
    }
};

}  // namespace ballast::sim
