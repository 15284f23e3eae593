// Leaving a user out of a file does not end its access, so that removal is refused.
#pragma once

#include "coordinator/admin/declared/applied_record.hpp"
#include "coordinator/admin/kafka_admin.hpp"

namespace ballast {

// Adds the declared users to `record.users`. Pure.
void remember_users(AppliedRecord& record, const document::Declarations& declared);

// Returns the remembered users that are no longer declared and still have credentials or rights.
// Blocks.
std::set<std::string> read_dropped_users(KafkaAdmin& kafka, const AppliedRecord& record,
                                         const document::Declarations& declared,
                                         const coordinator::Inventory& present);

// Forgets the undeclared users except for the `dropped` ones, and those too if a newly applied file
// has their code. Otherwise, it returns the refusal. Pure.
std::string settle_dropped_users(AppliedRecord& record, const document::Declarations& declared,
                                 const std::set<std::string>& dropped, bool is_new_file);

}  // namespace ballast
