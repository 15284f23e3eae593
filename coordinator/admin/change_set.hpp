// The changes of one command or import, and the one way in which they are previewed and made.
#pragma once

#include "coordinator/admin/declared/overrides.hpp"
#include "coordinator/admin/kafka_admin.hpp"

namespace ballast {

// They are made in the order of the members.
struct ChangeSet {
    std::vector<guard::TopicCreation> new_topics = {};
    std::vector<guard::TopicChange> topics = {};
    std::vector<guard::BrokerChange> brokers = {};
    std::vector<guard::QuotaChange> quotas = {};
    std::vector<guard::AclChange> acls = {};
    std::vector<guard::GroupChange> groups = {};
    bool is_import = false;
};

// Checks the consent to all changes and lets Kafka validate them. Unless it is a preview, it then
// makes them. Returns their effects. Errors: as guard::approve(), and those of Kafka.
Result<guard::Effects> make_changes(KafkaAdmin& kafka, Overrides overrides, ChangeSet changes,
                                    const guard::Consent& consent, bool is_preview);

}  // namespace ballast
