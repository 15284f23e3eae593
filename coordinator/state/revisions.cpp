#include "coordinator/state/revisions.hpp"

#include <fmt/format.h>
#include <json/value.h>

#include <algorithm>

#include "common/base/clock.hpp"
#include "common/base/json.hpp"
#include "common/base/text.hpp"
#include "common/cluster/desired_state.hpp"

namespace ballast {

using coordinator::Revision;
using coordinator::RevisionNote;

namespace {

constexpr std::string_view kSuffix = ".json";

std::filesystem::path folder_of(const ClusterFolder& folder) {
    return folder.coordinator().root / "revisions";
}

std::filesystem::path file_of(const ClusterFolder& folder, int number) {
    return folder_of(folder) / fmt::format("{}{}", number, kSuffix);
}

// Ascending.
std::vector<int> kept_numbers(const ClusterFolder& folder) {
    std::vector<int> numbers;
    std::error_code error;
    for (const auto& entry : std::filesystem::directory_iterator(folder_of(folder), error)) {
        const auto name = entry.path().filename().string();
        if (name.ends_with(kSuffix)) {
            if (const auto number = parse_integer(name.substr(0, name.size() - kSuffix.size()))) {
                numbers.push_back(static_cast<int>(*number));
            }
        }
    }
    std::ranges::sort(numbers);
    return numbers;
}

Result<Revision> parse_revision(const JsonView& view, int number, const char* text_member) {
    Revision revision{.number = number, .id = {}, .note = {}, .text = {}};
    TRY(revision.id, view.string("revision"));
    TRY(revision.note.at, view.string("at"));
    TRY(revision.note.by, view.string("by"));
    TRY(revision.note.reason, view.string("reason"));
    TRY(revision.text, view.string(text_member));
    return revision;
}

Result<Revision> read_revision(const ClusterFolder& folder, int number) {
    TRY(const auto text, read_file(file_of(folder, number)));
    TRY(const auto root, parse_json(text, {.bytes = kLargestDesiredState}));
    return parse_revision(JsonView(root), number, "document");
}

// What counts, as a revision that nobody has written down yet.
Result<Revision> revision_in_force(const ClusterFolder& folder, int number) {
    TRY(const auto document, read_cluster_document(folder));
    std::error_code error;
    const auto written =
        std::chrono::file_clock::to_sys(std::filesystem::last_write_time(folder.document(), error));
    return Revision{
        .number = number,
        .id = document::revision(document),
        .note = {.at = error
                           ? ""
                           : to_rfc3339(std::chrono::time_point_cast<WallTime::duration>(written)),
                 .by = {},
                 .reason = {}},
        .text = document::to_yaml(document)};
}

// The security mode of an older cluster is in the text, but does not count for the ID.
bool is_same(const Revision& one, const Revision& other) {
    return one.id == other.id && one.text == other.text;
}

Result<void> write_revision(const ClusterFolder& folder, const Revision& revision,
                            FileCalls& calls) {
    TRY_VOID(make_folders(folder_of(folder), kPrivateFolder));
    return write_file_durably(file_of(folder, revision.number), revision_file(revision).second,
                              kPrivateFile, calls);
}

}  // namespace

Result<std::vector<Revision>> read_revisions(const ClusterFolder& folder) {
    std::vector<Revision> revisions;
    for (const int number : kept_numbers(folder)) {
        auto revision = read_revision(folder, number);
        if (!revision) {  // the others are no less true
            revision = Revision{.number = number, .id = {}, .note = {}, .text = {}};
            revision->note.reason = "the revision file cannot be read";
        }
        revisions.push_back(*std::move(revision));
    }
    const int next = revisions.empty() ? 1 : revisions.back().number + 1;
    TRY(auto present, revision_in_force(folder, next));
    if (revisions.empty() || !is_same(revisions.back(), present)) {
        revisions.push_back(std::move(present));
    }
    return revisions;
}

Result<void> keep_revision(const ClusterFolder& folder, const RevisionNote& note,
                           FileCalls& calls) {
    const auto numbers = kept_numbers(folder);
    const int last = numbers.empty() ? 0 : numbers.back();
    TRY(auto present, revision_in_force(folder, last + 1));
    if (last != 0) {
        if (const auto known = read_revision(folder, last); known && is_same(*known, present)) {
            return {};
        }
    }
    if (!note.at.empty()) {
        present.note = note;
    }
    TRY_VOID(write_revision(folder, present, calls));
    for (const int number : numbers) {
        if (number <= present.number - kMostRevisions) {
            (void)calls.unlink(file_of(folder, number));
        }
    }
    return {};
}

Result<void> take_revisions(const ClusterFolder& folder, const Json::Value& journal) {
    TRY(const auto revisions, JsonView(journal).objects("revisions"));
    for (const auto& view : revisions) {
        TRY(const auto number, view.integer("number"));
        TRY(const auto revision, parse_revision(view, static_cast<int>(number), "text"));
        if (!is_present(file_of(folder, revision.number))) {
            TRY_VOID(write_revision(folder, revision, system_files()));
        }
    }
    return {};
}

Result<void> change_document(const ClusterFolder& folder, const document::Document& document,
                             const RevisionNote& note, FileCalls& calls) {
    if (is_present(folder.document())) {
        TRY_VOID(keep_revision(folder, {}, calls));
    }
    TRY_VOID(write_cluster_document(folder, document, calls));
    return keep_revision(folder, note, calls);
}

Result<void> change_document_to(const ClusterFolder& folder, const document::Document& document,
                                int number, const RevisionNote& note, FileCalls& calls) {
    TRY_VOID(keep_revision(folder, {}, calls));
    TRY_VOID(write_cluster_document(folder, document, calls));
    return write_revision(
        folder, {number, document::revision(document), note, document::to_yaml(document)}, calls);
}

std::pair<std::string, std::string> revision_file(const Revision& revision) {
    Json::Value root;
    root["revision"] = revision.id;
    root["at"] = revision.note.at;
    root["by"] = revision.note.by;
    root["reason"] = revision.note.reason;
    root["document"] = revision.text;
    return {file_of({}, revision.number), to_json(root, true) + "\n"};
}

}  // namespace ballast
