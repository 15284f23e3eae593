#include "common/document/value_writers.hpp"

#include <json/value.h>

#include "common/base/json.hpp"
#include "common/base/text.hpp"
#include "common/base/units.hpp"
#include "common/document/listeners.hpp"
#include "common/document/pools.hpp"
#include "common/yaml/yaml.hpp"

namespace ballast::document {

std::string shown_text(const std::string& value) {
    return value;
}

std::string shown_text(bool value) {
    return value ? "true" : "false";
}

std::string shown_text(int value) {
    return std::to_string(value);
}

std::string shown_text(const std::optional<std::int64_t>& size) {
    return size ? format_size(*size) : "";
}

std::string shown_text(const std::vector<std::string>& items) {
    return "[" + join(items, ", ") + "]";
}

std::string shown_text(const std::vector<Listener>& listeners) {
    std::vector<std::string> texts;
    for (auto listener : listeners) {
        listener.brokers.clear();  // address_changes() has them.
        texts.push_back(to_text(listener));
    }
    return shown_text(texts);
}

std::string yaml_text(const std::string& value) {
    return yaml::quote(value);
}

std::string yaml_text(bool value) {
    return shown_text(value);
}

std::string yaml_text(int value) {
    return shown_text(value);
}

std::string yaml_text(const std::optional<std::int64_t>& size) {
    return shown_text(size);
}

std::string yaml_text(const std::vector<std::string>& items) {
    auto quoted = items;
    for (auto& item : quoted) {
        item = yaml::quote(item);
    }
    return shown_text(quoted);
}

std::string yaml_text(const std::map<std::string, std::string>& map) {
    std::string block;
    for (const auto& [key, value] : map) {
        block += "\n" + yaml::quote(key) + ": " + yaml::quote(value);
    }
    return block.empty() ? "{}" : block;
}

std::string yaml_text(const std::vector<Listener>& listeners) {
    std::string block;
    for (const auto& listener : listeners) {
        block += "\n- " + to_text(listener);
    }
    return block;
}

std::string yaml_text(const BrokerPools& pools) {
    const auto stored = pools_with_brokers(pools);
    return stored.empty() ? "" : ballast::to_json(to_json_value(stored));
}

const Document& unset_document() {
    static const Document kUnset;
    return kUnset;
}

}  // namespace ballast::document
