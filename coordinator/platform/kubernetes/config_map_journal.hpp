// The coordinator's journal in Kubernetes: ConfigMap NAME-operations, which outlives its pod.
#pragma once

#include <atomic>
#include <memory>
#include <string>

#include "coordinator/operations/journal/operation_journal.hpp"
#include "coordinator/platform/kubernetes/kubernetes_api.hpp"

namespace ballast::coordinator {

inline std::string journal_of(const std::string& cluster) {
    return cluster + "-operations";
}

// Keeps as many of the newest operations as an object of Kubernetes has room for, eleven at most.
// Each write counts only where nobody else wrote since this one read or wrote: otherwise another
// coordinator is in charge, `is_replaced` becomes true and no write succeeds any more. Blocks on
// the network. Errors, also of its calls: as KubernetesApi::ask(); refused with code
// JOURNAL_IN_USE.
std::unique_ptr<OperationJournal> make_config_map_journal(KubernetesApi api,
                                                          const std::string& cluster,
                                                          std::atomic<bool>& is_replaced);

}  // namespace ballast::coordinator
