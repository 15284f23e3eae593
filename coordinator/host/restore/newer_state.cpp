#include "coordinator/host/restore/newer_state.hpp"

#include <fmt/format.h>
#include <json/value.h>
#include <algorithm>
#include "common/base/json.hpp"
#include "common/base/text.hpp"
#include "common/cluster/desired_state.hpp"
#include "common/cluster/roles.hpp"
#include "common/document/members.hpp"
#include "coordinator/host/restore/stored_journal.hpp"
#include "coordinator/platform/hosts/stored_state.hpp"
#include "coordinator/platform/local/node_layout.hpp"
#include "coordinator/state/revisions.hpp"

namespace ballast {
namespace {

constexpr std::string_view kRevisionFiles = "coordinator/revisions/";

coordinator::OwnHistory history_in(const Backup& backup, const document::Document& saved) {
    coordinator::OwnHistory own{.document = saved,
                                .incomplete = incomplete_revisions_in(backup.journal)};
    std::string newest;
    for (const auto& [path, content] : backup.files) {
        const auto root = parse_json(path.starts_with(kRevisionFiles) ? content : "",
                                     {.bytes = kLargestDesiredState});
        if (!root) {
            continue;
        }
        const auto& id = *own.earlier.insert(JsonView(*root).string("revision").value_or("")).first;
        if (const auto number =
                parse_integer(std::filesystem::path(path).stem().string()).value_or(0);
            number > own.generation && number < kHighestGeneration) {
            own.generation = static_cast<int>(number);
            newest = id;
        }
    }
    own.generation += newest == document::revision(saved) ? 0 : 1;
    return own;
}

void use_state(Backup& backup, const coordinator::NodeState& newer, const PresentState& present) {
    std::set<std::string, std::less<>> members;
    for (const auto role : kAllRoles) {
        for (const int id : ids_of(newer.document, role)) {
            members.insert(node_name(role, id));
        }
    }
    for (const auto& file : present.files) {
        const auto number = parse_integer(std::filesystem::path(file.first).stem().string());
        if (file.first.starts_with("nodes/") ||
            (file.first.starts_with(kRevisionFiles) && number <= newer.state.generation)) {
            backup.files.insert(file);
        } else if (file.first == file_name::kCoordinatorPath) {
            backup.files[file.first] = file.second;
        }
    }
    std::erase_if(backup.files, [&](const auto& file) {
        return file.first.starts_with("nodes/") && !members.contains(split(file.first, '/')[1]);
    });
    const auto& text = backup.files[file_name::kDocument] = document::to_yaml(newer.document);
    backup.files.insert(revision_file({newer.state.generation, document::revision(newer.document),
                                       coordinator::adoption_note(present.now), text}));
}

}  // namespace

void keep_newer_state(Backup& backup, const PresentState& present, RestorePlan& plan) {
    const auto saved = document::read_accepted(backup.files[file_name::kDocument], "")
                           .value_or(document::Document{});
    const auto newer = find_newer_state(history_in(backup, saved), present.nodes);
    if (!newer) {
        plan.conflicts.push_back(newer.error().message + " after the restore");
    } else if (*newer != nullptr) {
        const auto differences = document::differences(saved, (*newer)->document);
        plan.notes.push_back(fmt::format(
            "the nodes have revision {} of the cluster configuration, which is newer than the "
            "backup and stays in force{}",
            (*newer)->state.generation, differences.empty() ? "" : ": " + join(differences, "; ")));
        use_state(backup, **newer, present);
    }
}

}  // namespace ballast
