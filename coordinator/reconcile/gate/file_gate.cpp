#include "coordinator/reconcile/gate/file_gate.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <memory>

#include "common/document/document.hpp"
#include "common/document/security_mode.hpp"
#include "common/net/pause.hpp"
#include "coordinator/admin/declared/declaration_requests.hpp"
#include "coordinator/admin/declared/folder_store.hpp"
#include "coordinator/plan/changes/generations.hpp"
#include "coordinator/plan/changes/revision_text.hpp"
#include "coordinator/plan/evidence.hpp"
#include "coordinator/reconcile/gate/configuration_gate.hpp"
#include "coordinator/state/declarations_file.hpp"

namespace ballast::coordinator {
namespace {

namespace net = boost::asio;

// Runs the work on a worker thread. It records the event of its answer.
net::awaitable<Result<api::DeclarationReport>> run_pass(
    GateParts& parts, std::string by, std::function<Result<PassAnswer>(const AdminCluster&)> pass) {
    const auto with_caller = [&](const std::string& event) {
        return fmt::format("{} (by {})", event, by);
    };
    Result<PassAnswer> answer;
    CO_TRY_VOID(co_await parts.administer([&](const AdminCluster& cluster) {
        cluster.name_caller(by);
        auto own = cluster;
        own.record_event = [&](const std::string& event) {
            cluster.record_event(with_caller(event));
        };
        answer = pass(own);
        return answer && !answer->event.empty() ? with_caller(answer->event) : "";
    }));
    CO_TRY(auto done, std::move(answer));
    co_return std::move(done.report);
}

bool is_final(const Error& error) {
    return error.kind == ErrorKind::refused || error.kind == ErrorKind::invalid;
}

// The journal keeps the text for another attempt unless the declarations are stored or refused. If
// they are refused, the settings must not go ahead without them.
net::awaitable<void> note_stored(GateParts& parts, std::string id, Result<void> stored) {
    if (!stored && !is_final(stored.error())) {
        co_return;
    }
    (void)co_await parts.operations.change(id, [&](Operation& operation) {
        if (!std::exchange(operation.rest.declarations, std::nullopt) || stored) {
            return;
        }
        const auto why = "the declarations of the file were not applied: " + stored.error().message;
        if (!apply(operation, OperationEvent::cancel, parts.clock.wall(), why)) {
            operation.tell(parts.clock.wall(), "warning: " + why);
        }
    });
}

net::awaitable<void> store_left_declarations(GateParts& parts) {
    const auto& all = parts.operations.book().all();
    const auto left = std::ranges::find_if(
        all, [](const Operation& one) { return one.rest.declarations.has_value(); });
    if (left == all.end() || !parts.view() || !check_state_current(*parts.view())) {
        co_return;
    }
    // NOLINTNEXTLINE(performance-unnecessary-copy-initialization): The book changes while we wait.
    const auto operation = *left;
    Result<void> stored = fail(ErrorKind::refused, "the operation was cancelled first");
    if (operation.state != OperationState::cancelled) {
        const auto report = co_await run_pass(
            parts, operation.by, [&](const AdminCluster& cluster) -> Result<PassAnswer> {
                TRY(const auto declared,
                    parse_declarations(*operation.rest.declarations, "the journal"));
                return replace_declarations(cluster, declared, operation.rest.replaced);
            });
        stored = report ? Result<void>() : std::unexpected(report.error());
    }
    co_await note_stored(parts, operation.id, std::move(stored));
}

// Files are applied one at a time, each until the result is destroyed.
std::unique_ptr<bool, void (*)(bool*)> take_turn(GateParts& parts) {
    parts.applies_file = true;
    return {&parts.applies_file, [](bool* flag) { *flag = false; }};
}

net::awaitable<Gated<std::optional<Operation>>> begin_for_file(GateParts& parts,
                                                               const FileParts& file) {
    // Declarations alone need no operation, and so nothing of what an operation needs.
    if (const auto& book = parts.operations.book();
        file.has_same_settings || book.active() != nullptr) {
        CO_TRY(const auto plan, co_await plan_change(parts, file.request, Asker::person));
        if (const auto* const earlier = book.find(plan.continues)) {
            const auto resumed = acts(earlier->state)
                                     ? Result<Operation>(*earlier)
                                     : co_await parts.operations.steer(
                                           earlier->id, OperationEvent::resume, file.request.by);
            co_return resumed ? Gated<std::optional<Operation>>(*resumed)
                              : refused(resumed.error());
        }
        if (!plan.configures() && !plan.scales) {
            co_return std::nullopt;
        }
    }
    auto begun = co_await begin_operation(parts, file.request, Asker::person);
    if (!begun && begun.error().error.code == "NOTHING_TO_DO") {
        co_return std::nullopt;
    }
    CO_TRY(auto operation, std::move(begun));
    co_return operation;
}

}  // namespace

net::awaitable<Gated<FileParts>> split_file(GateParts& parts, OperationRequest request,
                                            std::string against) {
    auto present = co_await parts.document();
    if (!present) {
        co_return refused(present.error());
    }
    request.accepts_scale = request.is_file = true;
    auto& text = request.work.document.text;
    FileParts file;
    Gated<void> checked;
    const auto read = co_await parts.administer([&](const AdminCluster& cluster) {
        file.stored = read_declarations(cluster.folder).value_or(document::Declarations());
        auto reading = document::read(text, "document", &*present);
        if (!reading) {
            checked = refused(
                {ErrorKind::invalid, document::to_lines(reading.error()), "INVALID_DOCUMENT"});
            return std::string();
        }
        auto& wanted = reading->document;
        const bool is_given = wanted.declared.is_given;
        wanted.declared = is_given ? std::move(wanted.declared) : file.stored;
        wanted = with_administrator_adjusted(*present, std::move(wanted));
        auto declared = std::exchange(wanted.declared, {});
        const auto digest = digest_of(declared);
        // A file that has not changed its base leaves the newer declarations of somebody else
        // alone.
        if (digest == digest_of(file.stored) ? is_given : digest != against) {
            auto may = check_declarations_base(file.stored, declared, against);
            if (may && !is_given) {
                may = check_declarations_usable(cluster);
            }
            checked = may ? Gated<void>() : refused(may.error());
            file.allowed = check_not_kept_by_chart(cluster.folder, declared);
            file.declared = std::move(declared);
        }
        wanted.name = wanted.name.empty() ? present->name : wanted.name;
        file.warnings = std::move(reading->warnings);
        file.has_same_settings = document::changes(*present, wanted).empty();
        text = revision_text(revision_named_in(text), "", to_yaml(wanted));
        return std::string();
    });
    CO_TRY_VOID(read ? checked : refused(read.error()));
    if (file.declared) {
        request.rest = {.has_declarations = true,
                        .declarations = to_yaml(*file.declared),
                        .replaced = digest_of(file.stored)};
    }
    file.request = std::move(request);
    co_return file;
}

net::awaitable<api::DeclarationReport> plan_declarations(GateParts& parts,
                                                         document::Declarations declared,
                                                         bool validates) {
    // A repair of the brokers must not wait for them.
    auto report =
        validates || (parts.view() && has_fresh_metadata(*parts.view()))
            ? co_await run_pass(parts, "",
                                [&](const AdminCluster& cluster) {
                                    return preview_declarations(cluster, declared, validates);
                                })
            : fail(ErrorKind::unreachable, "Kafka cannot be read now");
    co_return report
        ? *std::move(report)
        : api::DeclarationReport{.compared = false, .waiting = {report.error().message}};
}

net::awaitable<Gated<AppliedFile>> apply_file(GateParts& parts, OperationRequest request,
                                              std::string against) {
    constexpr std::chrono::seconds kLongestWait{60};
    for (const auto began = parts.clock.steady(); parts.applies_file;) {
        if (parts.clock.steady() - began > kLongestWait) {
            co_return refused({ErrorKind::refused, "another file is being applied; try again",
                               "OPERATION_ACTIVE"});
        }
        co_await async_pause(std::chrono::milliseconds{50});
    }
    const auto turn = take_turn(parts);
    co_await store_left_declarations(parts);
    if (parts.operations.book().find_key(request.key) != nullptr) {  // Its answer was lost.
        CO_TRY(auto known, co_await begin_operation(parts, std::move(request), Asker::person));
        co_return AppliedFile{.operation = std::move(known)};
    }
    CO_TRY(const auto file, co_await split_file(parts, std::move(request), std::move(against)));
    if (!file.allowed) {
        co_return refused(file.allowed.error());
    }
    AppliedFile applied;
    CO_TRY(applied.operation, co_await begin_for_file(parts, file));
    if (!file.declared) {
        co_return applied;
    }
    const auto report = co_await run_pass(parts, file.request.by, [&](const AdminCluster& cluster) {
        return replace_declarations(cluster, *file.declared, file.request.rest.replaced);
    });
    if (!applied.operation && !report) {
        co_return refused(report.error());
    }
    if (applied.operation) {
        co_await note_stored(parts, applied.operation->id,
                             report ? Result<void>() : std::unexpected(report.error()));
    }
    auto& told = applied.declarations.emplace(report.value_or(api::DeclarationReport()));
    if (!report) {
        (is_final(report.error()) ? told.refused : told.waiting).push_back(report.error().message);
    }
    co_return applied;
}

net::awaitable<void> finish_files(GateParts& parts) {
    if (!parts.applies_file) {
        const auto turn = take_turn(parts);
        co_await store_left_declarations(parts);
    }
}

}  // namespace ballast::coordinator
