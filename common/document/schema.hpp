// The keys of the cluster configuration as a table. Reading, writing, comparing, the restarts that
// a change takes and the reference in docs/ all follow from it. What a value may be is in
// check.cpp, which also judges values that flags set.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "common/document/document.hpp"
#include "common/yaml/yaml.hpp"

namespace ballast::document {

// Collects problems with the file's name, up to a number that nobody reads to its end.
class Reporter {
  public:
    explicit Reporter(std::string file) : file_(std::move(file)) {}
    bool is_full() const { return problems_.size() >= kMostProblems; }
    void add(yaml::Position position, std::string key, std::string message, std::string hint);
    std::vector<Problem>& problems() { return problems_; }

  private:
    static constexpr std::size_t kMostProblems = 200;
    std::string file_;
    std::vector<Problem> problems_;
};

enum class Restarts : std::uint8_t {
    nothing,
    brokers,
    brokers_and_controllers,
    controllers,
    servers,  // of ZooKeeper
    all
};

// What a change of a key takes on a running cluster. It has no default, so a row without one does
// not compile.
struct ChangeRule {
    constexpr ChangeRule(Restarts nodes, std::string_view words, std::string_view why_not = {})
        : restarts(nodes), text(words), refusal(why_not) {}

    Restarts restarts;
    std::string_view text;     // For the reference, in Markdown.
    std::string_view refusal;  // If it is not empty, `apply` refuses the change with these words.
};

using ValueText = std::string (*)(const Document&);

// Connects a key with its member of the document.
struct KeyValue {
    // Puts the value into the document, or reports why it has the wrong type.
    void (*read)(Document&, const std::string& path, const yaml::Node&, Reporter&);
    // The YAML behind the colon. The key is left out if this is null or returns nothing.
    ValueText write = nullptr;
    // The value as a difference shows it; nothing stands for the default. Two documents differ in
    // the key if these texts do. It is null for a key that is not compared as a whole.
    ValueText show = nullptr;
};

struct SchemaKey {
    std::string_view path;           // "kafka.jvm.heap"
    std::string_view type;           // for people: "size"
    std::string_view default_value;  // for people
    std::string_view allowed;        // Markdown, like `default_value` and `doc`
    std::string_view doc;
    ChangeRule change;
    KeyValue value;
};

// In the order in which the keys are written.
std::span<const SchemaKey> schema();

// The row of a key, or of the map or list that it is in, as "kafka.config" is for
// "kafka.config.num.io.threads". It is null if there is none.
const SchemaKey* row_of(std::string_view key);
// "kafka.jvm.heap" -> "kafka"
std::string_view section_of(std::string_view key);

}  // namespace ballast::document
