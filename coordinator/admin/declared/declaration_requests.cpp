#include "coordinator/admin/declared/declaration_requests.hpp"

#include <fmt/format.h>

#include "common/base/files.hpp"
#include "coordinator/admin/cluster_kafka.hpp"
#include "coordinator/admin/declared/folder_store.hpp"
#include "coordinator/preview/preview.hpp"
#include "coordinator/state/declarations_file.hpp"
#include "coordinator/state/helm_release.hpp"

namespace ballast {

PassAnswer pass_answer(DeclarationReport report, const PassOptions& options) {
    for (const auto& change : report.reassignments) {
        report.waiting.push_back(
            fmt::format("topic {}: a rebalance will change its replication factor to {}",
                        change->topic, change->to));
    }
    const auto changes = report.changed_entries;
    if (report.is_outdated) {
        report = {.waiting = {"the declarations may be outdated, so nothing changes until you "
                              "apply your current file"}};
    }
    auto event = options.is_preview ? "" : summary_of(report.done);
    if (options.file && !options.is_preview && (changes > 0 || !event.empty())) {
        event = fmt::format("changed {} of the declarations{}{}", changes,
                            event.empty() ? "" : ": ", event);
    }
    PassAnswer answer{.report = {.compared = report.is_compared,
                                 .overrides = std::move(report.overrides),
                                 .done = std::move(report.done),
                                 .refused = std::move(report.refused),
                                 .waiting = std::move(report.waiting),
                                 .drift = std::move(report.drift)},
                      .event = std::move(event)};
    add_effects(answer.report.warnings.edit(), answer.report.effects, report.effects);
    return answer;
}

Result<PassAnswer> answer_with_pass(const AdminCluster& cluster, DeclarationStore& store,
                                    PassOptions options) {
    ClusterKafka brokers(cluster);
    KafkaAdmin& kafka = cluster.kafka != nullptr ? *cluster.kafka : brokers;
    options.active_operation = cluster.active_operation;
    options.holds_topics = cluster.holds_topics;
    TRY(auto report, run_declaration_pass(store, kafka, SystemClock(), options));
    return pass_answer(std::move(report), options);
}

Result<PassAnswer> preview_declarations(const AdminCluster& cluster, document::Declarations wanted,
                                        bool validates) {
    TRY(const auto store, open_declarations(cluster, StoreUse::changes));
    return answer_with_pass(
        cluster, *store, {.file = std::move(wanted), .is_preview = true, .validates = validates});
}

Result<PassAnswer> replace_declarations(const AdminCluster& cluster, document::Declarations wanted,
                                        const std::string& against) {
    TRY(const auto store, open_declarations(cluster, StoreUse::changes));
    const auto stored =
        against.empty() ? document::Declarations() : read_declarations(cluster.folder);
    TRY_VOID(check_not_kept_by_chart(cluster.folder, wanted));
    TRY_VOID(check_declarations_base(stored.value_or(document::Declarations()), wanted, against));
    return answer_with_pass(cluster, *store, {.file = std::move(wanted)});
}

Result<void> check_not_kept_by_chart(const ClusterFolder& folder,
                                     const document::Declarations& wanted) {
    TRY(const auto release, read_release(folder));
    if (release && read_file(folder.root / kChartDeclarations) != document::to_yaml(wanted)) {
        return fail(ErrorKind::refused,
                    "in Kubernetes, topics, users, ACLs and quotas are declared in the chart's "
                    "values: change them there and run `helm upgrade` with -f",
                    "KEPT_BY_CHART");
    }
    return {};
}

Result<void> check_declarations_usable(const AdminCluster& cluster) {
    TRY(const auto store, open_declarations(cluster, StoreUse::reads));
    TRY(const auto state, DeclaredState::load(*store));
    if (!state.declared || state.record.standing == Standing::outdated) {
        return fail(
            ErrorKind::refused,
            "this change adjusts the stored declarations, which may be outdated; send a file "
            "that has all of your current declarations",
            "DECLARATIONS_OUTDATED");
    }
    return {};
}

Result<void> check_declarations_base(const document::Declarations& stored,
                                     const document::Declarations& wanted,
                                     const std::string& against) {
    if (const auto digest = digest_of(stored);
        !against.empty() && against != digest && digest_of(wanted) != digest) {
        return fail(
            ErrorKind::refused,
            "somebody has changed the declarations since these were read, and applying them "
            "would undo that; `ballast diff` shows the difference",
            "CHANGED_MEANWHILE");
    }
    return {};
}

}  // namespace ballast
