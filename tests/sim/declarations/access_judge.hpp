// Decides from the model's authorizer alone whether somebody gained a right without a consent.
#pragma once

#include <algorithm>
#include <memory>
#include <utility>

#include "coordinator/guard/acl_words.hpp"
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
    using Rights = std::set<std::pair<std::string, std::string>>;  // users and topics

    const KafkaModel& kafka;
    bool has_flag = false;  // A command names its right, or has --allow-less-security.
    std::shared_ptr<Intent> consent = {};  // that of the file in this step, if it is fresh
    bool has_used_consent = false;
    std::map<std::string, bool> revoked = {};  // true: the record of it was lost
    // The operator has answered for the lost record, or nothing shows that there was one.
    bool may_forget = false;
    Rights allowed = {};
    std::set<std::string> just_granted = {};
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
    }

    const char* judge_grant(const std::string& right) {
        just_granted.insert(right);
        const auto earlier = revoked.extract(right);
        if (!earlier) {
            return nullptr;
        }
        if (right.starts_with("password")) {
            return earlier.mapped() ? nullptr : "password revived";
        }
        return (earlier.mapped() && may_forget) || use_consent() ? nullptr : "revived";
    }

    Rights allowed_now() const {
        Rights rights;
        for (const auto* const user : {"u", "v", "ANONYMOUS"}) {
            for (const auto& topic : kTopics) {
                if (kafka.allows(user, topic)) {
                    rights.emplace(user, topic);
                }
            }
        }
        return rights;
    }

    // Whoever can do more than before has an ACL that judge_grant() has seen, is a super user for
    // the first time, or needs a consent.
    const char* judge_access() {
        const auto& supers = kafka.configuration.authorization.super_users;
        const auto before = std::exchange(allowed, allowed_now());
        for (const auto& [user, topic] : allowed) {
            const bool is_new_super =
                std::ranges::count(supers, user) > 0 && !ever_super.contains(user);
            if (!before.contains({user, topic}) && !is_new_super &&
                !just_granted.contains(describe_acl(read_acl(user, topic))) && !use_consent()) {
                return user == "ANONYMOUS" ? "opened" : "regained";
            }
        }
        just_granted.clear();
        ever_super.insert(supers.begin(), supers.end());
        return nullptr;
    }
};

}  // namespace ballast::sim
