#include "coordinator/platform/kubernetes/cancelled_scaling.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <ranges>

#include "common/document/members.hpp"
#include "common/document/pools.hpp"

namespace ballast::coordinator {
namespace {

constexpr const char* kEnded = "-";

std::string brokers_in(const document::Kafka& chart) {
    auto text = std::to_string(chart.replicas);
    for (const auto& pool : pools_with_brokers(chart.pools)) {
        text += fmt::format(",{}={}", pool.name, pool.replicas);
    }
    return text;
}

std::string operation_in(const std::string& record) {
    return record.substr(0, record.find(' '));
}

}  // namespace

bool contradicts_chart(const Goal& goal, const document::Document& chart) {
    const auto brokers = nodes_only_in(chart, {.kafka = {.replicas = 0}}, Role::kafka);
    const auto is_wanted = [&](const std::string& name) {
        return std::ranges::count(brokers, name) > 0;
    };
    return !std::ranges::all_of(goal.joining, is_wanted) ||
           std::ranges::any_of(goal.leaving, is_wanted);
}

const Operation* last_broker_scaling(const OperationBook& book) {
    for (const auto& operation : std::views::reverse(book.all())) {
        if (operation.work.kind == OperationKind::scale &&
            operation.staged->goal.role == Role::kafka) {
            return &operation;
        }
    }
    return nullptr;
}

std::string record_cancel(const std::string& known, const Operation* last,
                          const document::Document& chart) {
    const auto wanted = brokers_in(chart.kafka);
    if (last == nullptr || last->id == operation_in(known)) {
        return known.empty() || known.ends_with(" " + wanted)
                   ? known
                   : fmt::format("{} {}", operation_in(known), kEnded);
    }
    if (!is_over(last->state) || last->state == OperationState::done) {
        return {};
    }
    const auto& goal = last->staged->goal;
    const bool is_wanted =
        goal.replicas == broker_count(chart.kafka) && !contradicts_chart(goal, chart);
    return fmt::format("{} {}", last->id, is_wanted ? wanted : kEnded);
}

std::string cancel_in_force(const std::string& record) {
    return record.ends_with(kEnded) ? "" : operation_in(record);
}

}  // namespace ballast::coordinator
