// `ballast certificates`: who has which, until when, and new ones for all nodes while they run.
#include <fmt/format.h>
#include <json/json.h>

#include <chrono>
#include <optional>
#include <utility>

#include "common/base/json.hpp"
#include "common/base/plural.hpp"
#include "common/base/text.hpp"
#include "coordinator/admin/certificates/rotation.hpp"
#include "coordinator/admin/node_choice.hpp"
#include "coordinator/cli/client/admin_call.hpp"
#include "coordinator/cli/client/coordinator_absence.hpp"
#include "coordinator/cli/client/coordinator_questions.hpp"
#include "coordinator/cli/frame/command.hpp"
#include "coordinator/cli/operations/operation_watch.hpp"
#include "coordinator/cli/operations/run_change.hpp"
#include "coordinator/cli/operations/run_operation.hpp"
#include "coordinator/cli/operations/staged_operation.hpp"
#include "coordinator/cli/output/errors.hpp"
#include "coordinator/cli/output/exit_codes.hpp"
#include "coordinator/cli/output/table.hpp"
#include "coordinator/cli/security/certificate_refresh.hpp"
#include "coordinator/host/client/interrupt_wait.hpp"
#include "coordinator/platform/hosts/host_nodes.hpp"
#include "coordinator/reconcile/irreversible.hpp"
#include "coordinator/reconcile/rotation_stages.hpp"
#include "coordinator/state/cluster_index.hpp"
#include "coordinator/state/helm_release.hpp"

namespace ballast::cli {
namespace {

constexpr std::chrono::seconds kRotationWait{60};

std::string served_in_words(const Json::Value& served) {
    std::vector<std::string> words;
    for (const auto& port : served.getMemberNames()) {
        const auto state = served[port].asString();
        words.push_back(state == "yes"       ? port
                        : state == "another" ? port + ": different certificate"
                                             : port + ": no response");
    }
    return words.empty() ? "-" : join(words, ", ");
}

std::string certificates_page(const Json::Value& answer, const Terminal& terminal) {
    Table table({{"NAME"}, {"EXPIRES"}, {"ISSUER"}, {"PRESENTED BY"}, {"FILE"}});
    for (const auto& one : answer["certificates"]) {
        const auto ends = one["ends"].asString();
        const auto name = one["name"].asString();
        table.add({{name == "authority" ? "CA" : name},
                   {ends.empty() ? "unreadable" : ends},
                   {one["from"].asString()},
                   {served_in_words(one["served"])},
                   {one["file"].asString()}});
    }
    return table.render(terminal);
}

// The coordinator does not know the operator certificate of a workstation.
Result<Json::Value> fetch_certificates(const ClusterChoice& choice) {
    TRY(const auto folder, find_cluster(choice.name, choice.dir));
    TRY(auto answer, call_admin(choice, {.path = "/v1/certificates"}));
    auto& list = answer["certificates"];
    if (is_on_machines(folder) && list.size() > 1 && list[1]["name"] != "operator") {
        const auto file = folder.operator_certificate();
        list.insert(1, certificate_value({.whose = "operator",
                                          .file = file,
                                          .authority = {},
                                          .ports = {},
                                          .text = read_file(file).value_or("")}));
    }
    return answer;
}

int run_certificates(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    const auto answer = fetch_certificates(choice);
    return print_or_report(answer, read.output(), certificates_page, terminal);
}

Result<int> run_certificates_refresh(const Reader& /*read*/, const ClusterChoice& choice,
                                     Terminal& terminal) {
    TRY(const auto folder, find_cluster(choice.name, choice.dir));
    TRY(const auto issued,
        is_on_machines(folder) ? refresh_workstation(choice, folder) : Result<bool>(false));
    terminal.result()["issued"] = issued ? 1 : 0;
    terminal.result()["ca_file"] = folder.ca_certificate().string();
    terminal.write(fmt::format("{} has the CAs that the cluster trusts{}\n",
                               folder.ca_certificate().string(),
                               issued ? ", and the operator certificate was renewed" : ""));
    return kExitDone;
}

// keytool imports only the first certificate of a file, so the new CA gets one of its own.
std::filesystem::path new_ca_file(const ClusterFolder& folder) {
    return folder.pki() / "new-ca.crt";
}

std::string authority_step_text(AuthorityStep step, const ClusterFolder& folder,
                                std::string_view nodes) {
    switch (step) {
        case AuthorityStep::trust:
            return fmt::format(
                "Step 1 of 3: {} trust both the new CA and the old CA. Add the new CA to the "
                "truststore of every TLS client:\n"
                "  PEM:            use {}, which has both\n"
                "  JKS or PKCS12:  keytool -importcert -alias NEW-ALIAS -keystore STORE -file {}\n"
                "In KRaft mode with inter-broker TLS, also run `ballast roll --wait`, which needs "
                "all nodes. Then run this command again.\n",
                nodes, folder.ca_certificate().string(), new_ca_file(folder).string());
        case AuthorityStep::sign:
            return fmt::format(
                "Step 2 of 3: {} have certificates signed by the new CA. Reissue each client "
                "certificate with `ballast user rotate NAME --certificate-only`, {}then run this "
                "command again.\n",
                nodes,
                is_on_machines(folder)
                    ? "run `ballast certificates refresh` on every other workstation, "
                    : "");
        case AuthorityStep::forget:
            return fmt::format(
                "Step 3 of 3: the old CA is no longer trusted. {}Older backups may lack the new "
                "CA, so create a new one, unless the coordinator writes them on a schedule.\n",
                runs_in_pods(folder)
                    ? ""
                    : "In KRaft mode with inter-broker TLS, run `ballast roll --wait`, because "
                      "connections to the controllers trust the old CA until a restart. ");
    }
    std::unreachable();
}

// One run of `ballast certificates rotate`.
class RotateCommand {
  public:
    RotateCommand(const Reader& read, const ClusterChoice& choice, ClusterFolder folder,
                  Terminal& terminal)
        : read_(read), choice_(choice), folder_(std::move(folder)), terminal_(terminal) {}

