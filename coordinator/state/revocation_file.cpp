#include "coordinator/state/revocation_file.hpp"

#include "coordinator/state/newest_version.hpp"
#include "coordinator/state/owned_files.hpp"

namespace ballast {

Revocations read_revocations(const ClusterFolder& folder) {
    const auto text = read_file(folder.root / kRevocationsPath, kLargestRevocations);
    return parse_revocations(text.value_or("")).value_or(Revocations());
}

Result<void> write_revocations(const ClusterFolder& folder, const Revocations& list,
                               FileCalls& calls) {
    TRY_VOID(store_private_file(folder.root / kRevocationsPath, revocations_text(list), calls));
    return note_revocations_for_downgrade(folder, list, calls);
}

Result<void> note_revocations_for_downgrade(const ClusterFolder& folder, const Revocations& list,
                                            FileCalls& calls) {
    return revoked_certificate_names(list).empty()
               ? Result<void>()
               : note_downgrade_harm(
                     folder, "going back to 0.4.0 makes revoked certificates valid again", calls);
}

}  // namespace ballast
