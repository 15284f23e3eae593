// The parts of check(), each in a file of its own.
#pragma once

#include <filesystem>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "common/document/document.hpp"

namespace ballast::document {

class Findings {
  public:
    void add(std::string key, std::string message, std::string hint) {
        problems_.push_back({"", 0, 0, std::move(key), std::move(message), std::move(hint)});
    }
    std::size_t size() const { return problems_.size(); }
    std::vector<Problem> take() { return std::move(problems_); }

  private:
    std::vector<Problem> problems_;
};

bool has_control_character(std::string_view text);
// Without "./", "//" and a '/' at the end, so that equal folders are equal.
std::filesystem::path normal_dir(const std::string& dir);
// A file on the nodes' machines; an empty one is not asked for.
void check_path(const std::string& key, const std::string& path, Findings& out);

// Heap, memory, home and options; `role` is "kafka" or "zookeeper".
void check_jvm(const std::string& role, const Jvm& jvm, const std::optional<std::int64_t>& memory,
               Findings& out);
void check_listeners(const Kafka& kafka, Findings& out);
// What goes with ZooKeeper, and what without.
void check_quorum(const Document& document, Findings& out);
// What is asked for above, and what those listeners need for it.
void check_security(const Document& document, Findings& out);
void check_vault(const Document& document, Findings& out);
void check_pools(const Document& document, Findings& out);
void check_storage(const std::string& list, const std::vector<std::string>& dirs, Findings& out);
// Values of `config:` that do not fit to the cluster's size or to each other.
void check_config_values(const Document& document, Findings& out);

void check_declarations(const Declarations& declared, Findings& out);
// Only for new declarations, because stored ones must stay readable.
void check_declarations_size(const Declarations& declared, Findings& out);
// Whether the cluster has the brokers, listeners and authorizer that its declarations need.
void check_declarations_fit(const Document& document, Findings& out);

void check_removed(const Document& document, Findings& out);

}  // namespace ballast::document
