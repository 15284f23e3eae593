// A command line as plain structs, checked.
#pragma once

#include <chrono>
#include <cstdint>
#include <filesystem>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <variant>
#include <vector>

#include "coordinator/cli/frame/arguments.hpp"
#include "coordinator/cli/operations/operation_options.hpp"
#include "coordinator/cli/output/output_format.hpp"
#include "coordinator/cli/up/options.hpp"

namespace ballast::cli {

struct StatusOptions {
    OutputFormat output = OutputFormat::table;
    bool watch = false;
};

struct LogsOptions {
    std::vector<std::string> nodes;  // empty: all
    bool follow = false;
    std::string since;  // "5m" or RFC 3339; empty: from the start
    std::string grep;
    std::string level;  // upper case; empty: all
    std::optional<int> tail;
    OutputFormat output = OutputFormat::text;
};

struct ConfigValidateOptions {
    std::filesystem::path file;
    OutputFormat output = OutputFormat::text;
};

struct ConfigRenderOptions {
    std::filesystem::path file;
    std::string node;  // empty: all
    OutputFormat output = OutputFormat::text;
};

struct ConfigImportOptions {
    std::vector<std::filesystem::path> files;
};

struct TopicCreateOptions {
    std::string topic;
    std::optional<int> partitions;
    std::optional<int> replication_factor;
    std::map<std::string, std::string> config;
    bool if_not_exists = false;
    OutputFormat output = OutputFormat::text;
};

// Only topics, or partitions of one, that have any of these; none: all.
struct Trouble {
    bool under_replicated = false;
    bool at_min_isr = false;
    bool unavailable = false;

