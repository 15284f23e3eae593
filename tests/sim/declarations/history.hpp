// One random history of applies, commands, imports, restores and kills.
#pragma once

#include <cstdint>
#include <string>

namespace ballast::sim {

enum class Plant : std::uint8_t {
    none,
    forgets_dropped_marks,
    trusts_missing_record,
    trusts_restored_files,
    passes_unreadable_values,
    accepts_imported_acls,
    ignores_open_resources,
    forgets_super_users,
    forgets_replaced_passwords,
    forgets_deleted_passwords,
    compares_acl_texts,
};

struct Outcome {
    std::string violation;  // The name of the first invariant that broke.
    int confirmed_losses = 0;
    int revocations = 0;
};

Outcome run_history(std::uint64_t seed, Plant plant, bool prints);

}  // namespace ballast::sim
