#include "agent/config/jvm_command.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "agent/config/listener_security.hpp"
#include "agent/config/zookeeper_security.hpp"
#include "agent/extensions/extensions.hpp"
#include "common/base/bytes.hpp"
#include "common/base/text.hpp"
#include "common/base/units.hpp"
#include "common/cluster/heap_for_memory.hpp"
#include "common/document/pools.hpp"
#include "common/document/role_settings.hpp"
#include "common/jvm_options/shell_words.hpp"
#include "common/net/address.hpp"

namespace ballast::agent {
namespace {

using Words = std::vector<std::string>;

struct Program {
    std::string_view main_class;
    std::string_view config_file;
    std::array<std::string_view, 3> option_variables;
};

constexpr ByRole<Program> kPrograms{
    .kafka = {"kafka.Kafka",
              file_name::kServerProperties,
              {"KAFKA_JMX_OPTS", "KAFKA_LOG4J_OPTS", "KAFKA_OPTS"}},
    .zookeeper = {"org.apache.zookeeper.server.quorum.QuorumPeerMain",
                  file_name::kZooCfg,
                  {"SERVER_JVMFLAGS", "JVMFLAGS", ""}},
    .controller = {"kafka.Kafka",
                   file_name::kServerProperties,
                   {"KAFKA_JMX_OPTS", "KAFKA_LOG4J_OPTS", "KAFKA_OPTS"}},
};

const Words kDefaultPerformance{"-server",
                                "-XX:+UseG1GC",
                                "-XX:MaxGCPauseMillis=20",
                                "-XX:InitiatingHeapOccupancyPercent=35",
                                "-XX:+ExplicitGCInvokesConcurrent",
                                "-XX:MaxInlineLevel=15",
                                "-Djava.awt.headless=true"};

// The JVM starts with one of them only.
constexpr std::array<std::string_view, 5> kOtherCollectors{
    "-XX:+UseZGC", "-XX:+UseParallelGC", "-XX:+UseSerialGC", "-XX:+UseShenandoahGC",
    "-XX:+UseEpsilonGC"};

bool chooses_collector(const std::string& word) {
    return std::ranges::find(kOtherCollectors, word) != kOtherCollectors.end();
}

// Either of them makes the JVM choose a heap by itself, against which ours would stand.
constexpr std::array<std::string_view, 7> kHeapOptions{"-Xmx",
                                                       "-Xms",
                                                       "-XX:MaxHeapSize=",
                                                       "-XX:InitialHeapSize=",
                                                       "-XX:MaxRAMPercentage=",
                                                       "-XX:InitialRAMPercentage=",
                                                       "-XX:MaxRAM="};

bool sets_heap(const std::string& word) {
    return std::ranges::any_of(kHeapOptions, [&](auto begin) { return word.starts_with(begin); });
}

// As java.net.URL reads a file: URL (RFC 3986): all but unreserved characters and '/' escaped.
std::string file_url(const std::filesystem::path& file) {
    std::string out = "file:";
    for (const char c : file.string()) {
        const bool plain = (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || is_digit(c) ||
                           std::string_view("/-._~").contains(c);
        out += plain ? std::string(1, c) : "%" + to_upper(to_hex(std::string_view(&c, 1)));
    }
    return out;
}

// -XX:ErrorFile puts the process id for %p and one % for %%.
std::string with_plain_percents(std::string_view path) {
    std::string out;
    for (const char c : path) {
        out.append(c == '%' ? 2 : 1, c);
    }
    return out;
}

class CommandBuilder {
  public:
    explicit CommandBuilder(const JvmInputs& inputs)
        : in_(inputs),
          program_(kPrograms[inputs.identity->role]),
          settings_(document::settings_of(*inputs.document, inputs.identity->role)),
          jvm_(inputs.identity->role == Role::kafka
                   ? with_pool_heap(inputs.document->kafka, inputs.identity->id).jvm
                   : settings_.jvm) {}

    Result<JvmCommandLine> build() {
        TRY(const auto heap_words, heap_of_environment());
        TRY(const auto user_words, words_of_environment());
        TRY(const auto class_path, join_class_path());
        add((in_.identity->java_home / "bin" / "java").string());
        // Nodes that are found by name get other addresses, and a JVM believes an old one for 30 s.
        // The first option, so that any other wins. It has no such option for names that were not
        // found: java.security says 10 s.
        add("-Dsun.net.inetaddr.ttl=2");
        TRY_VOID(add_variable_or("KAFKA_JVM_PERFORMANCE_OPTS", default_performance(user_words)));
        TRY_VOID(add_variable_or("KAFKA_GC_LOG_OPTS", {gc_log()}));
        add("-XX:ErrorFile=" + with_plain_percents((in_.paths.log / "").string()) +
            "hs_err_pid%p.log");
        add("-Dlog4j.configuration=" + file_url(in_.paths.config / file_name::kLog4j));
        add("-Dkafka.logs.dir=" + in_.paths.log.string());
        add_security();
        add_corrections();
        // A ':' would make two archives of it, and of two the JVM refuses to start.
        if (!in_.archive.empty() && !in_.archive.native().contains(':')) {
            add("-XX:SharedArchiveFile=" + in_.archive.string());
            add("-Xshare:auto");
        }
        TRY_VOID(add_jmx());
        if (!jvm().heap) {
            add_all(heap_words);
        }
        add_all(user_words);
        add_guards();
        TRY_VOID(add_zookeeper_login());
        add_all(heap_of_document(heap_words, user_words));
        add_all(jvm().options);
        note_heap_options();
        add_all(in_.more_options);
        add("-cp");
        add(class_path);
        add(std::string(program_.main_class));
        add((in_.paths.config / program_.config_file).string());
        return std::move(out_);
    }

  private:
    const JvmInputs& in_;
    const Program& program_;
    const document::RoleSettings settings_;
    const document::Jvm jvm_;
    JvmCommandLine out_;

    const document::Jvm& jvm() const { return jvm_; }
    std::int64_t memory() const { return settings_.memory.value_or(in_.memory_limit); }

    bool is_crowded() const {
        const auto jvms = in_.document->kafka.replicas + in_.document->zookeeper.replicas +
                          in_.document->controllers.replicas;
        return in_.identity->address.starts_with("127.") && in_.processors > 0 &&
               jvms > in_.processors;
    }
    Words default_performance(const Words& from_user) const {
        auto words = kDefaultPerformance;
        if (std::ranges::any_of(from_user, chooses_collector) ||
            std::ranges::any_of(jvm().options, chooses_collector)) {
            std::erase(words, "-XX:+UseG1GC");
        }
        if (is_crowded()) {
            words.emplace_back("-XX:TieredStopAtLevel=1");
        }
        return words;
    }

    void add(std::string word) { out_.argv.push_back(std::move(word)); }
    void add_all(const Words& words) {
        out_.argv.insert(out_.argv.end(), words.begin(), words.end());
    }

    // Empty where it is not set or blank.
    std::string_view variable(std::string_view name) const {
        const auto at = in_.environment.find(std::string(name));
        return at == in_.environment.end() ? std::string_view() : trim(at->second);
    }

    Result<Words> words_of(std::string_view name) const {
        auto words = split_words(variable(name));
        return words ? words : std::unexpected(in_context(words.error(), std::string(name)));
    }

    Result<void> add_variable_or(std::string_view name, const Words& fallback) {
        TRY(const auto words, words_of(name));
        add_all(words.empty() ? fallback : words);
        return {};
    }

    Result<Words> words_of_environment() const {
        Words all;
        for (const auto name : program_.option_variables) {
            TRY(const auto words, words_of(name));
            all.insert(all.end(), words.begin(), words.end());
        }
        return all;
    }

    Result<std::int64_t> number_of(std::string_view name, std::int64_t most) const {
        const auto value = parse_integer(variable(name));
        if (!value || *value < 1 || *value > most) {
            return fail(ErrorKind::invalid, fmt::format("{}: '{}' is not a number from 1 to {}",
                                                        name, variable(name), most));
        }
        return *value;
    }

    // -Xlog splits its output at ':' and takes a quoted file name.
    std::string gc_log() const {
        return fmt::format("-Xlog:gc*:file=\"{}\":time,tags:filecount=5,filesize=10M",
                           (in_.paths.log / "gc.log").string());
    }

    // After the environment's words, which may not take them away; the document refuses to.
    void add_guards() {
        add("-XX:+ExitOnOutOfMemoryError");
        add("-XX:-ReduceSignalUsage");  // else TERM ends it at once, and so does a thread dump
        if (in_.identity->role == Role::zookeeper) {
            // A wiped member must not join as a voter with an empty tree (ZooKeeper 3.6).
            add("-Dzookeeper.db.autocreate=false");
        }
    }

    // ZooKeeper's client reads its login nowhere else, and Java takes one such file.
    Result<void> add_zookeeper_login() {
        if (!has_zookeeper_tls(in_.document->security, in_.identity->role)) {
            return {};
        }
        constexpr std::string_view kOption = "-Djava.security.auth.login.config=";
        for (const Words* words : {&std::as_const(out_.argv), &jvm().options}) {
            if (std::ranges::any_of(
                    *words, [&](const std::string& word) { return word.starts_with(kOption); })) {
                return fail(
                    ErrorKind::invalid,
                    fmt::format(
                        "{}... is already set by `tls.zookeeper`; remove it from the JVM options",
                        kOption));
            }
        }
        add(fmt::format("{}{}", kOption, (in_.paths.secrets / kZooKeeperJaas).string()));
        return {};
    }

    void add_security() {
        const auto& security = in_.document->security;
        if (in_.identity->role != Role::kafka) {
            return;
        }
        if (!security.kdcs.empty()) {
            add("-Djava.security.krb5.conf=" + (in_.paths.config / kKrb5Conf).string());
        }
        if (!security.oauth_keys.empty()) {  // Kafka 3.9.1 asks no other (CVE-2025-27817)
            add("-Dorg.apache.kafka.sasl.oauthbearer.allowed.urls=" + security.oauth_keys);
        }
    }

    // agent/extensions/KafkaCorrections.java. Users can exist while no listener accepts them. The
    // JVM creates no CDS archive beside a Java agent, and takes a '=' for the end of its path.
    void add_corrections() {
        const auto jar = (in_.paths.secrets / kExtensions / kKafkaCorrectionsJar).string();
        if (runs_kafka(in_.identity->role) && in_.identity->quorum.is_used() &&
            in_.can_load_agents && in_.more_options.empty() && !jar.contains('=')) {
            add("-javaagent:" + jar);
        }
    }

    // The flags of kafka-run-class.sh. Without a port the JVM answers users of this machine who may
    // read its own files: us. A port is on loopback, since it has no authentication.
    Result<void> add_jmx() {
        constexpr std::string_view kPort = "JMX_PORT";
        add("-Dcom.sun.management.jmxremote=true");
        if (variable(kPort).empty()) {
            return {};
        }
        TRY(const auto port, number_of(kPort, 65'535));
        const auto address = loopback_of(in_.identity->address);
        const std::string prefix = "-Dcom.sun.management.jmxremote.";
        add(prefix + "authenticate=false");
        add(prefix + "ssl=false");
        add(fmt::format("{}port={}", prefix, port));
        add(fmt::format("{}rmi.port={}", prefix, port));
        add(prefix + "host=" + address);
        add("-Djava.rmi.server.hostname=" + address);
        return {};
    }

    static Words heap_words(std::int64_t heap) {
        return {fmt::format("-Xms{}k", heap / 1024), fmt::format("-Xmx{}k", heap / 1024)};
    }

    Result<Words> heap_of_environment() const {
        if (runs_kafka(in_.identity->role)) {
            return words_of("KAFKA_HEAP_OPTS");
        }
        if (variable("ZK_SERVER_HEAP").empty()) {
            return Words{};
        }
        TRY(const auto mebi, number_of("ZK_SERVER_HEAP", 1 << 20U));
        return heap_words(mebi * kMebi);
    }

    // The document's heap stands after theirs and wins. The default stands only where nobody else
    // sets one: -Xms of ours above -Xmx of theirs would keep the JVM from starting.
    Words heap_of_document(const Words& from_environment, const Words& from_user) const {
        if (jvm().heap) {
            return heap_words(*jvm().heap);
        }
        if (!from_environment.empty() || std::ranges::any_of(from_user, sets_heap) ||
            std::ranges::any_of(jvm().options, sets_heap)) {
            return {};
        }
        const auto chosen = settings_.memory ? 0 : in_.default_heap;
        if (memory() > 0) {
            const auto share = heap_for_memory(in_.identity->role, memory());
            return heap_words(chosen > 0 ? std::min(chosen, share) : share);
        }
        return heap_words(chosen > 0 ? chosen : kRoles[in_.identity->role].default_heap);
    }

    // The last -Xmx is the one that the JVM takes.
    void note_heap_options() {
        for (const auto& word : out_.argv) {
            for (const std::string_view option : {"-Xmx", "-XX:MaxHeapSize="}) {
                const auto size = word.starts_with(option)
                                      ? parse_size(to_lower(word.substr(option.size())))
                                      : Result<std::int64_t>(std::unexpect);
                if (size) {
                    out_.heap_bytes = *size;
                }
            }
        }
    }

    // A ':' separates jars and cannot be quoted.
    Result<std::string> join_class_path() const {
        Words texts(in_.jars.begin(), in_.jars.end());
        if (in_.paths.has_rotated_password || in_.paths.may_gate_clients ||
            needs_extensions(*in_.document, in_.identity->role)) {
            texts.push_back(in_.paths.secrets / kExtensions);
        }
        const auto bad =
            std::ranges::find_if(texts, [](const auto& jar) { return jar.contains(':'); });
        if (bad != texts.end()) {
            return fail(ErrorKind::invalid,
                        fmt::format("{} has a ':' in its path, which a Java class path cannot "
                                    "contain; move or rename it",
                                    *bad));
        }
        return join(texts, ":");
    }
};

}  // namespace

Result<JvmCommandLine> build_jvm_command(const JvmInputs& inputs) {
    return CommandBuilder(inputs).build();
}

}  // namespace ballast::agent
