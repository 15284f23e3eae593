// Which approved changes go to Kafka together. Pure.
#pragma once

#include <span>
#include <variant>

#include "coordinator/guard/guard.hpp"

namespace ballast {

struct UserState {
    bool exists = false;  // Kafka or the coordinator has a credential.
    bool is_in_kafka = false;
    bool needs_password = false;
    bool needs_certificate = false;  // It has none, or it expires soon or is of an earlier CA.
    bool differs_from_file = false;  // Its password file has another password.
    std::string file_fingerprint = {};
    // It is that of the password that the file would replace, or that a deletion would discard.
    std::string stored_fingerprint = {};
    bool has_lost_password = false;  // Kafka has confirmed the stored one, and now has none.
};

struct DeclaredUserChange {
    guard::Approved<guard::UserChange> change;
    document::DeclaredUser user;
    UserState found;
};

using ApprovedChange =
    std::variant<guard::Approved<guard::TopicCreation>, guard::Approved<guard::TopicChange>,
                 guard::Approved<guard::TopicDeletion>, guard::Approved<guard::BrokerChange>,
                 guard::Approved<guard::GroupChange>, guard::Approved<guard::AclChange>,
                 guard::Approved<guard::QuotaChange>, DeclaredUserChange>;
using ChangeBatch = std::span<const ApprovedChange>;

// A KRaft controller serves no other request while it works on a batch, and writes at most 10,000
// records for one. With ZooKeeper, each object is a write of its own.
inline constexpr std::size_t kMostBatchRecords = 2000;
inline constexpr std::size_t kMostZooKeeperRecords = 200;

// Splits the changes in their order. The changes of a batch are independent of each other.
std::vector<ChangeBatch> split_into_batches(std::span<const ApprovedChange> changes,
                                            std::size_t most_records);

// The events that name the objects of a batch before it is sent.
std::vector<std::string> announcements_of(ChangeBatch batch);

}  // namespace ballast