    bool any() const { return under_replicated || at_min_isr || unavailable; }
};

struct TopicListOptions {
    Trouble trouble;
    OutputFormat output = OutputFormat::table;
};

struct TopicDescribeOptions {
    std::string topic;
    Trouble trouble;
    OutputFormat output = OutputFormat::table;
};

struct TopicAlterOptions {
    std::string topic;
    std::optional<int> partitions;
    std::map<std::string, std::string> config;
    std::vector<std::string> unset;
    bool dry_run = false;
    bool yes = false;
    OutputFormat output = OutputFormat::text;
};

struct TopicDeleteOptions {
    std::string topic;
    bool yes = false;
    OutputFormat output = OutputFormat::text;
};

struct GroupListOptions {
    std::vector<std::string> states;  // as Kafka names them; empty: all
    std::optional<int> lag_above;
    OutputFormat output = OutputFormat::table;
};

struct GroupDescribeOptions {
    std::string group;
    std::optional<int> lag_above;
    OutputFormat output = OutputFormat::table;
};

struct EventsOptions {
    std::vector<std::string> nodes;  // empty: all
    bool follow = false;
    std::string since;  // as in LogsOptions
    std::string grep;
    std::string level;
    OutputFormat output = OutputFormat::text;
};

struct NodeShowOptions {
    std::string node;
    OutputFormat output = OutputFormat::text;
};

struct NodeOrderOptions {
    std::string verb;  // stop, start, restart, hold or release
    std::vector<std::string> nodes;
    std::string reason;
    std::optional<std::chrono::milliseconds> force_after;
    bool wait = true;
    std::chrono::milliseconds timeout{0};
};

struct NodeReplaceOptions {
    std::string node;
    bool accept_loss = false;
    std::vector<std::string> also_lost;  // other brokers whose replicas will not come back either
    bool yes = false;                    // do not ask for the cluster's name
    std::chrono::milliseconds timeout{0};
};

struct AgentUpgradeOptions {
    std::vector<std::string> nodes;  // empty: all
    std::filesystem::path binary;
    std::chrono::milliseconds timeout{0};
};

struct SupportOptions {
    std::string node;              // empty: the whole cluster
    std::filesystem::path output;  // empty: a name made from the node's and the time
};

struct NodeUnitOptions {
    std::string node;
    std::string user;  // empty: the user of this process
};

struct CompletionOptions {
    std::string shell;  // bash, zsh or fish
};

struct NamesOptions {
    std::string kind;  // clusters, nodes, topics or groups
};

struct VersionOptions {
    OutputFormat output = OutputFormat::text;
};

struct HealthOptions {
    OutputFormat output = OutputFormat::text;
};

struct TopOptions {
    bool watch = false;
    OutputFormat output = OutputFormat::table;
};

struct MayStopOptions {
    std::vector<std::string> nodes;
    OutputFormat output = OutputFormat::text;
};

struct DashboardOptions {
    OutputFormat output = OutputFormat::text;
};

struct LogLevelOptions {
    std::vector<std::string> words;  // see loggers/log_level_words.hpp
    OutputFormat output = OutputFormat::table;
};

struct CanaryRunOptions {
    std::string topic;
    int rate = 0;                                   // records a second
    std::optional<std::chrono::milliseconds> time;  // empty: until Ctrl-C
    std::chrono::milliseconds before{0};            // undisturbed, to compare with
    OutputFormat output = OutputFormat::text;
};

struct JmxOptions {
    std::vector<std::string> words;  // see jvm/bean_words.hpp
    OutputFormat output = OutputFormat::table;
};

struct MetricsOptions {
    std::vector<std::string> nodes;  // empty: all
    std::string grep;
    OutputFormat output = OutputFormat::text;
};

struct MetricsCheckOptions {
    std::filesystem::path file;
    std::string node;
    OutputFormat output = OutputFormat::text;
};

// Where a group shall go on.
struct ResetTarget {
    enum class To : std::uint8_t { earliest, latest, offset, time, shift };
    To to = To::earliest;
    std::int64_t number = 0;  // an offset, milliseconds since 1970, or by how many
};

struct GroupResetOptions {
    std::string group;
    std::vector<std::string> topics;  // "orders", "orders:0,2"; empty: all that it committed
    ResetTarget target;
    bool dry_run = false;
    bool yes = false;
    OutputFormat output = OutputFormat::table;
};

struct GroupDeleteOptions {
    std::string group;
    bool dry_run = false;
    bool yes = false;
    OutputFormat output = OutputFormat::text;
};

struct NodesPrepareOptions {
    std::filesystem::path document;
    std::filesystem::path hosts;
    std::filesystem::path output;  // empty: here
};

struct DiffOptions {
    DocumentChoice document;
    OutputFormat output = OutputFormat::text;
};

struct DriftOptions {
    OutputFormat output = OutputFormat::text;
};

struct RevisionsOptions {
    std::vector<int> numbers;  // none: list them all; one: show it, unless its difference is wanted
    bool is_diff = false;
    bool is_show = false;  // without a number: the current revision
    OutputFormat output = OutputFormat::text;
};

struct SettingOptions {
    std::string node;
    std::string key;
    bool explain = false;
    OutputFormat output = OutputFormat::text;
};

struct CoordinatorMoveOptions {
    std::string machine;
    std::filesystem::path hosts;
    std::filesystem::path output;  // empty: here
    bool without_journal = false;
};

struct NodeInstallOptions {
    std::filesystem::path archive;
    std::string user;  // empty: whoever runs the command
    std::filesystem::path kafka_home;
    std::filesystem::path java_home;
};

struct ContextAddOptions {
    std::string name;
    bool kubernetes = false;
    std::filesystem::path archive;  // of a cluster on machines of its own
    std::string release;            // empty: as `name`
    std::string name_space;         // empty: kubectl's own
    std::string kubectl;            // likewise
};

struct ContextListOptions {
    OutputFormat output = OutputFormat::table;
};

struct ContextRemoveOptions {
    std::string name;
};

struct QuotaListOptions {
    OutputFormat output = OutputFormat::table;
};

struct QuotaSetOptions {
    std::map<std::string, std::string> whose;  // by "user", "client", "ip"
    std::vector<std::string> quotas;           // NAME=VALUE
    bool dry_run = false;
};

struct ExportOptions {
    std::string before;  // an operation, of whose beginning it is; empty: now
};

struct ImportOptions {
    std::string file;
    bool prune = false;
    bool dry_run = false;
    bool yes = false;
};

struct AclOptions {
    enum class Verb : std::uint8_t { list, missing, create, remove };
    Verb verb = Verb::list;
    std::chrono::milliseconds time{0};  // of `missing`: so long it looks
    bool allows = false;                // what it finds
    bool denies = false;
    std::string user;                     // "alice", or a principal
    std::vector<std::string> operations;  // words of acl_words.hpp
    std::vector<std::string> topics;
    std::vector<std::string> groups;
    std::vector<std::string> transactional_ids;
    bool cluster = false;
    bool prefix = false;  // all whose names begin so
    std::string host;     // empty: any
    OutputFormat output = OutputFormat::table;
};

struct UserOptions {
    enum class Verb : std::uint8_t { list, create, rotate, remove };
    Verb verb = Verb::list;
    std::string name;
    OutputFormat output = OutputFormat::table;
};

struct ClientConfigOptions {
    std::string user;      // empty: of nobody
    std::string listener;  // empty: the first that asks who clients are, else the first with TLS
    std::string format = "java";
    bool with_password = false;
};

struct CertificatesOptions {
    bool rotate = false;
    bool authority = false;                            // a new one of these, step by step
    std::vector<std::string> nodes;                    // whose are made anew; none: all
    bool wait = false;                                 // until every port shows the new ones
    std::optional<std::chrono::milliseconds> timeout;  // of the wait
    OutputFormat output = OutputFormat::table;
};

struct KafkaToolOptions {
    std::string tool;
    std::vector<std::string> arguments;
};

using Command = std::variant<
    UpOptions, StatusOptions, LogsOptions, DownOptions, ConfigValidateOptions, ConfigRenderOptions,
    TopicCreateOptions, TopicListOptions, TopicDescribeOptions, TopicDeleteOptions, NodeUnitOptions,
    CompletionOptions, NamesOptions, VersionOptions, EventsOptions, NodeShowOptions,
    NodeOrderOptions, NodeReplaceOptions, AgentUpgradeOptions, SupportOptions, HealthOptions,
    TopOptions, MayStopOptions, PlanRollOptions, RollOptions, OperationOptions, DashboardOptions,
    LogLevelOptions, CanaryRunOptions, GroupListOptions, GroupDescribeOptions, JmxOptions,
    MetricsOptions, MetricsCheckOptions, TopicAlterOptions, GroupResetOptions, GroupDeleteOptions,
    KafkaToolOptions, ConfigImportOptions, ContextAddOptions, ContextListOptions,
    ContextRemoveOptions, NodesPrepareOptions, NodeInstallOptions, CoordinatorMoveOptions,
    DiffOptions, ApplyOptions, DriftOptions, UpgradeOptions, MigrateOptions, EditOptions,
    RevisionsOptions, SettingOptions, QuotaListOptions, QuotaSetOptions, ExportOptions,
    ImportOptions, UserOptions, AclOptions, ClientConfigOptions, CertificatesOptions,
    RebalanceOptions, ScaleOptions>;

struct Invocation {
    std::string name;           // --name; empty: not given
    std::filesystem::path dir;  // --dir; empty: not given
    bool no_colour = false;
    OutputFormat format = OutputFormat::text;
    bool collects_result = false;
    Command command;
    // Of a line that was only guessed at: the command that it was taken for, where that is not
    // plain, and the brokers that it named.
    std::string taken_for;
    std::string bootstrap;
};

// `words` without the program's name. A line that is none of ours, but that people type who know
// other tools, is taken for what it means where that only reads; else the error names the command.
std::variant<Invocation, HelpWanted, UsageError> parse_args(std::span<const std::string> words);
// Without guesses.
std::variant<Invocation, HelpWanted, UsageError> parse_exact_args(
    std::span<const std::string> words);

}  // namespace ballast::cli
