// The desired state on the coordinator's disk and on the nodes' volumes, and its invariants.
#include <algorithm>
#include <utility>

#include "common/document/members.hpp"
#include "tests/sim/operator/cluster_model.hpp"

namespace ballast::sim::operators {
namespace {

constexpr const char* kEditedSetting = "log.retention.hours";

int edit_in(const document::Document& document) {
    const auto found = document.kafka.config.find(kEditedSetting);
    return found == document.kafka.config.end() ? 0 : std::stoi(found->second);
}

}  // namespace

void ClusterModel::check_not_outdated() {
    require(published_changes_.empty() ||
                std::ranges::includes(files_.changes, published_changes_.rbegin()->second),
            "never_back", "an outdated configuration or member list was used");
    require(edit_in(files_.document) >= confirmed_edit_, "never_back",
            "the change of `up --file` was undone");
}

void ClusterModel::check_not_replaced() {
    require(files_.placement == placement_, "fenced", "a replaced coordinator sent a command");
}

void ClusterModel::store_document(document::Document document) {
    for (const auto& name : nodes_only_in(files_.document, document, Role::kafka)) {
        check_empty(name);
    }
    const auto& revision = revision_of(document::to_yaml(document));
    if (std::exchange(files_.revision, revision) != revision) {
        files_.document = std::move(document);
        ++files_.generation;
        files_.changes.insert(++last_change_);
    }
}

void ClusterModel::edit_file() {
    auto wanted = files_.document;
    confirmed_edit_ = 1000 + last_change_;
    wanted.kafka.config[kEditedSetting] = std::to_string(confirmed_edit_);
    store_document(std::move(wanted));
}

void ClusterModel::confirm(const document::Document& wanted) {
    confirmed_edit_ = std::min(confirmed_edit_, edit_in(wanted));
}

bool ClusterModel::adopt_newer_state(bool reads_volumes) {
    coordinator::NodeStates states;
    for (const auto& [name, node] : nodes_) {
        const bool is_same =
            node.generation == files_.generation && node.desired_revision == files_.revision;
        if (!is_same && node.generation >= files_.generation &&
            (reads_volumes || (node.runs && std::ranges::count(files_.listed, name) > 0))) {
            states[name] = {{.generation = node.generation},
                            configurations_.at(node.desired_revision)};
        }
    }
    if (states.empty()) {
        return false;
    }
    const auto newer =
        find_newer_state({.document = files_.document, .generation = files_.generation}, states);
    require(newer.has_value(), "no_conflict", newer ? "" : newer.error().message);
    if (!newer || *newer == nullptr) {
        return false;
    }
    files_.document = (*newer)->document;
    files_.revision = document::revision(files_.document);
    files_.generation = (*newer)->state.generation;
    files_.changes = published_changes_.at(files_.generation);
    list_members();
    return true;
}

void ClusterModel::publish_state() {
    for (auto& [name, node] : nodes_) {
        if (!node.runs || std::ranges::count(files_.listed, name) == 0) {
            continue;
        }
        node.placement = std::max(node.placement, files_.placement);
        if (node.generation < files_.generation) {
            check_not_outdated();
            node.generation = files_.generation;
            node.desired_revision = files_.revision;
            published_changes_[files_.generation] = files_.changes;
        }
    }
}

}  // namespace ballast::sim::operators