    int run() {
        const auto rotated = rotate();
        const int code = rotated ? *rotated : report_refused(rotated.error(), terminal_);
        if (!unwritten_) {
            return code;
        }
        const int failed =
            report_error(terminal_, *unwritten_,
                         fmt::format("take the new CA from the last certificate in {}",
                                     folder_.ca_certificate().string()));
        return code == kExitDone ? failed : code;
    }

  private:
    Result<int> rotate() {
        if (read_.flag("dry-run")) {
            TRY(const auto plan, plan_staged(rotation_request(), choice_));
            return run_plan(plan, "yes", read_, terminal_, {});
        }
        const bool is_local = site_of(folder_).deployment == Deployment::local;
        const auto absence = coordinator_absence(folder_);
        if (!absence) {
            return through_coordinator();
        }
        if (!is_local) {
            return std::unexpected(*absence);
        }
        choice_.on_acting_directly(*absence);
        return directly();
    }

    const Reader& read_;
    const ClusterChoice& choice_;
    ClusterFolder folder_;
    Terminal& terminal_;
    Waiting waiting_ = read_waiting(read_);
    std::optional<AuthorityStep> step_;
    std::vector<std::string> left_out_;  // the nodes that did not answer
    std::optional<Error> unwritten_;     // The file of an earlier rotation may still be there.

    std::chrono::milliseconds limit() const {
        return waiting_.deadline.timeout.value_or(kRotationWait);
    }

    void set_result(int issued) {
        auto& result = terminal_.result();
        result["issued"] = issued;
        result["ca_step"] = step_ ? Json::Value(std::to_underlying(*step_) + 1) : Json::Value();
        result["ca_file"] = folder_.ca_certificate().string();
        result["left_out"] = text_array(left_out_);
        if (!left_out_.empty()) {
            print_warning(terminal_,
                          "these nodes did not answer and were left out; they get the change when "
                          "they are back: " +
                              join(left_out_, ", "));
        }
        const auto trusted = certificates_in(read_file(folder_.ca_certificate()).value_or(""));
        if (step_ == AuthorityStep::trust && trusted.size() > 1) {
            if (const auto written =
                    write_file_durably(new_ca_file(folder_), trusted.back(), kPrivateFile);
                !written) {
                unwritten_ = in_context(written.error(), "the step is done, but a file is missing");
            }
            result["new_ca_file"] = new_ca_file(folder_).string();
        }
    }

    void report_rotated(int issued) {
        set_result(issued);
        terminal_.write(
            step_ ? authority_step_text(*step_, folder_,
                                        left_out_.empty() ? "all nodes" : "the other nodes")
                  : fmt::format("issued {}; {} (check with `ballast "
                                "certificates`)\n",
                                counted(issued, "new certificate"),
                                runs_in_pods(folder_) ? "pods load them in a rolling restart"
                                                      : "agents and brokers load them within "
                                                        "seconds, without a restart"));
    }

    Result<int> end_wait(bool in_use, const std::string& next) {
        TRY(const auto state, fetch_certificates(choice_));
        terminal_.result()["in_use"] = in_use;
        terminal_.result()["certificates"] = state["certificates"];
        if (in_use) {
            terminal_.write(fmt::format("every port {}presents its current certificate\n",
                                        left_out_.empty() ? "" : "that answers "));
            return kExitDone;
        }
        print(state, OutputFormat::table, certificates_page, terminal_);
        return report_error(
            terminal_,
            {ErrorKind::timed_out,
             "the certificates were rotated, but not every port presents its new certificate yet",
             {}},
            next);
    }

