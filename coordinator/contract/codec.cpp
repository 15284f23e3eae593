#include "coordinator/contract/codec.hpp"

#include <algorithm>

#include "common/agent_api/members.hpp"

namespace ballast::contract {

void members(auto& /*json*/, NoDetails& /*details*/) {}

void members(auto& json, Scale& request) {
    json.required("role", request.role);
    constexpr int kMostReplicas = 1000;
    json.within("replicas", request.replicas, 1, kMostReplicas);
    json.if_any("remove", request.remove);
    json.note_null("remove", request.is_remove_null);
    json.if_any("purge", request.purge);
    json.if_any("rebalance", request.rebalance);
    json.if_any("allow_unavailable", request.allow_unavailable);
    json.if_any("throttle", request.throttle);
    json.if_any("hosts", request.hosts);
    json.if_any("pools", request.pools);
    json.if_any("accept_irreversible", request.accept_irreversible);
}

void members(auto& json, Scale::Details& details) {
    json("warnings", details.warnings);
    json("racks", details.racks);
}

void members(auto& json, KraftMigration& request) {
    json.required("goal", request.goal);
    json.if_any("allow_unavailable", request.allow_unavailable);
    json.if_any("accept_metadata_changes", request.accept_metadata_changes);
    json.if_any("accept_irreversible", request.accept_irreversible);
    json.if_any("hosts", request.hosts);
}

void members(auto& json, FeatureChange& change) {
    json("key", change.key);
    json("old", change.before);
    json("new", change.after);
}

void members(auto& json, FinalizeUpgrade& request) {
    json.if_any("eligible_leaders", request.eligible_leaders);
    json.if_any("accept_irreversible", request.accept_irreversible);
}

void members(auto& json, FinalizeUpgrade::Details& details) {
    json("left_disabled", details.left_disabled);
    json("changes", details.changes);
}

void members(auto& json, ReplaceNode& request) {
    json.required("node", request.node);
    json.if_any("accept_loss", request.accept_loss);
    json.if_any("also_lost", request.also_lost);
    json.if_any("loss_id", request.loss_id);
}

void members(auto& json, ReplaceNode::Details& details) {
    json.if_any("node", details.node);
    json.if_any("data_loss", details.data_loss);
    json.if_any("warning", details.warning);
    json.if_any("partitions", details.partitions);
    json.if_any("loss", details.loss);
    json.if_any("loss_id", details.loss_id);
    json.if_any("next", details.next);
}

void members(auto& json, RotateCertificates& request) {
    json.if_any("nodes", request.nodes);
    json.if_any("allow_unavailable", request.allow_unavailable);
}

void members(auto& json, RotateCa& request) {
    json.if_any("step", request.step);
    json.if_any("allow_unavailable", request.allow_unavailable);
    json.if_any("accept_irreversible", request.accept_irreversible);
}

void members(auto& json, RotatePassword& request) {
    json.if_any("allow_unavailable", request.allow_unavailable);
}

void members(auto& json, EmptyLogDir& request) {
    json.required("log_dir", request.log_dir);
    json.if_any("exclude", request.exclude);
    json.if_any("throttle", request.throttle);
}

void members(auto& json, MetadataCopy& copy) {
    json("node", copy.node);
    json.if_any("problem", copy.problem);
    json.if_any("epoch", copy.epoch);
    json.if_any("offset", copy.offset);
    json.if_any("directory", copy.directory);
    json.if_any("last_write", copy.last_write);
}

void members(auto& json, RecoverQuorum& request) {
    json.if_any("lost", request.lost);
    json.if_any("loss_id", request.loss_id);
}

void members(auto& json, RecoverQuorum::Details& details) {
    json("copies", details.copies);
    json.if_any("source", details.source);
    json.if_any("leader", details.leader);
    json.if_any("lost", details.lost);
    json.if_any("loss", details.loss);
    json.if_any("loss_id", details.loss_id);
    json.if_any("out_of_sync", details.out_of_sync);
    json.if_any("without_replica", details.without_replica);
}

void members(auto& json, ReplaceReplica& request) {
    json.required("node", request.node);
    json.required("partition", request.partition);
    json.if_any("allow_unavailable", request.allow_unavailable);
}

void members(auto& json, ReplaceReplica::Details& details) {
    json("copies", details.copies);
}

void members(auto& json, Maintenance& request) {
    json.required("host", request.host);
    json.if_any("action", request.action);
    json.if_any("operation", request.operation);
    json.if_any("allow_unavailable", request.allow_unavailable);
}

namespace {

struct NameCollector {
    Names names;

    void required(const char* name, auto& /*value*/) { names.emplace_back(name); }
    void if_any(const char* name, auto& value) { required(name, value); }
    void within(const char* name, int value, int /*least*/, int /*most*/) { required(name, value); }
    void note_null(const char* /*name*/, bool /*is_null*/) {}
};

template <class Struct>
Result<Struct> read_struct(const Json::Value& json) {
    if (!json.isObject()) {
        return fail(ErrorKind::invalid, "expected an object");
    }
    Struct value{};
    TRY_VOID(agent_api::MemberReader::read_object(json, JsonView(json), value));
    return value;
}

}  // namespace

template <class Request>
Names Codec<Request>::member_names() {
    NameCollector collector;
    Request request{};
    members(collector, request);
    return collector.names;
}

template <class Request>
Json::Value Codec<Request>::write(Request request) {
    return agent_api::MemberWriter::to_value(request);
}

template <class Request>
Result<Request> Codec<Request>::read(const Json::Value& json) {
    const auto known = member_names();
    for (const auto& name : json.isObject() ? json.getMemberNames() : Names()) {
        if (std::ranges::count(known, name) == 0) {
            return fail(ErrorKind::invalid, fmt::format("/{}: unknown member", name));
        }
    }
    return read_struct<Request>(json);
}

template <class Request>
Json::Value Codec<Request>::write_details(Details details) {
    return agent_api::MemberWriter::to_value(details);
}

template <class Request>
auto Codec<Request>::read_details(const Json::Value& json) -> Result<Details> {
    return read_struct<Details>(json);
}

template struct Codec<Scale>;
template struct Codec<KraftMigration>;
template struct Codec<FinalizeUpgrade>;
template struct Codec<ReplaceNode>;
template struct Codec<RotateCertificates>;
template struct Codec<RotateCa>;
template struct Codec<RotatePassword>;
template struct Codec<EmptyLogDir>;
template struct Codec<RecoverQuorum>;
template struct Codec<ReplaceReplica>;
template struct Codec<Maintenance>;

}  // namespace ballast::contract
