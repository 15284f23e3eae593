// `ballast acl`: who may do what; Kafka keeps it and takes it at once.
#include <fmt/format.h>

#include <algorithm>

#include "common/base/display_width.hpp"
#include "common/base/json.hpp"
#include "common/base/text.hpp"
#include "common/base/units.hpp"
#include "coordinator/cli/client/admin_call.hpp"
#include "coordinator/cli/frame/command.hpp"
#include "coordinator/cli/operations/run_change.hpp"
#include "coordinator/cli/output/answer.hpp"
#include "coordinator/cli/output/exit_codes.hpp"
#include "coordinator/cli/output/preview_page.hpp"
#include "coordinator/cli/output/table.hpp"
#include "coordinator/cli/security/acl_watch.hpp"
#include "coordinator/cli/topics/api_answers.hpp"
#include "coordinator/guard/acl_words.hpp"
#include "coordinator/preview/preview.hpp"

namespace ballast::cli {
namespace {

using kafka::Acl;
using kafka::AclPart;

Result<std::vector<Acl>> read_acls(const ClusterChoice& choice) {
    TRY(const auto answer, call_admin(choice, {.path = "/v1/acls"}));
    return acls_from_json(answer["acls"]);
}

Json::Value acl_list_answer(const std::vector<Acl>& acls) {
    return api::write(api::Acls{acl_messages(acls)});
}

// One row for all that somebody may do with a thing.
std::string page_of(std::vector<Acl> acls, const Terminal& terminal) {
    if (acls.empty()) {
        return "there are no ACLs; create some with `ballast acl allow USER consume --topic T "
               "--group G`\n";
    }
    const auto whose = [](const Acl& acl) {
        return std::tie(acl.principal, acl.permission, acl.resource, acl.name, acl.pattern,
                        acl.host);
    };
    std::ranges::sort(acls, {}, whose);
    Table table({{"PRINCIPAL"}, {"PERMISSION"}, {"OPERATIONS"}, {"RESOURCE"}, {"HOST"}});
    for (auto first = acls.begin(); first != acls.end();) {
        const auto end = std::find_if(first, acls.end(),
                                      [&](const Acl& acl) { return whose(acl) != whose(*first); });
        std::vector<std::string> operations;
        for (const auto& acl : std::span(first, end)) {
            operations.push_back(to_lower(acl_word(AclPart::operation, acl.operation)));
        }

        table.add({{first->principal},
                   {to_lower(acl_word(AclPart::permission, first->permission))},
                   {join(operations, ", ")},
                   {resource_of(*first)},
                   {first->host}});
        first = end;
    }
    return table.render(terminal);
}

Result<int> run_acl_missing(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    if (read.flag("allow") && !read.flag("yes") && !read_consent(read).lockout &&
        !terminal.can_ask()) {  // before the long wait
        return fail(ErrorKind::refused,
                    "nothing was observed or changed: the ACLs that --allow creates lock "
                    "out every client that was not observed. If that is intended, add --yes",
                    "NOT_CONFIRMED");
    }
    TRY_VOID(read_acls(choice));  // refused where nobody asks for any
    TRY(const auto observed, observe_requests(read.duration("for"), choice, terminal));
    const auto acls_in = [&](const char* member) {
        return observed[member].empty() ? std::vector<Acl>() : acls_from_json(observed[member]);
    };
    TRY(const auto missing, acls_in("acls"));
    TRY(const auto creatable, acls_in("creatable"));
    terminal.collect_result();
    terminal.result() = acl_list_answer(missing);
    for (const auto* const member : {"seconds", "undecided", "denied", "gaps"}) {
        terminal.result()[member] = observed[member];
    }
    if (!missing.empty() && !is_structured(read.output())) {
        terminal.write(page_of(missing, terminal));
    }
    if (!observed["complete"].asBool()) {
        return fail(ErrorKind::unreachable,
                    "the observation has gaps, so it cannot tell which ACLs are missing, and none "
                    "was created; correct what the warnings name, and run the command again",
                    "OBSERVATION_INCOMPLETE");
    }
    const bool creates = read.flag("allow") && !creatable.empty();
    if (creates) {
        TRY_VOID(change_object<api::CreatedAcls>("acls", api::Acls{acl_messages(creatable)}, "yes",
                                                 read, choice, terminal));
        terminal.write_error(fmt::format("created {} of the {} ACLs listed above\n",
                                         creatable.size(), missing.size()));
    }
    if ((!creates && !missing.empty()) || !observed["undecided"].empty() ||
        !observed["denied"].empty()) {
        terminal.failure() = {.message = "clients lack ACLs", .code = "ACLS_MISSING"};
        return kExitNo;
    }
    if (missing.empty()) {
        terminal.write(
            fmt::format("no client used a resource that has no ACL during this period ({})\n",
                        format_duration(std::chrono::seconds{observed["seconds"].asInt()})));
    }
    return kExitDone;
}

AclOptions read_acl_resources(const Reader& read) {
    return {.topics = read.texts("topic"),
            .groups = read.texts("group"),
            .transactional_ids = read.texts("transactional-id"),
            .cluster = read.flag("cluster")};
}

Result<std::vector<Acl>> given_acls(const Reader& read) {
    const auto& words = read.all_arguments();
    auto options = read_acl_resources(read);
    options.denies = read.path() == "acl deny" || read.flag("deny");
    options.user = words.front();
    options.operations.assign(words.begin() + 1, words.end());
    options.prefix = read.flag("prefix");
    options.host = read.text("host").value_or("");
    return acls_of(options);
}

// `verb` is the member of the response that lists the changed ACLs.
template <class Answer>
Result<int> change_acls(const char* path, const char* verb, std::vector<api::Acl> Answer::* changed,
                        const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    TRY(auto acls, given_acls(read));
    TRY(const auto answer,
        change_object<Answer>(path, api::Acls{acl_messages(acls)}, "yes", read, choice, terminal));
    report_change(api::write(answer), {verb, "effects"}, "", read, terminal);
    // The lines follow the order of the arguments, with the host as Kafka spells it.
    for (auto& acl : read.flag("dry-run") || (answer.*changed).empty() ? std::span<Acl>() : acls) {
        acl.host = *(answer.*changed).front().host;
        terminal.write(fmt::format("{} ACL: {}\n", verb, printable(describe_acl(acl))));
    }
    return kExitDone;
}

Result<int> run_acl_create(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    return change_acls("acls", "created", &api::CreatedAcls::created, read, choice, terminal);
}

Result<int> run_acl_remove(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    return change_acls("acls/remove", "removed", &api::RemovedAcls::removed, read, choice,
                       terminal);
}

Result<int> run_acl_list(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    TRY(const auto acls, read_acls(choice));
    auto filter = read_acl_resources(read);
    filter.user = read.text("user").value_or("");
    const auto matching = filter_acls(acls, filter);
    if (matching.empty() && !acls.empty() && read.output() == OutputFormat::table) {
        terminal.write("no ACL matches the filter\n");
        return kExitDone;
    }
    terminal.write(is_structured(read.output())
                       ? structured_text(acl_list_answer(matching), read.output())
                       : page_of(matching, terminal));
    return kExitDone;
}

ValueSpec topic_or_all() {
    auto spec = value(ValueKind::topic, "TOPIC");
    spec.word = "*";
    return spec;
}

constexpr std::string_view kAcceptsLockout =
    "Do not ask for confirmation, even if other clients are locked out";

std::vector<OptionSpec> acl_resource_options() {
    return {{.name = "topic",
             .value = topic_or_all(),
             .help = "Topic; '*' means all topics",
             .repeatable = true},
            {.name = "group",
             .value = value(ValueKind::group, "GROUP"),
             .help = "Consumer group; '*' means all groups",
             .repeatable = true},
            {.name = "transactional-id",
             .value = value(ValueKind::text, "ID"),
             .help = "Transactional ID; '*' means all of them",
             .repeatable = true},
            {.name = "cluster", .value = flag(), .help = "Select the cluster resource"}};
}

std::vector<OptionSpec> with_acl_options(std::vector<OptionSpec> more) {
    auto options = acl_resource_options();
    options.push_back(
        {.name = "prefix", .value = flag(), .help = "Treat the resource names as prefixes"});
    options.push_back({.name = "host",
                       .value = value(ValueKind::text, "ADDRESS"),
                       .help = "IP address of the client (default: any)"});
    options.insert(options.end(), more.begin(), more.end());
    options.push_back(dry_run());
    options.push_back(result_output());
    return options;
}

CommandSpec acl_list_spec() {
    auto options = acl_resource_options();
    options.push_back({.name = "user",
                       .value = value(ValueKind::text, "USER"),
                       .help = "User name or principal; ACLs for all users are included"});
    options.push_back(output({"table", "json", "yaml"}));
    return {
        .path = "acl list",
        .run = run_acl_list,
        .summary = "List ACLs",
        .text =
            "With --topic, --group, --transactional-id or --cluster, the command lists only the "
            "ACLs that apply to any of those resources, including prefixed and wildcard ACLs that "
            "match the name. With --user, it lists only the ACLs that apply to that user.",
        .options = std::move(options),
        .examples = {{"ballast acl list", "List all ACLs"},
                     {"ballast acl list --topic orders", "List the ACLs that apply to a topic"},
                     {"ballast acl list --user billing", "List the ACLs that apply to a user"}},
        .exit_codes = {{0, "the result was printed"},
                       {3, "no broker responded"},
                       {4, "authorization is not enabled"}}};
}

CommandSpec acl_missing_spec() {
    return {
        .path = "acl missing",
        .run = run_acl_missing,
        .summary = "Find client requests that no ACL covers yet",
        .text =
            "The command lists the client requests that would be denied if "
            "allowEveryoneIfNoAclFound were false. The coordinator observes all brokers and "
            "controllers for the duration of --for. The first ACL on a resource denies all other "
            "clients, so --allow creates the ACLs for all observed clients together, after a "
            "confirmation. Warnings name the requests that were denied, and the ACLs that --allow "
            "leaves to you.",
        .options = {{.name = "for",
                     .value = duration("TIME", 1, 86'400),
                     .fallback = "30s",
                     .help =
                         "How long to observe requests; a longer time finds infrequent clients"},
                    {.name = "allow", .value = flag(), .help = "Create the missing ACLs"},
                    output({"table", "json", "yaml"})},
        .confirms = kAcceptsLockout,
        .risks = {Risk::lockout},
        .examples = {{"ballast acl missing --for 10m", "Observe the clients for 10 minutes"}},
        .exit_codes = {
            {0, "no ACLs are missing, or --allow created them"},
            {1, "ACLs are missing, or a request was denied"},
            {3, "a node was not observed throughout, or the coordinator did not respond"},
            {4,
             "authorization is not enabled, another observation is running, or --allow was not "
             "confirmed"}}};
}

CommandSpec acl_change_spec(std::string_view path, const Handler& run, std::string_view summary,
                            ExampleSpec example, std::vector<OptionSpec> more = {}) {
    return {
        .path = path,
        .run = run,
        .summary = summary,
        .text =
            "The change takes effect immediately. OPERATION is a Kafka operation, such as read, "
            "write, describe, alter-configs or all. It can also be produce or consume, which stand "
            "for the operations that a producer or a consumer needs.\nWith "
            "allowEveryoneIfNoAclFound, the first ACL on a resource locks all other clients out, "
            "so it needs a confirmation. Removing the last one opens the resource, which needs "
            "--allow-less-security. So does a new right for '*' or ANONYMOUS, if a listener has "
            "authentication. A deny ACL for '*' needs a confirmation if it overrides an allow ACL.",
        .arguments = {{.value = value(ValueKind::text, "USER"),
                       .help = "User name, or a principal such as User:alice; '*' means all users"},
                      {.value = value(ValueKind::text, "OPERATION"),
                       .help = "Operations that the ACL applies to",
                       .many = true}},
        .options = with_acl_options(std::move(more)),
        .confirms = kAcceptsLockout,
        .risks = {Risk::less_security, Risk::lockout},
        .examples = {example},
        .exit_codes = {
            {0, "the ACLs were created"},
            {3, "no broker responded"},
            {4,
             "authorization is not enabled, the change was not confirmed, or Kafka rejected it"}}};
}

CommandSpec acl_remove_spec() {
    auto command = acl_change_spec(
        "acl remove", run_acl_remove, "Remove ACLs",
        {"ballast acl remove billing consume --topic orders --group billing",
         "Remove the ACLs that the same `acl allow` command created"},
        {{.name = "deny", .value = flag(), .help = "Remove deny ACLs instead of allow ACLs"}});
    command.exit_codes.front() = {0, "the ACLs were removed"};
    command.exit_codes.push_back({1, "one of the ACLs does not exist, so none was removed"});
    return command;
}

}  // namespace

std::vector<CommandSpec> acl_rows() {
    return {acl_list_spec(), acl_missing_spec(),
            acl_change_spec("acl allow", run_acl_create, "Create ACLs that allow operations",
                            {"ballast acl allow billing consume --topic orders --group billing",
                             "Allow the user billing to consume from orders"}),
            acl_change_spec("acl deny", run_acl_create, "Create ACLs that deny operations",
                            {"ballast acl deny billing delete --topic orders",
                             "Deny deletion of orders, even if another ACL allows it"}),
            acl_remove_spec()};
}

}  // namespace ballast::cli
