#include <fmt/format.h>

#include <algorithm>
#include <initializer_list>
#include <tuple>

#include "common/base/text.hpp"
#include "common/base/units.hpp"
#include "common/document/config_review.hpp"
#include "common/document/document.hpp"
#include "common/document/foreign_files.hpp"
#include "common/document/members.hpp"
#include "common/document/pools.hpp"
#include "common/document/principals.hpp"
#include "common/document/security_mode.hpp"
#include "common/document/security_review.hpp"
#include "common/document/value_readers.hpp"
#include "common/document/values.hpp"

namespace ballast::document {
namespace {

using Problems = std::vector<Problem>;

class DocumentReader {
  public:
    DocumentReader(std::string_view text, const std::string& file)
        : text_(text), out_(file), root_(yaml::parse(text)) {}

    // Puts the values into the document. False where the text cannot be one at all.
    // Without `kafka.version`, the text gets `version`, or the default if that is empty.
    bool take_values(std::string_view version = kKafkaWithZooKeeper) {
        if (const auto foreign = find_foreign_file(text_, root_ ? &*root_ : nullptr)) {
            out_.add(foreign->position, "", foreign->message, foreign->hint);
            return false;
        }
        if (!root_) {
            const auto& hint = root_.error().hint;
            out_.add(
                root_.error().position, "", root_.error().message,
                !hint.empty() ? hint
                : text_.contains("{id}")
                    ? "put a value that contains {id} in quotes: \"broker-{id}.example.com:9094\""
                    : "a cluster configuration is YAML that begins with apiVersion: ballast/v1");
            return false;
        }
        if (root_->kind != yaml::Kind::map) {
            out_.add({1, 1}, "",
                     root_->kind == yaml::Kind::null ? "the file is empty"
                                                     : "the top level of the file is not a map",
                     "a cluster configuration begins with apiVersion: ballast/v1");
            return false;
        }
        if (root_->find("apiVersion") == nullptr) {
            out_.add({1, 1}, "apiVersion", "is missing", "add apiVersion: ballast/v1");
        }
        document.kafka.version = !version.empty()       ? version
                                 : asks_for_zookeeper() ? kKafkaWithZooKeeper
                                                        : kDefaultKafka;
        if (const auto* stored = root_->find(kSkippedSecurityKey)) {
            document.mode = parse_security_mode(stored->text);
        }
        read_values(document, *root_, out_);
        if (!knows_zookeeper(document.kafka.version) && !has_value({"zookeeper", "replicas"})) {
            document.zookeeper.replicas = 0;
        }
        unread_ = out_.problems();
        return true;
    }

    // A value that could not be read is its default by now: nothing is said of what depends on it.
    void refuse(Problems found) {
        const bool sizes_known = std::ranges::none_of(out_.problems(), [](const Problem& problem) {
            return problem.key.ends_with(".replicas");
        });
        for (auto& problem : found) {
            if (out_.is_full()) {
                return;
            }
            const bool follows = std::ranges::any_of(unread_, [&](const Problem& unread) {
                return !unread.key.empty() && is_at_or_below(problem.key, unread.key);
            });
            if (!follows && (sizes_known || !problem.key.starts_with("kafka.config."))) {
                const auto position = locate(*root_, problem.key, {1, 1});
                out_.add(position, std::move(problem.key), std::move(problem.message),
                         std::move(problem.hint));
            }
        }
    }

    // All problems in the order of the text; none: the document is good.
    Problems problems() {
        // What is written of it must be taken back.
        if (out_.problems().empty() &&
            to_yaml(document).size() + to_yaml(document.declared).size() > yaml::kMaxBytes) {
            out_.add({1, 1}, "",
                     "the cluster configuration is larger than 1 MiB when Ballast stores it",
                     "use fewer keys");
        }
        return in_order(std::move(out_.problems()));
    }

    Problems placed(Problems found, const std::string& file) const {
        for (auto& problem : found) {
            const auto position = locate(*root_, problem.key, {1, 1});
            problem.file = file;
            problem.line = position.line;
            problem.column = position.column;
        }
        return in_order(std::move(found));
    }

    const yaml::Node& root() const { return *root_; }

    Document document;

  private:
    std::string_view text_;
    Reporter out_;
    std::expected<yaml::Node, yaml::Failure> root_;
    Problems unread_;  // values of a wrong type

