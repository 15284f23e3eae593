#include "coordinator/upkeep/lost_users.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>
#include <utility>

#include "common/base/collect.hpp"
#include "common/base/first_few.hpp"
#include "coordinator/plan/finding.hpp"

namespace ballast::coordinator {
namespace {

using ScramRecords = std::map<kafka::ScramKey, kafka::ScramRecord>;

// Few enough that the check before them is a fraction of a second old.
constexpr std::size_t kRepairsPerCheck = 10;
constexpr std::size_t kRepairsPerLook = 200;
constexpr int kRepairsBeforeFinding = 3;

// The leader knows every change since its snapshot. For the rest, any node that has come so far
// can be the only one that still has a credential: the fault drops them, but never outdates one.
ScramRecords true_records(const std::vector<NodeCredentials>& nodes) {
    const auto& leader = nodes.back().stored;
    auto records = leader.records;
    for (const auto& node : nodes) {
        for (const auto& [key, record] : node.stored.records) {
            if (record.offset < leader.snapshot_end) {
                records.emplace(key, record);
            }
        }
    }
    return records;
}

bool has_lost(const NodeCredentials& node, const kafka::ScramKey& key,
              const kafka::ScramRecord& record) {
    const auto own = node.stored.records.find(key);
    return !record.is_removed && record.offset < node.stored.end_offset &&
           (own == node.stored.records.end() || !own->second.is_loaded ||
            (node.served && !node.served->contains(key)));
}

UserRepair::Losses find_losses(const std::vector<NodeCredentials>& nodes,
                               const ScramRecords& records) {
    UserRepair::Losses losses;
    for (const auto& [key, record] : records) {
        for (const auto& node : nodes) {
            if (has_lost(node, key, record)) {
                losses.emplace(key, UserRepair::Loss{record}).first->second.nodes.insert(node.node);
            }
        }
    }
    return losses;
}

std::set<std::string> users_without_record(const std::vector<std::string>& users,
                                           const ScramRecords& records) {
    std::set<std::string> unknown(users.begin(), users.end());
    for (const auto& [key, record] : records) {
        unknown.erase(key.first);
    }
    return unknown;
}

// `read_until` is where the leader's log ended when `record` was true.
bool is_still_true(const kafka::ScramKey& key, const kafka::ScramRecord& record,
                   std::int64_t read_until, const kafka::StoredScram& leader) {
    const auto now = leader.records.find(key);
    return now == leader.records.end()
               ? record.offset < leader.snapshot_end && leader.snapshot_end <= read_until
               : now->second.salt == record.salt && now->second.stored_key == record.stored_key;
}

struct PlannedRepair {
    kafka::ScramKey key;
    std::string password;
    UserRepair::Loss* loss = nullptr;
};

Result<void> write_again(ScramAccess& access, const std::vector<PlannedRepair>& repairs,
                         std::int64_t read_until, UserLook& look) {
    std::set<std::string> users;
    std::set<std::string> nodes;
    Result<kafka::StoredScram> leader;
    for (std::size_t i = 0; i < repairs.size(); ++i) {
        const auto& [key, password, loss] = repairs[i];
        if (i % kRepairsPerCheck == 0) {
            TRY_VOID(access.lock());
            leader = access.read_leader();
        }
        ++loss->repairs;
        if (!leader || !is_still_true(key, loss->record, read_until, *leader)) {
            continue;
        }
        if (!access.write(key, password, repair_salt(loss->record))) {
            break;  // The others could each wait for a timeout.
        }
        if (loss->repairs <= kRepairsBeforeFinding) {
            users.insert(key.first);
            nodes.insert(loss->nodes.begin(), loss->nodes.end());
        }
    }
    if (!users.empty()) {
        look.events.push_back(fmt::format("restored the SCRAM passwords of {}, which {} had lost",
                                          first_few(users, kMostNamed),
                                          first_few(nodes, kMostNamed)));
    }
    return {};
}

// What such a repair replaced cannot be written again, but the old password must not stay valid.
Result<void> undo_crossed_repairs(ScramAccess& access, const kafka::StoredScram& leader,
                                  UserLook& look) {
    for (const auto& [key, record] : leader.records) {
        if (!record.overwrote) {
            continue;
        }
        TRY_VOID(access.lock());
        TRY(const auto now, access.read_leader());
        if (is_still_true(key, record, leader.end_offset, now)) {
            TRY_VOID(access.remove(key));
            look.events.push_back(fmt::format(
                "deleted the SCRAM password of {}, because somebody changed it in the moment of a "
                "repair; if the user should have a password, set it again",
                key.first));
        }
    }
    return {};
}

Notice lost_users_notice(const std::set<std::string>& users, const std::set<std::string>& nodes) {
    return {.code = "SCRAM_USERS_LOST",
            .message = fmt::format("{} lost SCRAM passwords that Ballast cannot restore: {}",
                                   first_few(nodes, kMostNamed), first_few(users, kMostNamed)),
            .next_step =
                "set each password again with `ballast kafka configs`, or replace it with "
                "`ballast user rotate NAME`. Until then, delete users only with `ballast "
                "user delete`, because Kafka's tools can crash such a controller",
            .degrades = true,
            .nodes = to_vector(nodes)};
}

Notice unknown_users_notice(const std::set<std::string>& users) {
    return {.code = "SCRAM_USERS_UNKNOWN",
            .message = "Ballast has passwords of users that Kafka has lost or deleted: " +
                       first_few(users, kMostNamed),
            .next_step =
                "run `ballast user rotate NAME` for a user that you need, and `ballast "
                "user delete NAME` for the others"};
}

}  // namespace

// The history can have a gigabyte, so it is read only for what no node has any more.
Result<std::vector<NodeCredentials>> UserRepair::read(ScramAccess& access,
                                                      const std::vector<std::string>& users) {
    for (bool with_history = !has_read_history_;; with_history = true) {
        TRY(auto nodes, access.read_nodes(with_history));
        std::erase_if(nodes, [begin = nodes.back().stored.snapshot_end](const auto& node) {
            return node.stored.end_offset < begin;
        });
        const auto records = true_records(nodes);
        const auto has_record = [&](const auto& loss) { return records.contains(loss.first); };
        if (with_history || (users_without_record(users, records).empty() &&
                             std::ranges::all_of(losses_, has_record))) {
            has_read_history_ = true;
            return nodes;
        }
    }
}

Result<UserLook> UserRepair::look(ScramAccess& access) {
    // A password is stored after Kafka has confirmed it, so this comes first.
    const auto users = access.users_with_password();
    TRY(const auto nodes, read(access, users));
    const auto records = true_records(nodes);
    const auto before = std::exchange(losses_, find_losses(nodes, records));
    UserLook look;
    look.compared_nodes = nodes.size();
    TRY_VOID(undo_crossed_repairs(access, nodes.back().stored, look));

    std::vector<PlannedRepair> repairs;
    std::set<std::string> left_users;
    std::set<std::string> left_nodes;
    for (auto& [key, loss] : losses_) {
        const auto seen = before.find(key);
        if (seen == before.end() || loss.record.overwrote || repairs.size() == kRepairsPerLook) {
            look.is_unfinished = true;
            continue;
        }
        loss.repairs = seen->second.repairs;
        auto password = access.password_of(key.first);
        const bool is_known = password && is_password_of(loss.record, key.second, *password);
        if (is_known) {
            repairs.push_back({.key = key, .password = *std::move(password), .loss = &loss});
        }
        if (is_known && loss.repairs < kRepairsBeforeFinding) {
            look.is_unfinished = true;
        } else {
            left_users.insert(key.first);
            left_nodes.insert(loss.nodes.begin(), loss.nodes.end());
        }
    }
    TRY_VOID(write_again(access, repairs, nodes.back().stored.end_offset, look));
    if (!left_users.empty()) {
        look.notices.push_back(lost_users_notice(left_users, left_nodes));
    }
    if (const auto unknown = users_without_record(users, records); !unknown.empty()) {
        look.notices.push_back(unknown_users_notice(unknown));
    }
    return look;
}

}  // namespace ballast::coordinator
