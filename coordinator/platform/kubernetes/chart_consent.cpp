#include "coordinator/platform/kubernetes/chart_consent.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <ranges>
#include <utility>

#include "common/base/bytes.hpp"
#include "common/base/text.hpp"
#include "coordinator/operations/clients/client_check.hpp"
#include "coordinator/plan/changes/change_gate.hpp"
#include "coordinator/plan/stops/roll_plan.hpp"

namespace ballast::coordinator {
namespace {

struct ChartRiskRow {
    ChartRisk risk;
    std::string_view name;
    std::string_view refusal;  // the gate's code
    std::string_view harm;
};
// In the order of the enumeration.
constexpr auto kChartRisks = std::to_array<ChartRiskRow>({
    {ChartRisk::loss, "loss", kMayLoseRecords, "can cause records to be lost"},
    {ChartRisk::less_security, "less-security", kLessSecurity, "weakens security"},
    {ChartRisk::unavailable, "unavailable", kBlocksWrites, "makes partitions unavailable"},
    {ChartRisk::client_errors, "client-errors", kClientErrors, "makes clients fail"},
    {ChartRisk::irreversible, "irreversible", "IRREVERSIBLE", "cannot be undone"},
});

// Never returns a number below that of an operation of this kind, even if the journal has dropped
// that operation: the newest number then stands in for it.
std::uint64_t last_number_of(const OperationBook& book, OperationKind kind) {
    const auto& all = book.all();
    const auto newest = all.empty() ? 0 : all.back().number;
    auto expected = newest;
    for (const auto& operation : std::views::reverse(all)) {
        if (operation.number != expected) {
            break;
        }
        const auto its = operation.work.kind;
        if (operation.parent.empty() &&
            (its == OperationKind::settings ? OperationKind::apply : its) == kind) {
            return operation.number;
        }
        --expected;
    }
    return expected == 0 ? 0 : newest;
}

}  // namespace

std::string_view harm_of(ChartRisk risk) {
    return kChartRisks.at(std::to_underlying(risk)).harm;
}

std::optional<ChartRisk> risk_of_refusal(const Error& refusal) {
    const auto* const row = std::ranges::find(kChartRisks, refusal.code, &ChartRiskRow::refusal);
    return row == kChartRisks.end() ? std::nullopt : std::optional(row->risk);
}

Result<Operation> with_downtime_code(Result<Operation> begun, const ClusterView& view) {
    if (!begun && begun.error().code == "NOT_SAFE") {
        if (const auto plan = plan_roll(view, {.allow_unavailable = true});
            plan.refused.empty() && !plan.costs.empty()) {
            begun.error().code = kBlocksWrites;
        }
    }
    return begun;
}

ChartRisks foreseen_risks(const DocumentChange& change) {
    ChartRisks risks;
    for (const auto& [applies, risk] :
         {std::pair{change.may_lose(), ChartRisk::loss},
          {change.is_less_secure(), ChartRisk::less_security},
          {!irreversible_step(change).empty(), ChartRisk::irreversible}}) {
        if (applies && change.refused.empty()) {
            risks.insert(risk);
        }
    }
    return risks;
}

ChartConsent::ChartConsent(const ChartOrigin& origin, const OperationBook& book, OperationKind kind,
                           const std::string& change, ChartRisks foreseen)
    : subject_(fmt::format("{}\n{}\n{}", origin.journal, last_number_of(book, kind), change)),
      foreseen_(std::move(foreseen)) {
    for (const auto& row : kChartRisks) {
        if (std::ranges::count(origin.codes, code(row.risk)) > 0) {
            given_.insert(row.risk);
        }
    }
}

std::string ChartConsent::code(ChartRisk risk) const {
    constexpr std::size_t kDigits = 10;
    const auto name = kChartRisks.at(std::to_underlying(risk)).name;
    return fmt::format("{}@{}", name,
                       sha256_hex(fmt::format("{}\n{}", name, subject_)).substr(0, kDigits));
}

std::optional<ChartRisk> ChartConsent::missing() const {
    const auto found =
        std::ranges::find_if(foreseen_, [&](ChartRisk risk) { return !covers(risk); });
    return found == foreseen_.end() ? std::nullopt : std::optional(*found);
}

OperationRequest ChartConsent::granted(OperationRequest request) const {
    request.work.document.accepts_loss = covers(ChartRisk::loss);
    request.work.document.accepts_less_security = covers(ChartRisk::less_security);
    request.work.options.allow_unavailable = covers(ChartRisk::unavailable);
    request.work.options.allow_client_errors = covers(ChartRisk::client_errors);
    request.accepts_irreversible = covers(ChartRisk::irreversible);
    return request;
}

std::string ChartConsent::advice(ChartRisk risk) const {
    std::vector<std::string> codes;
    std::vector<std::string> harms;
    for (const auto& row : kChartRisks) {
        if (row.risk == risk || covers(row.risk) || foreseen_.contains(row.risk)) {
            codes.push_back(code(row.risk));
            harms.emplace_back(row.harm);
        }
    }
    return fmt::format(
        "to accept that this change {}, put `confirmChange: [{}]` into your values and run `helm "
        "upgrade` with -f",
        join(harms, " and "), join(codes, ", "));
}

}  // namespace ballast::coordinator
