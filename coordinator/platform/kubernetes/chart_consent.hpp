// The consents in the chart's `confirmChange`. Each is a code that a refusal prints, and that
// confirms one risk of one change once. Pure.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "common/base/risk.hpp"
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

using Risks = std::set<Risk>;

// The consents that overcome this refusal together. It is empty if none do.
Risks risks_of_refusal(const Error& refusal);

// A restart is NOT_SAFE for many reasons. If accepting the downtime overcomes all of them, this
// gives the refusal the code of that risk.
Result<Operation> with_downtime_code(Result<Operation> begun, const ClusterView& view);
// The risks that follow from the two configurations alone.
Risks foreseen_risks(const DocumentChange& change);

// Nothing records that a code was used. A code depends on the number of the last operation of its
// kind instead, so the operation that it starts ends it.
class ChartConsent {
  public:
    // `kind` is apply or scale, and `change` lists the differences.
    ChartConsent(const ChartOrigin& origin, const OperationBook& book, OperationKind kind,
                 const std::string& change, Risks foreseen = {});

    bool covers(Risk risk) const { return given_.contains(risk); }
    // One of the foreseen risks that has no code.
    std::optional<Risk> missing() const;
    OperationRequest granted(OperationRequest request) const;
    // Says how to accept these risks, and with them the foreseen ones and those that are accepted.
    std::string advice(const Risks& risks) const;

  private:
    std::string subject_;
    Risks foreseen_;
    Risks given_;

    std::string code(Risk risk) const;
};

}  // namespace ballast::coordinator
