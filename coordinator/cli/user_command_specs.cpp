// The rows of the command table for clients that log in.
#include "coordinator/cli/command_specs.hpp"

namespace ballast::cli {
namespace {

ArgumentSpec one_user() {
    return {.value = value(ValueKind::text, "USER"),
            .help = "its name, as ACLs and quotas have it"};
}

ValueSpec topic_or_all() {
    auto spec = value(ValueKind::topic, "TOPIC");
    spec.word = "*";
    return spec;
}

CommandSpec user_list() {
    return {.path = "user list",
            .summary = "show who may log in",
            .options = {output({"table", "json", "yaml"})},
            .examples = {{"ballast user list", ""}},
            .exit_codes = {{0, "printed"}, {3, "no broker answered"}}};
}

CommandSpec user_create() {
    return {.path = "user create",
            .summary = "let a client log in",
            .text =
                "With what the document's listeners ask for: a certificate of the cluster's "
                "authority (mtls), a password (scram-...). They are in files of the cluster's "
                "folder that only its owner reads; `ballast client-config` names them.\n"
                "A user that Kafka already has keeps its password, whoever created it. If the "
                "command is interrupted, run it again.",
            .arguments = {one_user()},
            .examples = {{"ballast user create billing", ""}},
            .exit_codes = {
                {0, "created"},
                {3, "no broker answered"},
                {4, "refused: the user exists or is reserved, or no listener has mtls or SCRAM"}}};
}

CommandSpec user_rotate() {
    return {
        .path = "user rotate",
        .summary = "give a client a new certificate and a new password",
        .text =
            "The old password counts no more at once; connections that are there stay. The old "
            "certificate is good until it ends.\n"
            "It also works for a user that was created with another tool. If the command is "
            "interrupted, run it again.",
        .arguments = {one_user()},
        .examples = {{"ballast user rotate billing", ""}},
        .exit_codes = {{0, "rotated"},
                       {1, "there is no such user"},
                       {3, "no broker answered"},
                       {4, "refused: the name is reserved, or no listener uses mtls or SCRAM"}}};
}

CommandSpec user_delete() {
    return {.path = "user delete",
            .summary = "let a client log in no more",
            .text =
                "Its password is forgotten. A certificate cannot be called back: take its ACLs "
                "away, too.",
            .arguments = {one_user()},
            .examples = {{"ballast user delete billing", ""}},
            .exit_codes = {{0, "deleted"},
                           {1, "there is no such user"},
                           {3, "no broker answered"},
                           {4, "Kafka refuses it"}}};
}

std::vector<OptionSpec> with_acl_options(std::vector<OptionSpec> more) {
    std::vector<OptionSpec> options{
        {.name = "topic",
         .value = topic_or_all(),
         .help = "this topic; '*' means all topics",
         .repeatable = true},
        {.name = "group",
         .value = value(ValueKind::group, "GROUP"),
         .help = "this consumer group; '*' means all groups",
         .repeatable = true},
        {.name = "transactional-id",
         .value = value(ValueKind::text, "ID"),
         .help = "this transactional id; '*' means all",
         .repeatable = true},
        {.name = "cluster", .value = flag(), .help = "about the cluster itself"},
        {.name = "prefix", .value = flag(), .help = "about all whose names begin so"},
        {.name = "host",
         .value = value(ValueKind::text, "ADDRESS"),
         .help = "only from this IP address (default: any)"}};
    options.insert(options.end(), more.begin(), more.end());
    return options;
}

CommandSpec acl_list() {
    return {.path = "acl list",
            .summary = "show who may do what",
            .options = {output({"table", "json", "yaml"})},
            .examples = {{"ballast acl list", ""}},
            .exit_codes = {
                {0, "printed"}, {3, "no broker answered"}, {4, "the brokers ask for no ACLs"}}};
}

CommandSpec acl_missing() {
    return {
        .path = "acl missing",
        .summary = "show who uses what has no ACL yet",
        .text =
            "For a cluster that lets everybody in where there is no ACL "
            "(allowEveryoneIfNoAclFound): what clients do meanwhile they could not do without "
            "that. Brokers log each request for so long. The first ACL of a topic shuts all "
            "others out, so --allow gives all of them theirs at once.",
        .options = {{.name = "for",
                     .value = duration("TIME", 1, 86'400),
                     .fallback = "30s",
                     .help = "how long to look; longer finds who comes seldom"},
                    {.name = "allow", .value = flag(), .help = "make the ACLs that are missing"},
                    output({"table", "json", "yaml"})},
        .examples = {{"ballast acl missing --for 10m", ""}},
        .exit_codes = {{0, "nothing is missing, or it was made"},
                       {1, "something is missing"},
                       {3, "no broker answered"},
                       {4, "the brokers ask for no ACLs"}}};
}

CommandSpec acl_change(std::string_view path, std::string_view summary, std::string_view example,
                       std::vector<OptionSpec> more = {}) {
    return {.path = path,
            .summary = summary,
            .text =
                "Brokers take it at once. OPERATION is one of Kafka's (read, write, describe, "
                "alter-configs, all ...), or what clients do: produce, consume.",
            .arguments = {{.value = value(ValueKind::text, "USER"),
                           .help = "alice, or a principal like User:alice; '*' means everybody"},
                          {.value = value(ValueKind::text, "OPERATION"),
                           .help = "what about",
                           .many = true}},
            .options = with_acl_options(std::move(more)),
            .examples = {{example, ""}},
            .exit_codes = {{0, "done"},
                           {1, "something in it is wrong, or there is no such ACL"},
                           {3, "no broker answered"},
                           {4, "Kafka refuses it"}}};
}

CommandSpec client_config() {
    return {
        .path = "client-config",
        .summary = "print what a client needs to reach a listener",
        .text = "Ready to paste. The files that it names are on this machine.",
        .arguments = {{.value = value(ValueKind::text, "USER"),
                       .help = "of `ballast user create`, or as others know it",
                       .required = false}},
        .options =
            {{.name = "listener",
              .value = value(ValueKind::text, "NAME"),
              .help = "of the document (default: the first that asks for a login)"},
             {.name = "format",
              .value = choice("FORMAT", {"java", "librdkafka", "kcat", "python"}),
              .help = "java, a file for kcat, python (confluent_kafka), or librdkafka for all that "
                      "is made of it"},
             {.name = "with-password",
              .value = flag(),
              .help = "print the password, too, where one is needed"}},
        .examples = {{"ballast client-config billing --with-password >client.properties", ""}},
        .exit_codes = {
            {0, "printed"},
            {1, "there is no such user or listener, or its password is not on this machine"}}};
}

CommandSpec certificates() {
    return {.path = "certificates",
            .summary = "show when certificates end, and which ports show them",
            .text = "Each port is asked: it may still show the one of before.",
            .options = {output({"table", "json", "yaml"})},
            .examples = {{"ballast certificates", ""}},
            .exit_codes = {{0, "printed"}}};
}

CommandSpec certificates_rotate() {
    return {.path = "certificates rotate",
            .summary = "give all nodes new certificates while they run",
            .text =
                "With new keys, of the same authority. Clients that are connected stay; who comes "
                "then sees the new ones. Nothing restarts. With --ca the authority itself is "
                "changed, in three steps, so that clients can follow: each says what comes next.",
            .options = {{.name = "ca", .value = flag(), .help = "the next step to a new authority"},
                        {.name = "node",
                         .value = value(ValueKind::node, "NODE"),
                         .help = "only of this one",
                         .repeatable = true},
                        {.name = "wait",
                         .value = flag(),
                         .help = "until every port shows the new ones, for a minute at most"}},
            .examples = {{"ballast certificates rotate --wait", ""},
                         {"ballast certificates rotate --ca", ""}},
            .exit_codes = {{0, "made"},
                           {4, "refused: others keep them, or somebody would be shut out"},
                           {5, "made, but with --wait some port still shows the one of before"}}};
}

}  // namespace

std::vector<CommandSpec> user_commands() {
    return {user_list(),
            user_create(),
            user_rotate(),
            user_delete(),
            acl_list(),
            acl_missing(),
            acl_change("acl allow", "let somebody do something",
                       "ballast acl allow billing consume --topic orders --group billing"),
            acl_change("acl deny", "forbid something, whatever else is allowed",
                       "ballast acl deny billing delete --topic orders"),
            acl_change("acl remove", "take an ACL away",
                       "ballast acl remove billing consume --topic orders --group billing",
                       {{.name = "deny", .value = flag(), .help = "one of `acl deny`"}}),
            client_config(),
            certificates(),
            certificates_rotate()};
}

}  // namespace ballast::cli
