#include "coordinator/mirror/mirror_routes.hpp"

#include <fmt/format.h>

#include "common/base/collect.hpp"
#include "common/base/display_width.hpp"
#include "common/base/json.hpp"
#include "common/base/plural.hpp"
#include "common/base/text.hpp"
#include "coordinator/mirror/broker_link.hpp"
#include "coordinator/mirror/creation.hpp"

namespace ballast::mirror {
namespace {

std::vector<api::MirrorProblem> problem_messages(const std::vector<Problem>& problems,
                                                 const std::string& name) {
    return to_vector(problems, [&](const Problem& problem) {
        return api::MirrorProblem{problem.code, problem.message, next_step_for(problem, name)};
    });
}

api::Mirror mirror_message(const MirrorReport& report) {
    const auto& reading = report.reading;
    return {.name = report.name,
            .phase = std::string(to_string(report.phase)),
            .summary = report.summary,
            .lag_records = report.is_lag_known ? api::Maybe(reading.records) : std::nullopt,
            .lag_seconds = report.is_lag_known ? api::Maybe(reading.seconds) : std::nullopt,
            .measured = api::if_any(reading.measured == 0 ? "" : time_text(reading.measured)),
            .translated = api::if_any(reading.translated == 0 ? "" : time_text(reading.translated)),
            .problems = problem_messages(report.problems, report.name)};
}

Result<std::string> mirror_name(const AdminRequest& request) {
    const auto& name = request.http.parameters.at("name");
    TRY_VOID(check_mirror_name(name));
    return name;
}

Result<AdminAnswer> get_mirrors(const AdminCluster& cluster, const AdminRequest& /*request*/) {
    auto target = target_of(broker_agents(cluster));
    TRY_VOID(target.read_topics({.all = true, .names = {}}));
    std::vector<std::string> names;
    for (const auto& [topic, unused] : target.topics()) {
        if (const auto name = mirror_of(topic)) {
            names.push_back(*name);
        }
    }
    api::MirrorList answer;
    for (const auto& name : names) {
        const auto state = MirrorStore(name, MirrorStore::Scope::summary).load(target);
        answer.mirrors.push_back(mirror_message(state ? report_on(*state, target.now())
                                                      : unreadable_report(name, state.error())));
    }
    return AdminAnswer{api::write(answer)};
}

Result<AdminAnswer> get_mirror(const AdminCluster& cluster, const AdminRequest& request) {
    TRY(const auto name, mirror_name(request));
    auto target = target_of(broker_agents(cluster));
    TRY(const auto state, MirrorStore(name, MirrorStore::Scope::summary).load(target));
    return AdminAnswer{api::write(mirror_message(report_on(state, target.now())))};
}

Result<AdminAnswer> plan_failover(const AdminCluster& cluster, const AdminRequest& request) {
    TRY_VOID(JsonView(request.body).only({}));
    TRY(const auto name, mirror_name(request));
    auto target = target_of(broker_agents(cluster), kSwitchPatience);
    TRY(const auto state, MirrorStore(name).load(target));
    TRY(const auto lines, failover_consequences(state, target.now()));
    return AdminAnswer{api::write(api::MirrorFailoverPlan{lines})};
}

Result<AdminAnswer> post_failover(const AdminCluster& cluster, const AdminRequest& request) {
    TRY(const auto body, api::read_request<api::MirrorFailoverRequest>(request.body));
    TRY(const auto name, mirror_name(request));
    const SwitchOptions options{.accepts_loss = *body.accept_loss,
                                .overwrites_offsets = *body.overwrite_offsets};
    auto target = target_of(broker_agents(cluster), kSwitchPatience);
    MirrorStore store(name);
    TRY(auto state, store.load(target));
    TRY(const auto lines, failover_consequences(state, target.now()));
    if (!guard::check_consent({{.kind = guard::EffectKind::loses_records}},
                              {.loss = options.accepts_loss})) {
        return fail(ErrorKind::refused,
                    "nothing was changed; set accept_loss to confirm this: " + join(lines, "; "),
                    "NOT_CONFIRMED");
    }
    auto outcome = Switchover(state, store, target, options).fail_over();
    if (!outcome) {
        outcome.error().is_partial = true;
        return std::unexpected(outcome.error());
    }
    auto answer = outcome_message(*outcome, name);
    answer.consequences = lines;
    answer.skipped_groups = outcome->skipped_groups;
    return AdminAnswer{
        api::write(answer),
        fmt::format("failed over the mirror {} with {}; {}", name,
                    counted(outcome->groups.size(), "consumer group"), lines.front())};
}

Result<AdminAnswer> remove_mirror(const AdminCluster& cluster, const AdminRequest& request) {
    TRY_VOID(JsonView(request.body).only({}));
    TRY(const auto name, mirror_name(request));
    if (coordinator::text_of(request.http, "confirm") != name) {
        return fail(ErrorKind::refused,
                    "nothing was deleted; repeat the mirror's name in the parameter confirm to "
                    "delete the mirror and its positions",
                    "NOT_CONFIRMED");
    }
    auto target = target_of(broker_agents(cluster));
    TopicClient client(broker_agents(cluster), {});
    TRY_VOID(delete_mirror(name, target, client, {.loss = true}));
    return AdminAnswer{api::write(api::MirrorName{name}), "deleted the mirror " + name};
}

// The event describes the stored state, so that a caller cannot record what has not happened.
Result<AdminAnswer> post_event(const AdminCluster& cluster, const AdminRequest& request) {
    TRY(const auto body, api::read_request<api::MirrorEventRequest>(request.body));
    TRY(const auto name, mirror_name(request));
    const auto& action = body.action;
    const auto& lost = *body.accepted_loss;
    if (!std::ranges::all_of(lost, coordinator::is_name)) {
        return fail(ErrorKind::invalid,
                    "/action must be create or cutover, and /accepted_loss must list topics");
    }
    AdminAnswer answer{api::write(api::MirrorName{name})};
    if (*body.dry_run) {
        return answer;
    }
    auto target = target_of(broker_agents(cluster), {.failures = std::chrono::seconds{10}});
    TRY(const auto state, MirrorStore(name).load(target));
    if (state.phase != (action == "create" ? Phase::copying : Phase::cut_over)) {
        return fail(ErrorKind::refused,
                    fmt::format("the mirror {} is in the phase {}", name, to_string(state.phase)));
    }
    const auto topics = counted(state.topics.size(), "topic");
    answer.event = action == "create"
                       ? fmt::format("set up the mirror {} with {} from {}", name, topics,
                                     printable(state.definition.bootstrap))
                       : fmt::format("cut over the mirror {} with {} and {}", name, topics,
                                     counted(state.given.size(), "consumer group"));
    std::vector<Problem> accepted;
    add_problem(accepted, "", ", and accepted a loss in", lost);
    answer.event += accepted.empty() ? "" : accepted.front().message;
    return answer;
}

std::vector<AdminRoute> make_mirror_routes() {
    auto plan =
        admin_route("POST", "/v1/plan/mirrors/{name}/failover", plan_failover, "planMirrorFailover",
                    "Says what a failover may lose and repeat", "MirrorFailoverPlan");
    auto failover =
        admin_route("POST", "/v1/mirrors/{name}/failover", post_failover, "failOverMirror",
                    "Ends a mirror whose source is lost, and commits the stored positions",
                    "MirrorFailover", "MirrorFailoverRequest");
    failover.api.route.deadline = std::chrono::minutes{10};
    auto removal = admin_route("DELETE", "/v1/mirrors/{name}", remove_mirror, "deleteMirror",
                               "Deletes a mirror that does not run, and keeps the copied topics",
                               "MirrorName");
    removal.api.query = {
        {.name = "confirm",
         .type = coordinator::ParameterType::text,
         .description = "The mirror's name again. Without it, the request is refused."}};
    auto event = admin_route("POST", "/v1/mirrors/{name}/events", post_event, "recordMirrorEvent",
                             "Records that the caller has created or cut over a mirror",
                             "MirrorName", "MirrorEventRequest");
    event.api.route.body_limit = std::size_t{1} << 20U;
    std::vector<AdminRoute> rows{
        admin_route("GET", "/v1/mirrors/{name}", get_mirror, "describeMirror",
                    "Returns a mirror's lag and problems", "Mirror"),
        plan, failover, removal, event};
    for (auto& row : rows) {
        row.api.path = {{.name = "name", .description = "The name of the mirror."}};
    }
    rows.insert(rows.begin(), admin_route("GET", "/v1/mirrors", get_mirrors, "listMirrors",
                                          "Lists the mirrors into this cluster", "MirrorList"));
    return rows;
}

}  // namespace

const std::vector<AdminRoute>& mirror_routes() {
    static const auto kRoutes = make_mirror_routes();
    return kRoutes;
}

api::MirrorFailover outcome_message(const SwitchOutcome& outcome, const std::string& name) {
    api::MirrorFailover out{.groups = outcome.groups,
                            .refusals = problem_messages(outcome.refusals, name)};
    for (const auto& [code, message] : outcome.warnings) {
        out.warnings.push_back(fmt::format("{}: {}", code, message));
    }
    return out;
}

}  // namespace ballast::mirror
