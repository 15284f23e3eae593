// Audit rules for faults that leave every broker running.
#include "coordinator/doctor/audit.hpp"

namespace ballast::coordinator {

std::vector<AuditRule> fault_rules() {
    using enum Severity;
    return {
        {"GROUP_COORDINATOR_FAILED", critical,
         "The leader of this partition does not coordinate the consumer groups that are stored in "
         "it, so they cannot join or commit.",
         "Search the broker's log for \"Failed to load metadata\", and restart the broker if the "
         "cause has passed. If its copy is damaged, run `ballast node replace-replica`. If no "
         "other "
         "copy is sound, or Ballast does not run the broker, stop it, move both the partition's "
         "directory and the file cleaner-offset-checkpoint out of the log directory, and start it. "
         "Unless another replica is in sync, that loses the committed offsets of those groups.",
         &AuditFacts::failed_group_partitions},
        {"TRANSACTION_COORDINATOR_FAILED", critical,
         "The broker reports that it is loading __transaction_state for longer than the size of "
         "its logs can explain, so transactional producers that it coordinates fail.",
         "Search the broker's log for \"load-txns-for-partition\", and restart the broker.",
         &AuditFacts::failed_transaction_coordinators},
        {"TRANSACTION_LATE", warning,
         "A transaction is open for longer than transaction.max.timeout.ms, so read_committed "
         "consumers cannot read past it.",
         "Run kafka-transactions.sh find-hanging --topic TOPIC, and then abort only what that "
         "lists, which discards the transaction's records.",
         &AuditFacts::late_transactions},
    };
}

}  // namespace ballast::coordinator
