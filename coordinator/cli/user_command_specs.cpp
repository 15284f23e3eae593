// The rows of the command table for clients that log in.
#include "coordinator/cli/frame/command_specs.hpp"

namespace ballast::cli {
namespace {

ArgumentSpec one_user() {
    return {.value = value(ValueKind::text, "USER"),
            .help = "User name, as used in ACLs and quotas"};
}

ValueSpec topic_or_all() {
    auto spec = value(ValueKind::topic, "TOPIC");
    spec.word = "*";
    return spec;
}

CommandSpec user_list() {
    return {.path = "user list",
            .summary = "List the users that can authenticate",
            .options = {output({"table", "json", "yaml"})},
            .examples = {{"ballast user list", "List all users and their credential types"}},
            .exit_codes = {{0, "the result was printed"}, {3, "no broker responded"}}};
}

CommandSpec user_create() {
    return {
        .path = "user create",
        .summary = "Create a user with SCRAM or mTLS credentials",
        .text =
            "The user gets the credentials that the listeners require: a certificate signed by the "
            "cluster's CA for mTLS, and a password for SCRAM. They are stored in the cluster "
            "directory, in files that only their owner can read. `ballast client-config` prints "
            "the client settings that use them.\nA user that Kafka already has keeps its password, "
            "whoever created it. If the command is interrupted, run it again.",
        .arguments = {one_user()},
        .options = {result_output()},
        .examples = {{"ballast user create billing", "Create the user billing"}},
        .exit_codes = {
            {0, "the user was created"},
            {3, "no broker responded"},
            {4, "the user exists, the name is reserved, or no listener uses mTLS or SCRAM"}}};
}

CommandSpec user_rotate() {
    return {
        .path = "user rotate",
        .summary = "Issue a new password and certificate for a user",
        .text =
            "The old password stops working immediately, but existing connections stay open. The "
            "old certificate remains valid until it expires.\nThe command also works for a user "
            "that was created with another tool. If the command is interrupted, run it again.",
        .arguments = {one_user()},
        .options = {result_output()},
        .examples = {{"ballast user rotate billing", "Replace the credentials of billing"}},
        .exit_codes = {{0, "the credentials were replaced"},
                       {1, "the user does not exist"},
                       {3, "no broker responded"},
                       {4, "the name is reserved, or no listener uses mTLS or SCRAM"}}};
}

CommandSpec user_delete() {
    return {
        .path = "user delete",
        .summary = "Delete a user and its credentials",
        .text =
            "The command deletes the user's SCRAM credentials from Kafka and its files from the "
            "cluster directory. A certificate cannot be revoked, so also remove the user's ACLs.",
        .arguments = {one_user()},
        .options = {result_output()},
        .examples = {{"ballast user delete billing", "Delete the user billing"}},
        .exit_codes = {{0, "the user was deleted"},
                       {1, "the user does not exist"},
                       {3, "no broker responded"},
                       {4, "Kafka rejected the request"}}};
}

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
    options.push_back(result_output());
    return options;
}

CommandSpec acl_list() {
    auto options = acl_resource_options();
    options.push_back({.name = "user",
                       .value = value(ValueKind::text, "USER"),
                       .help = "User name or principal; ACLs for all users are included"});
    options.push_back(output({"table", "json", "yaml"}));
    return {
        .path = "acl list",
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

CommandSpec acl_missing() {
    return {
        .path = "acl missing",
        .summary = "Find client requests that no ACL covers yet",
        .text =
            "The command lists the client requests that would be denied if "
            "allowEveryoneIfNoAclFound were false. The brokers log every request for the duration "
            "of --for. The first ACL on a resource denies all other clients, so --allow creates "
            "the ACLs for all observed clients together.",
        .options = {{.name = "for",
                     .value = duration("TIME", 1, 86'400),
                     .fallback = "30s",
                     .help =
                         "How long to observe requests; a longer time finds infrequent clients"},
                    {.name = "allow", .value = flag(), .help = "Create the missing ACLs"},
                    output({"table", "json", "yaml"})},
        .examples = {{"ballast acl missing --for 10m", "Observe the clients for 10 minutes"}},
        .exit_codes = {{0, "no ACLs are missing, or --allow created them"},
                       {1, "ACLs are missing"},
                       {3, "no broker responded"},
                       {4, "authorization is not enabled"}}};
}

CommandSpec acl_change(std::string_view path, std::string_view summary, ExampleSpec example,
                       std::vector<OptionSpec> more = {}) {
    return {
        .path = path,
        .summary = summary,
        .text =
            "The change takes effect immediately. OPERATION is a Kafka operation, such as read, "
            "write, describe, alter-configs or all. It can also be produce or consume, which stand "
            "for the operations that a producer or a consumer needs.",
        .arguments = {{.value = value(ValueKind::text, "USER"),
                       .help = "User name, or a principal such as User:alice; '*' means all users"},
                      {.value = value(ValueKind::text, "OPERATION"),
                       .help = "Operations that the ACL applies to",
                       .many = true}},
        .options = with_acl_options(std::move(more)),
        .examples = {example},
        .exit_codes = {{0, "the ACLs were created"},
                       {3, "no broker responded"},
                       {4, "authorization is not enabled, or Kafka rejected the request"}}};
}

CommandSpec acl_remove() {
    auto command = acl_change(
        "acl remove", "Remove ACLs",
        {"ballast acl remove billing consume --topic orders --group billing",
         "Remove the ACLs that the same `acl allow` command created"},
        {{.name = "deny", .value = flag(), .help = "Remove deny ACLs instead of allow ACLs"}});
    command.exit_codes.front() = {0, "the ACLs were removed"};
    command.exit_codes.push_back({1, "one of the ACLs does not exist, so none was removed"});
    return command;
}

CommandSpec client_config() {
    return {.path = "client-config",
            .summary = "Print the client settings for a listener",
            .text =
                "The output is ready to use as a client configuration. The truststore, keystore "
                "and other files that it refers to are on this host.",
            .arguments = {{.value = value(ValueKind::text, "USER"),
                           .help = "User from `ballast user create`, or the name in your Kerberos "
                                   "realm, OAuth provider or CA",
                           .required = false}},
            .options = {{.name = "listener",
                         .value = value(ValueKind::text, "NAME"),
                         .help = "Listener name (default: the first with authentication, then the "
                                 "first with TLS, then the plaintext listener on port 9092)"},
                        {.name = "format",
                         .value = choice("FORMAT", {"java", "librdkafka", "kcat", "python"}),
                         .help = "Client type: java (the default), kcat, python for "
                                 "confluent_kafka, or librdkafka for any client built on it"},
                        {.name = "with-password",
                         .value = flag(),
                         .help = "Include the SCRAM password instead of a placeholder"},
                        result_output()},
            .examples = {{"ballast client-config billing --with-password >client.properties",
                          "Write a properties file for a Java client"}},
            .exit_codes = {{0, "the result was printed"},
                           {1,
                            "the user or listener does not exist, or the user's credentials are "
                            "not on this host"}}};
}

CommandSpec certificates() {
    return {.path = "certificates",
            .summary = "Show certificates and their expiry dates",
            .text =
                "The command connects to each TLS port to check whether it presents the current "
                "certificate or still a previous one.",
            .options = {output({"table", "json", "yaml"})},
            .examples = {{"ballast certificates", "Check when each certificate expires"}},
            .exit_codes = {{0, "the result was printed"}}};
}

CommandSpec certificates_rotate() {
    auto limit = wait_timeout();
    limit.help = "Stop waiting after this long; implies --wait";
    return {.path = "certificates rotate",
            .summary = "Rotate the node certificates or the CA",
            .text =
                "The nodes get new keys and certificates, signed by the same CA, without a "
                "restart. Existing connections stay open, and new connections get the new "
                "certificates.\nTo rotate the CA, run the command three times with --ca. After the "
                "first run, add the new CA to the client truststores. After the second, reissue "
                "the client certificates. The third run removes the old CA.",
            .options = {{.name = "ca",
                         .value = flag(),
                         .help = "Perform the next step of a CA rotation"},
                        {.name = "node",
                         .value = value(ValueKind::node, "NODE"),
                         .help = "Rotate only this node's certificate; can be repeated",
                         .repeatable = true},
                        {.name = "wait",
                         .value = flag(),
                         .help = "Wait until every port presents its new certificate, for up to "
                                 "one minute unless --timeout is set"},
                        limit,
                        result_output()},
            .examples = {{"ballast certificates rotate --wait",
                          "Rotate all node certificates and wait until they are in use"},
                         {"ballast certificates rotate --ca", "Start or continue a CA rotation"}},
            .exit_codes = {
                {0, "the certificates were rotated"},
                {4, "the cluster does not run on this host, or a node or user would be locked out"},
                {5,
                 "the certificates were rotated, but the wait ended before every port presented "
                 "them"}}};
}

}  // namespace

std::vector<CommandSpec> user_commands() {
    return {user_list(),
            user_create(),
            user_rotate(),
            user_delete(),
            acl_list(),
            acl_missing(),
            acl_change("acl allow", "Create ACLs that allow operations",
                       {"ballast acl allow billing consume --topic orders --group billing",
                        "Allow the user billing to consume from orders"}),
            acl_change("acl deny", "Create ACLs that deny operations",
                       {"ballast acl deny billing delete --topic orders",
                        "Deny deletion of orders, even if another ACL allows it"}),
            acl_remove(),
            client_config(),
            certificates(),
            certificates_rotate()};
}

}  // namespace ballast::cli
