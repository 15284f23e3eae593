#include "coordinator/cli/node/unclean_election.hpp"

#include <fmt/format.h>

#include "common/kafka/api.hpp"

namespace ballast::cli {
namespace {

constexpr int kElectionAttempts = 3;

bool has_unknown_outcome(const Error& error) {
    return error.kind == ErrorKind::timed_out || error.kind == ErrorKind::unreachable ||
           error.code == "NOT_CONTROLLER" || error.code == "REQUEST_TIMED_OUT";
}

}  // namespace

Result<void> check_elected(const kafka::ElectionResults& results) {
    if (results.error != 0) {
        const auto name = kafka::error_name(results.error);
        return fail(ErrorKind::refused, "Kafka refused the leader election: " + name, name);
    }
    for (const auto& partition : results.partitions) {
        const auto name = kafka::error_name(partition.error);
        if (partition.error != 0 && name != "ELECTION_NOT_NEEDED") {
            return fail(ErrorKind::refused,
                        fmt::format("the leader election for {}-{} failed: {}{}{}", partition.topic,
                                    partition.partition, name,
                                    partition.message.empty() ? "" : ": ", partition.message),
                        name);
        }
    }
    return {};
}

Result<void> elect_until_answered(const std::function<Result<void>()>& elect,
                                  const std::function<bool()>& is_interrupted_in_pause) {
    auto result = elect();
    for (int attempt = 1;
         attempt < kElectionAttempts && !result && has_unknown_outcome(result.error()); ++attempt) {
        if (is_interrupted_in_pause()) {
            break;
        }
        result = elect();
    }
    return result;
}

}  // namespace ballast::cli