    // The command takes whichever step is next, so a mere repetition could remove the old CA.
    Result<void> confirm_step() const {
        return confirm_effects(guard::irreversible_effects(step_ == AuthorityStep::forget
                                                               ? coordinator::kForgetsAuthority
                                                               : ""),
                               read_consent(read_), "yes", terminal_);
    }

    // `ballast up` completes a rotation that is interrupted here.
    Result<int> directly() {
        TRY(const auto cluster, direct_cluster(choice_));
        TRY([[maybe_unused]] const auto known, choose_nodes(cluster.nodes, read_.texts("node")));
        if (read_.flag("ca")) {
            step_ = next_authority_step(folder_);
        }
        const Rotation rotation{.step = step_,
                                .nodes = step_ ? std::vector<std::string>() : read_.texts("node")};
        TRY_VOID(confirm_step());
        TRY(const auto baseline, read_baseline(cluster, rotation));
        TRY(const int issued, rotate_files(cluster, rotation, baseline));
        for (const auto& [name, node] : baseline) {
            if (node.ports.empty()) {
                left_out_.push_back(name);
            }
        }
        report_rotated(issued);
        if (!waiting_.waits()) {
            return kExitDone;
        }
        const bool in_use = repeat_until(std::chrono::ceil<std::chrono::seconds>(limit()), [&] {
            const auto progress = rotation_progress(cluster, rotation, baseline);
            return progress && progress->outdated.empty() && progress->silent.empty();
        });
        return end_wait(in_use, "run `ballast certificates` to check again");
    }

    Result<void> follow_authority() const {
        if (!step_ || !is_on_machines(folder_)) {
            return {};
        }
        const auto refreshed = refresh_workstation(choice_, folder_);
        return refreshed ? Result<void>()
                         : std::unexpected(in_context(
                               refreshed.error(),
                               "cannot update the certificates of this workstation, which `ballast "
                               "certificates refresh` does too"));
    }

    // The request for a step is made only after confirm_step().
    Json::Value rotation_request(const std::string& step = {}) const {
        const auto reason = read_.text("reason");
        api::RotateCaRequest of_ca{.step = api::if_any(step), .reason = reason};
        if (step_ == AuthorityStep::forget) {
            of_ca.accept_irreversible = true;
        }
        return read_.flag("ca")
                   ? api::write(granted(of_ca, {}, read_))
                   : api::write(granted(api::RotateCertificatesRequest{.nodes = read_.texts("node"),
                                                                       .reason = reason},
                                        {}, read_));
    }

    Result<api::Operation> start_operation(const Coordinator& server) {
        if (read_.flag("ca")) {
            TRY_VOID(check_waits(
                waiting_.by_default(),
                "each step of a CA rotation ends with work for this host and for the clients"));
        }
        TRY(const auto plan, plan_staged(rotation_request(), choice_));
        TRY_VOID(check_staged_plan(plan));
        step_ = parse_authority_step(plan.goal.step);
        if (step_ == AuthorityStep::trust &&
            get<api::Health>(choice_, "/v1/health").value_or(api::Health()).verdict != "OK") {
            print_warning(terminal_,
                          "the cluster is not healthy, and later steps of a CA rotation can need "
                          "every node; see `ballast health`");
        }
        TRY_VOID(confirm_step());
        // The previous step may have ended without this workstation.
        TRY_VOID(follow_authority());
        return begin_operation(server, rotation_request(step_ ? plan.goal.step : ""), terminal_);
    }

    static std::optional<int> issued_by(const api::Operation& operation) {
        for (const auto& stage : *operation.stages) {
            if (stage.name == coordinator::kIssueCertificatesStage && !stage.items.empty()) {
                return static_cast<int>(parse_integer(stage.items.front()).value_or(0));
            }
        }
        return std::nullopt;
    }

    // It also follows the operation without --wait, because the next command would be refused.
    int through_coordinator() {
        const auto follow = [this](const Coordinator& server, const api::Operation& started) {
            const auto code = follow_rotation(server, started);
            return code ? *code : report_refused(code.error(), terminal_);
        };
        return run_operation(
            {.waiting = waiting_.by_default(),
             .begin = [this](const Coordinator& server) { return start_operation(server); },
             .follow = follow},
            choice_, terminal_);
    }