    bool has_value(std::initializer_list<std::string_view> path) const {
        const auto* node = &*root_;
        for (const auto key : path) {
            node = node == nullptr ? nullptr : node->find(key);
        }
        return node != nullptr;
    }
    bool asks_for_zookeeper() const {
        const auto* servers = root_->find("zookeeper");
        const auto* replicas = servers == nullptr ? nullptr : servers->find("replicas");
        const auto* tls = root_->find("tls");
        const auto* encrypted = tls == nullptr ? nullptr : tls->find("zookeeper");
        return replicas != nullptr ? replicas->text != "0"
                                   : servers != nullptr || (encrypted != nullptr &&
                                                            to_lower(encrypted->text) == "true");
    }
    static bool is_at_or_below(std::string_view key, std::string_view above) {
        return key.starts_with(above) &&
               (key.size() == above.size() || key[above.size()] == '.' || key[above.size()] == '[');
    }
    static Problems in_order(Problems problems) {
        std::ranges::sort(problems, {}, [](const Problem& problem) {
            return std::tuple(problem.line, problem.column, std::string_view(problem.key));
        });
        return problems;
    }
};

// "1G" is what -Xmx1G means, 1 GiB, where it is new. It was 1000000000 bytes once, and a cluster
// that has it so keeps it: a larger heap could pass the limit of its memory.
void read_heap(const yaml::Node& root, const std::string& role, Jvm& jvm, const Jvm* accepted,
               Findings& warnings) {
    const auto* node = root.find(role);
    node = node == nullptr ? nullptr : node->find("jvm");
    node = node == nullptr ? nullptr : node->find("heap");
    if (node == nullptr || !jvm.heap) {
        return;
    }
    const auto as_java = parse_heap(to_lower(node->text)).value_or(*jvm.heap);
    if (accepted == nullptr || accepted->heap != jvm.heap) {
        jvm.heap = as_java;
    } else if (as_java != *jvm.heap) {
        warnings.add(
            role + ".jvm.heap",
            fmt::format("{} stays {} bytes, the size that this cluster already uses", node->text,
                        *jvm.heap),
            fmt::format("use {} for the binary unit, as the JVM reads it", format_size(as_java)));
    }
}

}  // namespace

std::expected<Reading, std::vector<Problem>> read(std::string_view text, const std::string& file,
                                                  const Document* accepted, bool may_add_pools,
                                                  std::string_view new_version, Reach reach) {
    DocumentReader reader(text, file);
    if (!reader.take_values(accepted == nullptr ? new_version : accepted->kafka.version)) {
        return std::unexpected(reader.problems());
    }
    Findings refused;
    Findings warnings;
    auto& document = reader.document;
    read_heap(reader.root(), "kafka", document.kafka.jvm,
              accepted == nullptr ? nullptr : &accepted->kafka.jvm, warnings);
    read_heap(reader.root(), "zookeeper", document.zookeeper.jvm,
              accepted == nullptr ? nullptr : &accepted->zookeeper.jvm, warnings);
    read_heap(reader.root(), "controllers", document.controllers.jvm,
              accepted == nullptr ? nullptr : &accepted->controllers.jvm, warnings);
    const auto contradictions = strict_contradictions(reader.root(), document);
    document = accepted == nullptr ? as_new_cluster(std::move(document), reach)
                                   : as_change_of(*accepted, std::move(document));
    if (document.mode == SecurityMode::strict) {
        reader.refuse(contradictions);
    }
    // A file without declarations leaves those of an existing cluster as they are.
    if (accepted == nullptr || document.declared.is_given) {
        document = with_administrator(std::move(document));
    }
    review_config(document, accepted, refused, warnings);
    document = with_principal_mapping(std::move(document), accepted);
    // Who has left is the cluster's history, not a wish.
    document.kafka.removed =
        accepted == nullptr
            ? std::vector<std::string>{}
            : with_replicas(*accepted, Role::kafka,
                            std::min(document.kafka.replicas, accepted->kafka.replicas))
                  .kafka.removed;
    document.controllers.split = accepted == nullptr ? "" : accepted->controllers.split;
    if (accepted != nullptr && is_migrating(document)) {  // no file moves it to another phase
        document.controllers.migration = accepted->controllers.migration;
    }
    if (is_migrating(document) && (accepted == nullptr || !is_migrating(*accepted))) {
        refused.add("controllers.replicas",
                    "a cluster that uses ZooKeeper cannot have KRaft controllers",
                    "remove it; for a new KRaft cluster set kafka: {version: 4.4.0}, and for an "
                    "existing cluster run `ballast migrate kraft`");
    }
    if (broker_count(document.kafka.pools) > 0 && !may_add_pools &&
        (accepted == nullptr || accepted->kafka.pools.empty())) {
        refused.add(
            kPoolsKey, "broker pools exist only in Kubernetes, and only Helm adds them",
            "set kafka.pools in the chart's values; on a laptop or on hosts, remove the key");
    }
    review_security(document, accepted, refused, warnings);
    check_declarations(document.declared, refused);
    check_declarations_fit(document, refused);
    reader.refuse(check(document));
    reader.refuse(refused.take());
    if (auto problems = reader.problems(); !problems.empty()) {
        return std::unexpected(std::move(problems));
    }
    return Reading{std::move(document), reader.placed(warnings.take(), file)};
}

std::expected<Document, std::vector<Problem>> read_accepted(std::string_view text,
                                                            const std::string& file) {
    DocumentReader reader(text, file);
    if (reader.take_values()) {
        reader.refuse(check(reader.document));
    }
    if (auto problems = reader.problems(); !problems.empty()) {
        return std::unexpected(std::move(problems));
    }
    return std::move(reader.document);
}

std::expected<Declarations, std::vector<Problem>> read_declarations(std::string_view text,
                                                                    const std::string& file) {
    // The version comes last, so that the lines keep their numbers.
    const auto whole = fmt::format("{}\napiVersion: ballast/v1\n", text);
    DocumentReader reader(whole, file);
    if (reader.take_values()) {
        Findings refused;
        check_declarations(reader.document.declared, refused);
        for (const auto& change : changes(Document{}, reader.document)) {
            refused.add(change.key, "is not a declaration",
                        "use only the keys topics, users, acls and quotas");
        }
        reader.refuse(refused.take());
    }
    if (auto problems = reader.problems(); !problems.empty()) {
        return std::unexpected(std::move(problems));
    }
    return std::move(reader.document.declared);
}

}  // namespace ballast::document
