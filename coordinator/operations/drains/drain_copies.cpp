#include "coordinator/operations/drains/drain_copies.hpp"

#include <fmt/format.h>
#include <json/value.h>
#include <algorithm>
#include <ranges>
#include "common/base/bytes.hpp"
#include "common/base/json.hpp"
#include "coordinator/operations/drains/drained_brokers.hpp"
#include "coordinator/operations/journal/operation_json.hpp"
#include "coordinator/plan/evidence.hpp"

namespace ballast::coordinator {
namespace {

// IDs repeat after a restore. These keys do not, and they sort by age.
std::string key_of_drain(const Operation& drain) {
    return to_rfc3339(drain.created, true) +
           (drain.nodes.empty() ? "" : " " + drain.nodes.front().name);
}

// Returns whether it has changed.
bool merge_drain(Operation& own, const Operation& copied, WallTime now) {
    auto drain = drain_of(own);
    auto copy = drain_of(copied);
    const bool has_ended = drain.keeps_drained() && !copy.keeps_drained();
    const bool is_newer = copy.revision > drain.revision;
    if (has_ended) {
        drain.phase = DrainPhase::restoring;
        drain.is_cancelled = true;
        drain.message = "the nodes report that this drain was ended";
    }
    if (is_newer) {
        drain.revision = copy.revision;
        drain.orders = std::move(copy.orders);
        drain.brokers = std::move(copy.brokers);
    }
    if (has_ended || is_newer) {
        store_drain(std::move(drain), own, now);
    }
    return has_ended || is_newer;
}

}  // namespace

void DrainCopies::refresh(const OperationBook& book) {
    constexpr std::size_t kMostEnded = 1000;
    Basis basis;
    for (const auto& operation : book.all()) {
        if (is_open_drain(operation)) {
            basis.open.push_back(drain_state_of(operation));
            basis.open.back().message.clear();  // A new message is not worth a transfer.
        } else if (operation.work.kind == OperationKind::drain) {
            ended_.insert(key_of_drain(operation));
        }
    }
    while (ended_.size() > kMostEnded) {
        ended_.erase(ended_.begin());
    }
    basis.ended = ended_.size();
    basis.oldest_ended = ended_.empty() ? "" : *ended_.begin();
    if (std::exchange(basis_, basis) == basis) {
        return;
    }
    Json::Value root;
    root["ended"] = text_array({ended_.begin(), ended_.end()});
    root["brokers"] = root["drains"] = Json::arrayValue;
    for (const auto& drain : book.all() | std::views::filter(is_open_drain)) {
        root["drains"].append(to_json_value(drain)).removeMember("history");
    }
    for (const auto id : drained_brokers(book)) {
        root["brokers"].append(fmt::format("kafka-{}", id));
    }
    record_ = to_json(root);
    digest_ = sha256_hex(record_);
    merged_.insert(digest_);
}

std::optional<DrainCopies::Transfer> DrainCopies::next(const ClusterView& view) const {
    std::optional<Transfer> write;
    for (const auto& node : view.nodes) {
        if (!node.drains_digest || !is_fresh(view, node.heard)) {
            continue;
        }
        const auto& stored = *node.drains_digest;
        const bool reads = !stored.empty() && !merged_.contains(stored);
        Transfer transfer{.node = node.name, .digest = reads ? stored : digest_, .reads = reads};
        // A node's report lags behind a write.
        if (const auto tried = tried_.find(node.name);
            tried != tried_.end() && view.now < tried->second.again &&
            (!tried->second.succeeded || tried->second.digest == transfer.digest)) {
            continue;
        }
        if (reads) {
            return transfer;
        }
        if (!write && !record_.empty() && stored != digest_) {
            write = std::move(transfer);
        }
    }
    return write;
}

void DrainCopies::note(const Transfer& transfer, bool succeeded, const ClusterView& view) {
    constexpr std::chrono::seconds kTransferAgain{15};
    tried_[transfer.node] = {
        .digest = transfer.digest, .again = view.now + kTransferAgain, .succeeded = succeeded};
    std::erase_if(merged_, [&](const std::string& digest) {
        return digest != digest_ &&
               std::ranges::count(view.nodes, digest, &NodeView::drains_digest) == 0;
    });
    if (succeeded) {
        merged_.insert(transfer.digest);
    }
}

Result<std::vector<std::string>> DrainCopies::merge(std::string_view record, OperationBook& book,
                                                    WallTime now) {
    TRY(const auto root, parse_json(record));
    if (!root.isObject()) {
        return fail(ErrorKind::invalid, "the record must be a JSON object");
    }
    TRY(const auto ended, JsonView(root).strings("ended"));
    std::map<std::string, Operation> copies;
    for (const auto& value : root["drains"]) {
        TRY(auto copy, read_operation(to_json(value)));
        // Only these members are taken, so a node cannot start anything else.
        const auto key = key_of_drain(copy);
        copies[key] = {
            .number = copy.number,
            .id = fmt::format("drain-{}", copy.number),
            .reason = copy.reason,
            .by = copy.by,
            // A new maintenance can get the ID that is in the original key.
            .request_key = is_maintenance_drain(copy) ? "maintenance-adopted:" + key : "",
            .work = {.kind = OperationKind::drain, .options = copy.work.options},
            .state = copy.state,
            .message = copy.message,
            .code = copy.code,
            .created = copy.created,
            .ended = copy.ended,
            .nodes = copy.nodes,
            .handover = std::move(copy.handover)};
    }
    refresh(book);
    ended_.insert(ended.begin(), ended.end());
    std::vector<std::string> changed;
    for (const auto& known : book.all() | std::views::filter(is_open_drain)) {
        auto& own = *book.find_to_change(known.id);
        auto copy = copies.extract(key_of_drain(own));
        if (ended_.contains(key_of_drain(own))) {
            auto drain = drain_state_of(own);
            drain.phase = DrainPhase::ended;
            drain.has_problem = drain.is_cancelled = false;
            drain.message = "the nodes report that this drain has ended";
            store_drain({std::move(drain), {}}, own, now);
            changed.push_back(own.id);
        } else if (copy && merge_drain(own, copy.mapped(), now)) {
            changed.push_back(own.id);
        }
    }
    for (auto& [key, copy] : copies) {
        if (!ended_.contains(key)) {
            copy.tell(now, "adopted from the nodes, because the journal did not have this drain");
            changed.push_back(book.adopt(std::move(copy)).id);
        }
    }
    refresh(book);
    return changed;
}

bool DrainCopies::is_settled(const ClusterView& view) const {
    bool has_unread = false;
    bool has_read = false;
    for (const auto& node : view.nodes) {
        if (!node.heard && node.silence.empty()) {
            return false;
        }
        if (is_fresh(view, node.heard) && !node.drains_digest.value_or("").empty()) {
            (merged_.contains(*node.drains_digest) ? has_read : has_unread) = true;
        }
    }
    return !next(view) && (has_read || !has_unread);
}

}  // namespace ballast::coordinator
