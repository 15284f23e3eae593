// Remembers which fields of a YAML document an import has converted, so that it can name all
// others.
#pragma once

#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "common/yaml/yaml.hpp"

namespace ballast {

using FieldPath = std::initializer_list<std::string_view>;

// An empty node if the path does not exist.
const yaml::Node& below(const yaml::Node& node, FieldPath path);

// The document outlives it.
class TakenFields {
  public:
    // As below(). The field counts as converted, with all that it contains.
    const yaml::Node& take(const yaml::Node& node, FieldPath path = {});

    // The paths of the other fields, as high up as possible, such as `spec.listeners[0].tls`.
    // `path` is that of the node, and may be empty. Null fields are not listed.
    std::vector<std::string> rest(const std::string& path, const yaml::Node& node) const;

  private:
    std::set<const yaml::Node*> taken_;

    bool has_taken(const yaml::Node& node) const;
    void add_rest(const std::string& path, const yaml::Node& node,
                  std::vector<std::string>& paths) const;
};

}  // namespace ballast