    Result<int> follow_rotation(const Coordinator& server, const api::Operation& started) {
        constexpr std::chrono::seconds kUsuallyEnds{30};
        const auto& id = started.id;
        const Deadline deadline{.timeout = waiting_.waits() ? limit() : kUsuallyEnds};
        const auto end = watch_operation(
            server, id, terminal_, [](const api::Operation&) {}, {},
            [&](const api::Operation&) { return deadline.has_expired(); });
        if (!end) {
            return end.error();
        }
        const bool is_done = end->state == "DONE";
        if (!is_done && !is_moving(end->state)) {
            report_error(
                terminal_,
                {ErrorKind::refused,
                 fmt::format("{} is {}: {}", id, to_lower(end->state), end->message), end->code},
                "ballast operations explain " + id);
            return kExitNo;
        }
        for (const auto& text : end->stages->empty()
                                    ? api::Names()
                                    : end->stages->front().items) {  // Each is "NODE KEY PORT...".
            if (split(text, ' ').size() == 2) {
                left_out_.push_back(text.substr(0, text.find(' ')));
            }
        }
        const auto followed = follow_authority();
        const auto issued = issued_by(*end);
        const auto watch = "ballast operations watch " + id;
        if (issued && (is_done || !step_)) {
            report_rotated(*issued);
        } else {
            set_result(issued.value_or(0));
        }
        if (!is_done) {
            terminal_.write(fmt::format("{} is still running; follow it with `{}`\n", id, watch));
        }
        TRY_VOID(followed);
        if (!waiting_.waits()) {
            return kExitDone;
        }
        return issued
                   ? end_wait(is_done, watch)
                   : Result<int>(report_error(
                         terminal_, timeout_error(deadline, id, "the operation continues"), watch));
    }
};

Result<int> run_certificates_rotate(const Reader& read, const ClusterChoice& choice,
                                    Terminal& terminal) {
    TRY(auto folder, find_cluster(choice.name, choice.dir));
    return RotateCommand(read, choice, std::move(folder), terminal).run();
}

CommandSpec certificates_spec() {
    return {.path = "certificates",
            .run = run_certificates,
            .summary = "Show certificates and their expiry dates",
            .text =
                "The command connects to each TLS port to check whether it presents the current "
                "certificate or still a previous one.",
            .options = {output({"table", "json", "yaml"})},
            .examples = {{"ballast certificates", "Check when each certificate expires"}},
            .exit_codes = {{0, "the result was printed"}}};
}

CommandSpec certificates_rotate_spec() {
    return {
        .path = "certificates rotate",
        .run = run_certificates_rotate,
        .summary = "Rotate the node certificates or the CA",
        .text =
            "The nodes get new keys and certificates, signed by the same CA, without a "
            "restart. Existing connections stay open, and new connections get the new "
            "certificates. In Kubernetes the pods are replaced in a rolling restart.\nTo "
            "rotate the CA, run the command three times with --ca. After the "
            "first run, add the new CA to the client truststores. After the second, reissue "
            "the client certificates. The third run removes the old CA.\nThe command follows the "
            "operation for up to 30 seconds. With --wait, it waits until every port presents its "
            "new certificate.",
        .options = {{.name = "ca",
                     .value = flag(),
                     .help = "Perform the next step of a CA rotation"},
                    {.name = "node",
                     .value = value(ValueKind::node, "NODE"),
                     .help = "Rotate only this node's certificate; can be repeated",
                     .repeatable = true},
                    result_output()},
        .operation =
            OperationSpec{.plans = true,
                          .restarts = true,
                          .timeout_help =
                              "Stop waiting after this long; implies --wait (default: one minute)",
                          .unavailable_help =
                              "Remove the old CA although a host is down; in Kubernetes, also "
                              "restart brokers with partitions that can never spare a replica"},
        .confirms = "Confirm the third step of a CA rotation, which removes the old CA",
        .examples = {{"ballast certificates rotate --wait",
                      "Rotate all node certificates and wait until they are in use"},
                     {"ballast certificates rotate --ca", "Start or continue a CA rotation"}},
        .exit_codes = {
            {0, "the certificates were rotated"},
            {1, "the operation was cancelled, paused or halted, or new-ca.crt was not written"},
            {4, "a node or user would be locked out, or another operation is running"},
            {5,
             "the certificates were rotated, but the wait ended before every port presented "
             "them"}}};
}

CommandSpec certificates_refresh_spec() {
    return {.path = "certificates refresh",
            .run = run_certificates_refresh,
            .summary = "Update this workstation's certificates",
            .text =
                "For a cluster on several hosts, the command fetches the CA certificates that the "
                "cluster trusts. It also gets a new operator certificate if the current one "
                "expires soon or the CA has changed. Run it on every workstation between the "
                "second and the third step of a CA rotation. Elsewhere there is nothing to update.",
            .options = {result_output()},
            .examples = {{"ballast certificates refresh", "Follow a CA rotation"}},
            .exit_codes = {{0, "the certificates are up to date"}}};
}

}  // namespace

std::vector<CommandSpec> certificate_rows() {
    return {certificates_spec(), certificates_rotate_spec(), certificates_refresh_spec()};
}

}  // namespace ballast::cli
