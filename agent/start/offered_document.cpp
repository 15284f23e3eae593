// A new document is looked at while the JVM still serves: what could not start by it is not stopped
// for it.
#include <fmt/format.h>

#include "agent/agent.hpp"
#include "agent/archive/class_path.hpp"
#include "agent/node/accepted_document.hpp"
#include "agent/node/next_document.hpp"
#include "agent/secrets/tls_ports.hpp"
#include "agent/start/start_sequence.hpp"
#include "common/net/blocking.hpp"

namespace ballast::agent {

namespace {

// Where a folder's name has no version, nothing but what is there can be run.
Result<void> find_other_version(const PreparationInputs& inputs, const std::string& command,
                                const document::Document& offered) {
    const auto present = load_accepted(inputs.folders);
    const auto& wanted = offered.kafka.version;
    if (!present || present->kafka.version == wanted) {
        return {};
    }
    TRY(const auto kafka, find_kafka(inputs.identity.kafka_home, wanted));
    const auto found = program_version(Role::kafka, kafka.jars);
    // The next start, of a pod made anew, may find another image.
    return found == wanted || command.empty()
               ? Result<void>{}
               : fail(ErrorKind::not_found,
                      fmt::format(
                          "{} contains Kafka {}, and no other version is installed next to it",
                          kafka.home.string(), found));
}

Result<void> check_tls(const PreparationInputs& inputs, const document::Document& offered) {
    const auto present = load_accepted(inputs.folders);
    return present ? check_offered_tls(*present, offered, inputs.folders, inputs.identity)
                   : Result<void>{};
}

std::unexpected<Error> could_not_start(const std::string& code, const std::string& reason) {
    return fail(ErrorKind::refused,
                fmt::format("the node could not start with that cluster configuration: {}: {}",
                            code, reason),
                "CANNOT_START_AGAIN");
}

}  // namespace

boost::asio::awaitable<Result<void>> Agent::take_offer(std::string command,
                                                       document::Document document) {
    if (command.empty()) {
        CO_TRY(const bool is_current, co_await run_blocking(disk_, [&] {
                   return withdraw_offer_if_current(in_.folders, document);
               }));
        if (is_current) {
            co_return Result<void>{};
        }
    }
    auto inputs = preparation();
    const auto found = co_await run_blocking(
        probes_, [&] { return find_other_version(inputs, command, document); });
    if (!found) {
        co_return fail(ErrorKind::refused, found.error().message, "CANNOT_START_AGAIN");
    }
    if (const auto brought = co_await fetched_.bring(document); !brought) {
        co_return could_not_start(brought.error().code, brought.error().message);
    }
    if (const auto works =
            co_await run_blocking(probes_, [&] { return check_tls(inputs, document); });
        !works) {
        co_return could_not_start(works.error().code, works.error().message);
    }
    // A pod that is created for the next start may have other files.
    const auto usable = co_await run_blocking(probes_, [&, present = in_.settings] {
        return command.empty()
                   ? Result<void>()
                   : check_new_metrics_files(
                         present, agent_settings(inputs.folders, inputs.identity, document));
    });
    if (!usable) {
        co_return could_not_start("metrics", usable.error().message);
    }
    inputs.document = document;
    const auto held = co_await run_blocking(
        probes_, [&inputs, jvm = node_.report().pid] { return look_at_next_start(inputs, jvm); });
    // A node that is down for another reason must not return later with an outdated configuration.
    const auto present = node_.report();
    const bool is_held_anyway = held && present.pid == 0 && held->code == present.code &&
                                (held->code == "DISK_FULL" || held->reason == present.reason);
    if (held && !is_held_anyway) {
        co_return could_not_start(held->code, held->reason);
    }
    co_return co_await run_blocking(disk_,
                                    [&] { return offer_document(in_.folders, command, document); });
}

}  // namespace ballast::agent
