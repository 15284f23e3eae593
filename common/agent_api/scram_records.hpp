// The answer of an agent about the SCRAM credentials in its node's metadata log.
#pragma once

#include <json/forwards.h>

#include <string_view>

#include "common/base/result.hpp"
#include "common/kafka/stored_scram.hpp"

namespace ballast::agent_api {

// The query `history=true` includes the log before the newest snapshot.
inline constexpr const char* kScramRecordsPath = "/v1/scram-records";

Json::Value scram_records_json(const kafka::StoredScram& stored);
// Errors: invalid.
Result<kafka::StoredScram> read_scram_records(std::string_view json);

}  // namespace ballast::agent_api
