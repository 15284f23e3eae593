// Readers of values by their type: each puts what a node holds into a member of the document, or
// reports what is wanted there instead.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.hpp"
#include "common/document/schema.hpp"

namespace ballast::document {

void read_string(std::string& into, const std::string& path, const yaml::Node& node, Reporter& out);
// "info" and "Text" are read as the document spells them.
void read_level(std::string& into, const std::string& path, const yaml::Node& node, Reporter& out);
void read_format(std::string& into, const std::string& path, const yaml::Node& node, Reporter& out);
void read_boolean(bool& into, const std::string& path, const yaml::Node& node, Reporter& out);
void read_integer(int& into, const std::string& path, const yaml::Node& node, Reporter& out);
void read_size(std::optional<std::int64_t>& into, const std::string& path, const yaml::Node& node,
               Reporter& out);
// A size; one with a fraction becomes whole mebibytes, so that 1.2Gi is written back as 1228Mi.
Result<std::int64_t> parse_heap(std::string_view text);
void read_heap_size(std::optional<std::int64_t>& into, const std::string& path,
                    const yaml::Node& node, Reporter& out);
void read_strings(std::vector<std::string>& into, const std::string& path, const yaml::Node& node,
                  Reporter& out);
void read_map(std::map<std::string, std::string>& into, const std::string& path,
              const yaml::Node& node, Reporter& out);
void read_pools(BrokerPools& into, const std::string& path, const yaml::Node& node, Reporter& out);
void read_listeners(std::vector<Listener>& into, const std::string& path, const yaml::Node& node,
                    Reporter& out);

}  // namespace ballast::document
