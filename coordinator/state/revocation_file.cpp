#include "coordinator/state/revocation_file.hpp"

#include "coordinator/state/owned_files.hpp"

namespace ballast {

Revocations read_revocations(const ClusterFolder& folder) {
    const auto text = read_file(folder.root / kRevocationsPath, kLargestRevocations);
    return parse_revocations(text.value_or("")).value_or(Revocations());
}

Result<void> write_revocations(const ClusterFolder& folder, const Revocations& list,
                               FileCalls& calls) {
    return store_private_file(folder.root / kRevocationsPath, revocations_text(list), calls);
}

}  // namespace ballast
