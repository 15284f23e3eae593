// The consents in the chart's `confirmChange`. Each is a code that a refusal prints, and that
// confirms one risk of one change once. Pure.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "coordinator/operations/journal/operation_book.hpp"
#include "coordinator/plan/changes/document_change.hpp"

namespace ballast::coordinator {

// What the chart's ConfigMap says beside the cluster configuration.
struct ChartOrigin {
    std::string version;  // of the ConfigMap
    std::vector<std::string> codes = {};
    // The UID of the journal's ConfigMap. One that was lost or restored has another, so its older
    // history makes no code count again.
    std::string journal = {};
};

enum class ChartRisk : std::uint8_t {
    loss,
    less_security,
    unavailable,
    client_errors,
    irreversible
};
using ChartRisks = std::set<ChartRisk>;

// Empty if no consent overcomes this refusal.
std::optional<ChartRisk> risk_of_refusal(const Error& refusal);
// A restart is NOT_SAFE for many reasons. If accepting the downtime overcomes all of them, this
// gives the refusal the code of that risk.
Result<Operation> with_downtime_code(Result<Operation> begun, const ClusterView& view);
// The risks that follow from the two configurations alone.
ChartRisks foreseen_risks(const DocumentChange& change);

// Nothing records that a code was used. A code depends on the number of the last operation of its
// kind instead, so the operation that it starts ends it.
class ChartConsent {
  public:
    // `kind` is apply or scale, and `change` lists the differences.
    ChartConsent(const ChartOrigin& origin, const OperationBook& book, OperationKind kind,
                 const std::string& change, ChartRisks foreseen = {});

    bool covers(ChartRisk risk) const { return given_.contains(risk); }
    // One of the foreseen risks that has no code.
    std::optional<ChartRisk> missing() const;
    OperationRequest granted(OperationRequest request) const;
    // Says how to accept this risk, and with it the foreseen ones and those that are accepted.
    std::string advice(ChartRisk risk) const;

  private:
    std::string subject_;
    ChartRisks foreseen_;
    ChartRisks given_;

    std::string code(ChartRisk risk) const;
};

// What the change does, such as "weakens security".
std::string_view harm_of(ChartRisk risk);

}  // namespace ballast::coordinator
