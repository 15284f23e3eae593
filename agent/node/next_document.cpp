#include "agent/node/next_document.hpp"

#include <json/value.h>

#include <algorithm>
#include <array>
#include <cerrno>

#include "agent/facts/durable_folder.hpp"
#include "agent/node/accepted_document.hpp"
#include "agent/recovery/metadata_log_damaged.hpp"
#include "common/base/json.hpp"

namespace ballast::agent {
namespace {

namespace fs = std::filesystem;

// What another document may put right. All else passes by itself, or has nothing to do with it.
constexpr std::array<std::string_view, 5> kOfTheDocument{
    "CONFIG_REFUSED", "JVM_OPTION_REFUSED", "WRONG_JAVA", "HEAP_ABOVE_LIMIT", "OUT_OF_MEMORY"};

// Exits that no condition explains, so the document may be their cause.
constexpr std::array<std::string_view, 6> kUnexplained{
    "", "FAILED", "ENDED_UNASKED", "JVM_ENDED", "JVM_CRASHED", "ZOOKEEPER_FAILED"};

// What an exit before the node served says about a new document.
enum class Blame : std::uint8_t { none, after_second_exit, at_once };

// A new version can fail in ways that look like any other fault, and the old one is known to work.
Blame blame_for(const ExitVerdict& verdict, bool is_new_version) {
    const auto& code = verdict.finding.code;
    if (std::ranges::count(kOfTheDocument, code) > 0 ||
        (is_new_version && verdict.after != AfterExit::excused)) {
        return Blame::at_once;
    }
    return is_new_version || std::ranges::count(kUnexplained, code) > 0 ? Blame::after_second_exit
                                                                        : Blame::none;
}

bool versions_differ(const std::string& proven, const std::string& accepted) {
    const auto before = document::read_accepted(proven, "");
    const auto now = document::read_accepted(accepted, "");
    return before && now &&
           (before->kafka.version != now->kafka.version ||
            before->zookeeper.version != now->zookeeper.version);
}

fs::path offer_file(const NodeFolder& folders) {
    return folders.state() / file_name::kNextDocument;
}
// The last one that the node served by, while the new one has yet to show that.
fs::path proven_file(const NodeFolder& folders) {
    return folders.state() / "proven.yaml";
}
// There after a first end that does not decide yet.
fs::path doubt_file(const NodeFolder& folders) {
    return folders.state() / "failed-once";
}

bool is_there(const fs::path& file) {
    std::error_code error;
    return fs::exists(file, error);
}

void drop(const fs::path& file) {
    std::error_code ignored;  // each step may be repeated, so that one that stays does no harm
    fs::remove(file, ignored);
}

}  // namespace

Result<void> offer_document(const NodeFolder& folders, const std::string& command,
                            const document::Document& document, FileCalls& calls) {
    Json::Value root;
    root["command"] = command;
    root["document"] = document::to_yaml(document);
    return write_file_durably(offer_file(folders), to_json(root), kPrivateFile, calls);
}

Result<bool> withdraw_offer_if_current(const NodeFolder& folders,
                                       const document::Document& document, FileCalls& calls) {
    const auto accepted = load_accepted(folders);
    if (!accepted || document::to_yaml(*accepted) != document::to_yaml(document)) {
        return false;
    }
    const auto file = offer_file(folders);
    if (calls.unlink(file) != 0 && errno != ENOENT) {
        const int error = errno;
        return std::unexpected(system_error("cannot delete " + file.string(), error));
    }
    TRY_VOID(sync_folder(folders.state(), calls));
    return true;
}

Result<Offer> load_offer(const NodeFolder& folders) {
    const auto file = offer_file(folders);
    TRY(const auto text, read_file(file));
    TRY(const auto root, parse_json(text, {.bytes = std::size_t{4} << 20U}));
    const JsonView view(root);
    Offer offer;
    TRY(offer.command, view.string("command"));
    TRY(const auto document, view.string("document"));
    auto read = document::read_accepted(document, file.string());
    if (!read) {
        return fail(ErrorKind::invalid, document::to_lines(read.error()));
    }
    offer.document = *std::move(read);
    return offer;
}

Result<void> take_offer(const NodeFolder& folders, const Offer& offer, FileCalls& calls) {
    // One that is there was served by; the accepted one may be another that never was.
    if (!is_there(proven_file(folders))) {
        TRY(const auto present, read_file(folders.accepted()));
        TRY_VOID(write_file_durably(proven_file(folders), present, kPrivateFile, calls));
    }
    drop(doubt_file(folders));
    TRY_VOID(write_file_durably(folders.accepted(), document::to_yaml(offer.document), kPrivateFile,
                                calls));
    drop(offer_file(folders));
    return {};
}

void keep_taken_document(const NodeFolder& folders) {
    drop(proven_file(folders));
    drop(doubt_file(folders));
}

void forget_new_documents(const NodeFolder& folders) {
    drop(offer_file(folders));
    keep_taken_document(folders);
}

Result<bool> give_up_document(const NodeFolder& folders, const ExitVerdict& verdict,
                              FileCalls& calls) {
    if (!is_there(proven_file(folders))) {
        return false;
    }
    TRY(const auto proven, read_file(proven_file(folders)));
    TRY(const auto accepted, read_file(folders.accepted()));
    // While both controller ports are open, the node can fetch the voters' ports through the old
    // one.
    const auto before = document::read_accepted(proven, "");
    const bool switched_early = verdict.finding.code == kMetadataOutdatedCode && before &&
                                before->security.replication_moves;
    const auto blame =
        switched_early ? Blame::at_once : blame_for(verdict, versions_differ(proven, accepted));
    if (blame == Blame::none) {
        return false;
    }
    const bool is_given_up = accepted == proven;  // and this end may be told by init once more
    if (is_given_up || blame == Blame::after_second_exit) {
        const bool is_second = is_there(doubt_file(folders));
        if (!is_second) {
            TRY_VOID(write_file_durably(doubt_file(folders), "", kPrivateFile, calls));
        }
        if (is_given_up || !is_second) {
            return is_given_up && !is_second;
        }
    }
    drop(doubt_file(folders));
    TRY_VOID(write_file_durably(folders.accepted(), proven, kPrivateFile, calls));
    return true;
}

}  // namespace ballast::agent
