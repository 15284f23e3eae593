#include "coordinator/platform/kubernetes/chart_consent.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <ranges>
#include <utility>

#include "common/base/bytes.hpp"
#include "common/base/collect.hpp"
#include "common/base/text.hpp"
#include "coordinator/operations/clients/client_check.hpp"
#include "coordinator/plan/changes/change_gate.hpp"
#include "coordinator/plan/stops/roll_plan.hpp"

namespace ballast::coordinator {
namespace {

// Never returns a number below that of an operation of this kind, even if the journal has dropped
// that operation: the newest number then stands in for it. The chart's own scaling does not,
// because the settings that come with it need their code afterwards.
std::uint64_t last_number_of(const OperationBook& book, OperationKind kind) {
    const auto& all = book.all();
    const auto newest = all.empty() ? 0 : all.back().number;
    auto expected = newest;
    std::uint64_t stand_in = 0;
    for (const auto& operation : std::views::reverse(all)) {
        if (operation.number != expected) {
            break;
        }
        const auto its = operation.work.kind;
        if (operation.parent.empty() &&
            (its == OperationKind::settings ? OperationKind::apply : its) == kind) {
            return operation.number;
        }
        if (operation.parent.empty() && (operation.by != kByChart || its != OperationKind::scale)) {
            stand_in = std::max(stand_in, operation.number);
        }
        --expected;
    }
    return expected == 0 ? 0 : std::max(stand_in, expected);
}

}  // namespace

Risks risks_of_refusal(const Error& refusal) {
    Risks risks;
    if (std::ranges::count(kRisks, refusal.code, &RiskRow::code) > 0) {
        for (const auto& row : kRisks) {
            if (refusal.code == row.code || refusal.advice.contains(row.member)) {
                risks.insert(row.risk);
            }
        }
    }
    return risks;
}

Result<Operation> with_downtime_code(Result<Operation> begun, const ClusterView& view) {
    if (!begun && begun.error().code == "NOT_SAFE") {
        if (const auto plan = plan_roll(view, with_consent({}));
            plan.refused.empty() && !plan.costs.empty()) {
            begun.error().code = row_of(Risk::unavailable).code;
        }
    }
    return begun;
}

Risks foreseen_risks(const DocumentChange& change) {
    auto risks =
        change.refused.empty() ? to_set(effects_of(change), &guard::Effect::risk) : Risks();
    risks.erase(Risk::unavailable);  // Replicas that are out of sync may catch up.
    return risks;
}

ChartConsent::ChartConsent(const ChartOrigin& origin, const OperationBook& book, OperationKind kind,
                           const std::string& change, Risks foreseen)
    : subject_(fmt::format("{}\n{}\n{}", origin.journal, last_number_of(book, kind), change)),
      foreseen_(std::move(foreseen)) {
    for (const auto& row : kRisks) {
        if (std::ranges::count(origin.codes, code(row.risk)) > 0) {
            given_.insert(row.risk);
        }
    }
}

std::string ChartConsent::code(Risk risk) const {
    constexpr std::size_t kDigits = 10;
    const auto* const name = row_of(risk).chart;
    return fmt::format("{}@{}", name,
                       sha256_hex(fmt::format("{}\n{}", name, subject_)).substr(0, kDigits));
}

std::optional<Risk> ChartConsent::missing() const {
    const auto found = std::ranges::find_if(foreseen_, [&](Risk risk) { return !covers(risk); });
    return found == foreseen_.end() ? std::nullopt : std::optional(*found);
}

OperationRequest ChartConsent::granted(OperationRequest request) const {
    for (const auto risk : given_) {
        request.consent.give(risk);
    }
    request.work.options.policy = StopPolicy::of(request.consent);
    return request;
}

std::string ChartConsent::advice(const Risks& risks) const {
    std::vector<std::string> codes;
    std::vector<std::string> harms;
    for (const auto& row : kRisks) {
        if (risks.contains(row.risk) || covers(row.risk) || foreseen_.contains(row.risk)) {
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
