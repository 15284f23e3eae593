#include "tests/sim/quorum/quorum_model.hpp"

#include <variant>

#include "common/document/migration.hpp"

namespace ballast::sim::quorum {

using namespace coordinator;

QuorumModel::QuorumModel(std::mt19937_64& random)
    : random_(random),
      cluster_(3, 3, {{"orders", 2, {{{0, 1, 2}, {}}, {{1, 2, 0}, {}}, {{2, 0, 1}, {}}}}}),
      copies_in_(1 + below(40)) {
    for (int i = 0; i < 3; ++i) {
        const auto controller = fmt::format("controller-{}", 100 + i);
        controllers_[controller] = {};
        jvms_[controller].from = MetadataFrom::both;
        jvms_[fmt::format("kafka-{}", i)] = {};
    }
}

bool QuorumModel::brokers_have(MetadataFrom from) const {
    return std::ranges::all_of(jvms_, [&](const auto& jvm) {
        return controllers_.contains(jvm.first) || jvm.second.from == from;
    });
}

bool QuorumModel::is_finalized() const {
    return std::ranges::all_of(
        jvms_, [](const auto& jvm) { return jvm.second.from == MetadataFrom::controllers; });
}

std::ptrdiff_t QuorumModel::voters() const {
    return std::ranges::count_if(controllers_, [](const auto& one) { return one.second.votes; });
}

bool QuorumModel::has_majority() const {
    return 2 * std::ranges::count_if(
                   controllers_,
                   [](const auto& one) { return one.second.votes && one.second.serves(); }) >
           voters();
}

void QuorumModel::require(bool holds, const char* invariant) {
    if (!holds && violation_.empty()) {
        violation_ = invariant;
    }
}

void QuorumModel::add_controllers(ClusterView& view) const {
    QuorumView quorum{.taken = view.now};
    int id = 100;
    for (const auto& [name, one] : controllers_) {
        const bool is_ready = one.serves() && has_majority();
        NodeView node{.name = name,
                      .role = Role::controller,
                      .id = id++,
                      .address = name,
                      .heard = view.now - std::chrono::minutes{one.silent_for > 0 ? 1 : 0},
                      .state = is_ready        ? "SERVING"
                               : one.has_jvm() ? "STARTING"
                                               : "STOPPED",
                      .ready = is_ready,
                      .incarnation = one.has_jvm() ? std::to_string(one.life) : "",
                      .intent = one.is_stopped ? "stopped" : "running",
                      .epoch = one.epoch};
        if (is_ready && one.votes && !quorum.leader) {
            quorum.leader = node.id;
            node.controller = {
                .leads = true,
                .copy = is_copied() ? ControllerView::Copy::done : ControllerView::Copy::waits,
                .zookeeper_lag = lag_,
                .zookeeper_brokers = brokers_have(MetadataFrom::controllers) ? 0 : 1};
        }
        if (one.votes) {
            quorum.voters.push_back({.id = node.id, .follows = is_ready});
        }
        view.nodes.push_back(std::move(node));
    }
    if (jvms_.at("kafka-0").from == MetadataFrom::controllers) {  // the broker that is asked
        view.kafka.controller = quorum.leader;
        view.kafka.quorum = std::move(quorum);
    }
}

ClusterView QuorumModel::view() const {
    auto view = cluster_.view();
    add_controllers(view);
    for (const auto& [name, jvm] : jvms_) {
        auto& node = coordinator::test::node(view, name);
        node.metadata_from = jvm.from;
        node.config_revision = jvm.revision;
        node.controllers = "controller-100,controller-101,controller-102";
    }
    return view;
}

void QuorumModel::start(const std::string& node, const std::string& document) {
    if (document.empty()) {
        return;
    }
    const bool is_broker = !controllers_.contains(node);
    const auto read = document::read_accepted(document, node).value();
    const auto from =
        document::metadata_from(read, is_broker ? Role::kafka : Role::controller).value();
    if (from == MetadataFrom::controllers) {
        require(!is_broker || (is_copied() && !is_handed_back_), "copied");
        require(is_broker || brokers_have(from), "all-left");
    }
    require(from != MetadataFrom::zookeeper || !is_copied() || is_handed_back_, "handed-back");
    jvms_[node] = {.from = from, .revision = document::revision(read), .offered = {}};
}

void QuorumModel::check_restart(const std::string& node) {
    for (const auto& [name, other] : cluster_.nodes) {
        require(
            name == node || (controllers_.contains(node) ? other.starts_in : other.in_sync_in) == 0,
            "min-isr");
    }
    for (const auto& [name, other] : controllers_) {
        require(name == node || other.serves() || !other.votes || is_handed_back_, "majority");
    }
}

Result<OrderState> QuorumModel::obey(const Order& order, std::uint64_t epoch,
                                     std::string_view phase) {
    const auto& name = node_of(order);
    const auto* const restart = std::get_if<RestartOrder>(&order);
    const auto controller = controllers_.find(name);
    if (controller != controllers_.end() && controller->second.silent_for > 0) {
        return fail(ErrorKind::timed_out, "no answer");
    }
    if (const auto* const offer = std::get_if<OfferOrder>(&order);
        offer != nullptr && jvms_.contains(name)) {
        jvms_[name].offered = offer->document;
    } else if (std::holds_alternative<HandBackOrder>(order)) {
        require(std::ranges::none_of(controllers_,
                                     [](const auto& one) { return one.second.has_jvm(); }),
                "ended");
        is_handed_back_ = true;
    } else if (const auto* const vote = std::get_if<VoteOrder>(&order)) {
        controllers_.at(vote->controller.name).votes = vote->adds;
        require(has_majority(), "majority");
    } else if (controller == controllers_.end()) {
        if (restart != nullptr) {
            check_restart(name);
            start(name, restart->document);
        }
        return cluster_.obey(order, epoch);
    } else if (restart != nullptr) {
        require(phase == document::kFinalized.name, "decided");
        check_restart(name);
        start(name, restart->document);
        ++controller->second.life;
        controller->second.starts_in = 2 + below(8);
    } else if (std::holds_alternative<StopOrder>(order)) {
        require(phase == document::kReverted.name, "decided");
        require(std::ranges::none_of(
                    jvms_,
                    [](const auto& jvm) { return jvm.second.from == MetadataFrom::controllers; }),
                "all-back");
        require(lag_ == 0 || !has_majority(), "level");
        controller->second.is_stopped = true;
        controller->second.ends_in = 1 + below(12);
    } else if (std::holds_alternative<ClaimOrder>(order)) {
        controller->second.epoch = epoch;
    }
    return OrderState::done;
}

void QuorumModel::pass(bool with_faults) {
    cluster_.pass();
    if (has_majority()) {
        copies_in_ -= !is_copied() && brokers_have(MetadataFrom::both) ? 1 : 0;
        lag_ = std::max(0, lag_ - 1);
    }
    for (auto& [name, one] : controllers_) {
        for (int* const left : {&one.starts_in, &one.ends_in, &one.silent_for}) {
            *left = std::max(0, *left - 1);
        }
        if (with_faults && below(120) == 0) {
            one.silent_for = 1 + below(20);
        } else if (with_faults && below(120) == 0 && !one.is_stopped) {
            ++one.life;
            one.starts_in = 2 + below(20);
            start(name, jvms_[name].offered);
        }
    }
    for (auto& [name, one] : cluster_.nodes) {
        if (one.in_sync_in == 1 && is_copied()) {  // ISRs change, and ZooKeeper follows
            lag_ = below(12);
        }
        if (with_faults && jvms_.contains(name) && below(300) == 0) {
            ++one.life;
            one.starts_in = 2 + below(10);
            one.in_sync_in = one.starts_in + 3;
            start(name, jvms_[name].offered);
        }
    }
}

}  // namespace ballast::sim::quorum
