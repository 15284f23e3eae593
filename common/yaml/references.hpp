// What one place of a YAML text takes from another: anchors, aliases, merged maps (YAML 1.1).
#pragma once

#include <cstddef>
#include <map>
#include <string_view>
#include <vector>

#include "common/yaml/yaml.hpp"

namespace ballast::yaml {

// Thrown through yaml-cpp by our handler, caught in parse().
struct Refusal {
    Failure failure;
};

constexpr std::string_view kMergeKey = "<<";
constexpr std::string_view kTextTag = "tag:yaml.org,2002:str";

// One of the types that every YAML has: "!!int", "!!map".
bool is_of_yaml(std::string_view tag);

class Anchors {
  public:
    void keep(std::size_t anchor, const Node& node);
    // Refuses an alias inside of its own value, and a text that grows without end by them.
    // `depth` is the number of maps and lists around the alias.
    Node value_of(std::size_t anchor, Position alias, std::size_t depth);

    struct Extent {
        std::size_t values = 1;
        std::size_t bytes = 0;  // of keys and scalars
        std::size_t depth = 0;
    };

  private:
    static constexpr std::size_t kMostCopied = 50'000;  // nodes
    static constexpr std::size_t kMaxCopiedBytes = 4 * kMaxBytes;
    // Nested anchors each keep a copy of what they contain.
    static constexpr std::size_t kMaxKeptValues = 4 * kMostCopied;

    struct Kept {
        Node node;
        Extent extent;
    };
    std::map<std::size_t, Kept> kept_;
    std::size_t kept_values_ = 0;
    std::size_t copied_ = 0;
    std::size_t copied_bytes_ = 0;
};

Refusal nested_too_deeply(Position position);

// Puts in front of a map's entries those of the others that it does not have itself; the first of
// them counts. Each value of "<<" is a map or a list of maps.
void merge(Node& map, std::vector<Node> values);

}  // namespace ballast::yaml
