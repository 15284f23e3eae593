#include "agent/node/scram_correction.hpp"

#include <algorithm>

#include "agent/config/listener_security.hpp"
#include "agent/facts/java_version.hpp"
#include "agent/node/chosen_java.hpp"
#include "agent/node/log_dir_record.hpp"
#include "common/base/files.hpp"
#include "common/cluster/roles.hpp"
#include "common/document/listeners.hpp"

namespace ballast::agent {
namespace {

constexpr const char* kCorrectionMissingCode = "SCRAM_CORRECTION_MISSING";
// KafkaCorrections.java creates it in the JVM's working directory.
constexpr const char* kUncorrectedMark = "scram-uncorrected";

Finding uncorrected_because(const std::string& cause, std::string next_step) {
    return {.code = kCorrectionMissingCode,
            .reason =
                "Kafka can lose its SCRAM users here, because Ballast's correction is not "
                "loaded: " +
                cause,
            .next_step = std::move(next_step)};
}

// The jar had another name in 0.4.0.
bool loads_corrections(const NodeIdentity& identity, const std::vector<std::string>& command) {
    const auto option = "-javaagent:" + (identity.secrets_dir / kExtensions / "").string();
    return std::ranges::any_of(command, [&](const auto& word) { return word.starts_with(option); });
}

}  // namespace

std::optional<Finding> missing_scram_correction(const PreparationInputs& inputs,
                                                const document::Document& document,
                                                const std::vector<std::string>& command) {
    const auto identity =
        identity_by(document, with_java(inputs.folders, inputs.identity, document));
    if (!runs_kafka(identity.role) || !identity.quorum.is_used() || command.empty()) {
        return std::nullopt;
    }
    if (loads_corrections(identity, command)) {
        if (!read_file(inputs.folders.log() / kUncorrectedMark)) {
            return std::nullopt;
        }
        return uncorrected_because("this Kafka has other code than the correction expects",
                                   "use an Apache Kafka release that this Ballast supports");
    }
    if (!can_load_agents(identity.java_home)) {
        return uncorrected_because(
            "the Java in " + identity.java_home.string() + " lacks the module java.instrument",
            "install that module, or set jvm.home to a complete Java");
    }
    if (identity.secrets_dir.native().contains('=')) {
        return uncorrected_because("the path " + identity.secrets_dir.string() + " contains '='",
                                   "give the node a directory for secrets without that character");
    }
    return uncorrected_because("the JVM was started without it",
                               "restart the node with `ballast roll`");
}

Result<void> check_new_node_is_corrected(const PreparationInputs& inputs,
                                         const document::Document& document,
                                         const std::vector<std::string>& command) {
    const auto has_passwords = [](const document::Listener& listener) {
        return std::ranges::any_of(by_authentication(listener), document::uses_password);
    };
    // A JVM with more options only creates a CDS archive.
    if (!inputs.identity.birth || !inputs.more_options.empty() ||
        !recorded_metadata_dir(inputs.folders).empty() ||
        std::ranges::none_of(document.kafka.listeners, has_passwords)) {
        return {};
    }
    if (const auto missing = missing_scram_correction(inputs, document, command)) {
        return fail(ErrorKind::refused, missing->reason + "; " + missing->next_step,
                    kCorrectionMissingCode);
    }
    return {};
}

}  // namespace ballast::agent
