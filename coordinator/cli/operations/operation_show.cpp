#include "coordinator/cli/operations/operation_show.hpp"

#include <fmt/format.h>

#include <chrono>
#include <optional>
#include <utility>

#include "common/base/clock.hpp"
#include "common/base/text.hpp"
#include "coordinator/cli/client/coordinator_questions.hpp"
#include "coordinator/cli/operations/operation_pages.hpp"
#include "coordinator/cli/operations/operation_watch.hpp"
#include "coordinator/cli/output/answer.hpp"
#include "coordinator/cli/output/exit_codes.hpp"
#include "coordinator/operations/journal/incomplete.hpp"

namespace ballast::cli {
namespace {

constexpr std::chrono::seconds kWorthTelling{30};  // each restart waits for this and that

// Without what moves all the time.
Json::Value essence_of(api::Operation operation) {
    operation.eta_seconds = std::nullopt;
    for (auto& wait : operation.waits) {
        wait.message.clear();
    }
    return api::write(operation);
}

class Watch {
  public:
    Watch(const Coordinator& coordinator, std::string id, OutputFormat format, Told told,
          Terminal& terminal)
        : coordinator_(coordinator),
          id_(std::move(id)),
          format_(format),
          told_(told),
          terminal_(terminal) {}

    int run(const Deadline& deadline, std::string_view wanted_state, const IsEnough& is_enough) {
        LiveArea area(terminal_);
        const auto end = watch_operation(
            coordinator_, id_, terminal_, [&](const auto& operation) { show(operation, area); },
            deadline, is_enough);
        if (!end) {
            return end.error();
        }
        const auto state = end->state;
        const bool is_incomplete = end->code == coordinator::kIncomplete;
        if (!is_incomplete && (state == "DONE" || state == wanted_state || is_moving(end->state))) {
            return kExitDone;
        }
        const auto message = end->message;
        terminal_.failure() = {
            .message =
                fmt::format("{} is {}{}", id_, is_incomplete ? "incomplete" : to_lower(state),
                            message.empty() ? "" : ": " + message),
            .code = end->code,
            .next = "ballast operations explain " + id_};
        return kExitNo;
    }

  private:
    const Coordinator& coordinator_;
    std::string id_;
    OutputFormat format_;
    Told told_;
    Terminal& terminal_;
    SystemClock clock_;
    Json::Value shown_;                               // to a program
    std::vector<api::OperationHistoryItem> printed_;  // the history
    std::string waits_;                               // codes, and since when
    std::optional<SteadyTime> waits_since_;
    ProgressLog progress_;

    void show(const api::Operation& operation, LiveArea& area) {
        if (format_ != OutputFormat::text) {
            tell_program(operation);
            return;
        }
        for (const auto& line : history_lines(operation, printed_)) {
            area.print_above(line);
        }
        printed_ = operation.history;
        if (terminal_.is_tty()) {
            area.show(to_live_lines(operation_page(operation, terminal_)));
        } else if (is_moving(operation.state)) {
            terminal_.write(progress_.next_line(operation, clock_.steady()));
            tell_lasting_waits(operation.waits);
        } else {
            terminal_.write(operation_line(operation, terminal_));
        }
    }

    void tell_program(const api::Operation& operation) {
        if (told_ == Told::end) {
            if (!is_moving(operation.state)) {
                terminal_.write(structured_text(api::write(operation), format_));
            }
        } else if (auto essence = essence_of(operation); essence != shown_) {
            terminal_.write(stream_item(api::write(operation), format_));
            shown_ = std::move(essence);
        }
    }

    // In a log there would be nothing for hours, and no reason.
    void tell_lasting_waits(const std::vector<api::Blocker>& waits) {
        std::string codes;
        for (const auto& wait : waits) {
            codes += wait.code + " ";
        }
        if (codes != waits_) {
            waits_ = codes;
            waits_since_ = clock_.steady();
        }
        // This wait precedes the first step, so nothing else shows that the command is alive.
        const bool is_first_wait = codes.contains("ORDERS_UNDER_WAY");
        if (waits_since_ && (is_first_wait || clock_.steady() - *waits_since_ >= kWorthTelling)) {
            terminal_.write(wait_lines(waits, terminal_));
            waits_since_.reset();  // once
        }
    }
};

}  // namespace

int show_operation(const Coordinator& coordinator, const std::string& id, OutputFormat format,
                   Told told, const Deadline& deadline, Terminal& terminal,
                   std::string_view wanted_state, const IsEnough& is_enough) {
    return Watch(coordinator, id, format, told, terminal).run(deadline, wanted_state, is_enough);
}

}  // namespace ballast::cli
