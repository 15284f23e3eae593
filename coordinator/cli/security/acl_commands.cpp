// `ballast acl`: who may do what; Kafka keeps it and takes it at once.
#include <fmt/format.h>

#include <algorithm>

#include "common/base/text.hpp"
#include "coordinator/cli/client/any_broker.hpp"
#include "coordinator/cli/client/coordinator_questions.hpp"
#include "coordinator/cli/output/answer.hpp"
#include "coordinator/cli/output/display_width.hpp"
#include "coordinator/cli/output/errors.hpp"
#include "coordinator/cli/output/exit_codes.hpp"
#include "coordinator/cli/output/table.hpp"
#include "coordinator/cli/security/acl_checks.hpp"
#include "coordinator/cli/security/acl_watch.hpp"
#include "coordinator/cli/security/acl_words.hpp"
#include "coordinator/cli/security/user_directory.hpp"
#include "coordinator/state/cluster_index.hpp"

namespace ballast::cli {
namespace {

using kafka::Acl;
using kafka::AclPart;
using kafka::ApiKey;

Result<std::vector<Acl>> read_acls(const ClusterChoice& choice) {
    using Listed = std::optional<std::vector<Acl>>;
    TRY(auto acls,
        ask_any_broker<Listed>(choice, [](kafka::Exchange& exchange, kafka::CallLimit limit) {
            return exchange.ask(ApiKey::describe_acls, kafka::encode_describe_acls(),
                                kafka::decode_describe_acls, limit);
        }));
    return acls ? Result<std::vector<Acl>>(*std::move(acls))
                : fail(ErrorKind::refused,
                       "authorization is not enabled, so the brokers allow every request; run "
                       "`ballast apply --set authorization.allowEveryoneIfNoAclFound=true` to "
                       "enable ACLs without denying any client yet");
}

Answer to_answer(const std::vector<Acl>& acls) {
    Answer::List list;
    for (const auto& acl : acls) {
        list.emplace_back(Answer::Members{
            {"principal", acl.principal},
            {"permission", std::string(acl_word(AclPart::permission, acl.permission))},
            {"operation", std::string(acl_word(AclPart::operation, acl.operation))},
            {"resource", std::string(acl_word(AclPart::resource, acl.resource))},
            {"name", acl.name},
            {"pattern", std::string(acl_word(AclPart::pattern, acl.pattern))},
            {"host", acl.host}});
    }
    return Answer::Members{{"acls", std::move(list)}};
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

void print_acls(const std::vector<Acl>& acls, const AclOptions& options, Terminal& terminal) {
    terminal.write(options.output == OutputFormat::json   ? to_answer(acls).json()
                   : options.output == OutputFormat::yaml ? to_answer(acls).yaml()
                                                          : page_of(acls, terminal));
}

Result<void> create_acls(const ClusterChoice& choice, const std::vector<Acl>& acls) {
    return ask_any_broker<void>(choice, [&](kafka::Exchange& exchange, kafka::CallLimit limit) {
        return exchange.ask(ApiKey::create_acls, kafka::encode_create_acls(acls),
                            kafka::decode_create_acls, limit);
    });
}

int show_missing(const AclOptions& options, const ClusterChoice& choice, Terminal& terminal) {
    const auto present = read_acls(choice);  // refused where nobody asks for any
    const auto missing =
        present ? missing_acls(options.time, choice, terminal) : std::unexpected(present.error());
    if (!missing) {
        return report_error(terminal, missing.error());
    }
    if (missing->empty() && options.output == OutputFormat::table) {
        terminal.write("no client used a resource that has no ACL during this period\n");
        return kExitDone;
    }
    print_acls(*missing, options, terminal);
    if (missing->empty() || !options.allows) {
        return missing->empty() ? kExitDone : kExitNo;
    }
    if (const auto made = create_acls(choice, *missing); !made) {
        return report_error(terminal, made.error());
    }
    terminal.write_error("created the ACLs listed above\n");
    return kExitDone;
}

std::optional<std::set<std::string>> known_user_names(const ClusterChoice& choice,
                                                      const ClusterFolder& folder) {
    const auto users = list_users(choice, folder);
    if (!users) {
        return std::nullopt;
    }
    std::set<std::string> names;
    for (const auto& [name, user] : *users) {
        names.insert(name);
    }
    return names;
}

Result<void> add_acls(std::vector<Acl>& acls, const ClusterChoice& choice, Terminal& terminal) {
    TRY(const auto folder, find_cluster(choice.name, choice.dir));
    const auto document = latest_known_document(choice, folder);
    for (auto& acl : acls) {
        acl.host = acl_host(acl.host);
        if (auto why = why_acl_never_matches(acl, document ? document->kafka.version : "");
            !why.empty()) {
            return fail(ErrorKind::invalid, std::move(why));
        }
    }
    TRY(const auto present, read_acls(choice));
    TRY_VOID(create_acls(choice, acls));
    if (document) {
        for (const auto& warning :
             acl_warnings(acls, present, *document, known_user_names(choice, folder))) {
            print_warning(terminal, warning);
        }
    }
    return {};
}

// Records the changed ACLs as the result's member `verb`, and returns a line for each.
std::string report_acls(const char* verb, const std::vector<Acl>& acls, Terminal& terminal) {
    terminal.result()[verb] = acls_json(acls);
    std::string lines;
    for (const auto& acl : acls) {
        lines += fmt::format("{} ACL: {}\n", verb, printable(describe_acl(acl)));
    }
    return lines;
}

Result<std::string> change(const AclOptions& options, const ClusterChoice& choice,
                           Terminal& terminal) {
    TRY(auto acls, acls_of(options));
    if (options.verb == AclOptions::Verb::create) {
        TRY_VOID(add_acls(acls, choice, terminal));
        return report_acls("created", acls, terminal);
    }
    TRY(const auto present, read_acls(choice));
    // Whatever Kafka has can be removed as it is listed, also an ACL with a host name.
    for (auto& acl : acls) {
        if (std::ranges::find(present, acl) == present.end()) {
            acl.host = acl_host(acl.host);
        }
    }
    const auto missing = std::ranges::find_if(
        acls, [&](const Acl& acl) { return std::ranges::find(present, acl) == present.end(); });
    if (missing != acls.end()) {
        return fail(ErrorKind::not_found,
                    fmt::format("{} has no matching ACL on {} for the operation {}, so no ACL was "
                                "removed; run `ballast acl list` to see the existing ACLs",
                                missing->principal, resource_of(*missing),
                                to_lower(acl_word(AclPart::operation, missing->operation))));
    }
    TRY_VOID(ask_any_broker<void>(choice, [&](kafka::Exchange& exchange, kafka::CallLimit limit) {
        return exchange.ask(ApiKey::delete_acls, kafka::encode_delete_acls(acls),
                            kafka::decode_delete_acls, limit);
    }));
    return report_acls("removed", acls, terminal);
}

}  // namespace

int run_acl(const AclOptions& options, const ClusterChoice& choice, Terminal& terminal) {
    if (options.verb == AclOptions::Verb::missing) {
        return show_missing(options, choice, terminal);
    }
    if (options.verb != AclOptions::Verb::list) {
        const auto done = change(options, choice, terminal);
        if (!done) {
            return report_error(terminal, done.error());
        }
        terminal.write(*done);
        return kExitDone;
    }
    const auto acls = read_acls(choice);
    if (!acls) {
        return report_error(terminal, acls.error());
    }
    const auto matching = filter_acls(*acls, options);
    if (matching.empty() && !acls->empty() && options.output == OutputFormat::table) {
        terminal.write("no ACL matches the filter\n");
        return kExitDone;
    }
    print_acls(matching, options, terminal);
    return kExitDone;
}

}  // namespace ballast::cli
