#include "coordinator/cli/jvm/bean_page.hpp"

#include <fmt/format.h>
#include <json/json.h>

#include <algorithm>
#include <string_view>
#include <utility>
#include <vector>

#include "common/base/display_width.hpp"
#include "common/base/text.hpp"
#include "coordinator/cli/output/table.hpp"

namespace ballast::cli {
namespace {

struct Leaf {
    std::string path;
    std::string text;
};

std::string scalar(const Json::Value& value) {
    switch (value.type()) {
        case Json::nullValue:
            return "null";
        case Json::realValue:
            return fmt::format("{}", value.asDouble());
        default:
            return value.asString();
    }
}

bool is_plain(const Json::Value& value) {
    return !value.isObject() && !value.isArray();
}

// A Java map comes as rows of "key" and "value".
bool is_map_row(const Json::Value& row) {
    return row.isObject() && row.size() == 2 && row.isMember("key") && row.isMember("value") &&
           is_plain(row["key"]);
}

void add_leaves(const std::string& path, const Json::Value& value, std::vector<Leaf>& out) {
    if (value.isObject()) {
        for (const auto& name : value.getMemberNames()) {
            add_leaves(fmt::format("{}.{}", path, name), value[name], out);
        }
    } else if (value.isArray() && !std::ranges::all_of(value, is_plain)) {
        for (Json::ArrayIndex i = 0; i < value.size(); ++i) {
            if (is_map_row(value[i])) {
                add_leaves(fmt::format("{}.{}", path, scalar(value[i]["key"])), value[i]["value"],
                           out);
            } else {
                add_leaves(fmt::format("{}[{}]", path, i), value[i], out);
            }
        }
    } else if (value.isArray()) {
        std::vector<std::string> texts;
        std::ranges::transform(value, std::back_inserter(texts), scalar);
        out.push_back({path, "[" + join(texts, ", ") + "]"});
    } else {
        out.push_back({path, scalar(value)});
    }
}

std::vector<Leaf> leaves_of(const Json::Value& attribute) {
    const auto name = attribute["name"].asString();
    if (attribute.isMember("error")) {
        return {{name, "cannot be read: " + attribute["error"].asString()}};
    }
    std::vector<Leaf> out;
    add_leaves(name, attribute["value"], out);
    if (out.empty()) {
        out.push_back({name, "{}"});
    }
    return out;
}

// "javax.management.openmbean.CompositeData" is CompositeData, "[Ljava.lang.String;" String[].
std::string short_type(std::string type) {
    const bool is_array = type.starts_with("[L") && type.ends_with(';');
    if (is_array) {
        type = type.substr(2, type.size() - 3);
    }
    return type.substr(type.rfind('.') + 1) + (is_array ? "[]" : "");
}

// Java gives those that nobody described this text.
std::string description_of(const Json::Value& attribute) {
    auto text = attribute["description"].asString();
    const bool says_nothing =
        text == attribute["name"].asString() || text == "Attribute exposed for management";
    return says_nothing ? "" : text;
}

// One bean with all that is known of it.
std::string description_page(const Json::Value& bean, const Terminal& terminal) {
    std::string out = fmt::format("{}  {}  {}\n",
                                  terminal.paint(Colour::bold, printable(bean["node"].asString())),
                                  printable(bean["name"].asString()),
                                  terminal.paint(Colour::dim, printable(bean["class"].asString())));
    Table table({{.title = "ATTRIBUTE"}, {.title = "TYPE"}, {.title = "VALUE"}});
    std::string descriptions;
    for (const auto& attribute : bean["attributes"]) {
        auto type = short_type(attribute["type"].asString());
        for (auto& leaf : leaves_of(attribute)) {
            table.add({{std::move(leaf.path)}, {std::exchange(type, "")}, {std::move(leaf.text)}});
        }
        if (const auto text = description_of(attribute); !text.empty()) {
            descriptions +=
                fmt::format("  {}: {}\n", printable(attribute["name"].asString()), printable(text));
        }
    }
    out += table.render(terminal);
    return out + (descriptions.empty() ? "" : "\n" + descriptions);
}

}  // namespace

std::string bean_page(const Json::Value& beans, const Terminal& terminal) {
    Table names({{.title = "NODE"}, {.title = "MBEAN"}});
    bool has_names = false;
    std::string described;
    for (const auto& bean : beans) {
        if (bean["attributes"].empty()) {
            names.add({{bean["node"].asString()}, {bean["name"].asString()}});
            has_names = true;
        } else {
            described += (described.empty() ? "" : "\n") + description_page(bean, terminal);
        }
    }
    const std::string list = has_names ? names.render(terminal) : "";
    return list + (list.empty() || described.empty() ? "" : "\n") + described;
}

std::string value_page(const Json::Value& beans, const Terminal& terminal) {
    Table table(
        {{.title = "NODE"}, {.title = "MBEAN"}, {.title = "ATTRIBUTE"}, {.title = "VALUE"}});
    for (const auto& bean : beans) {
        for (const auto& attribute : bean["attributes"]) {
            for (auto& leaf : leaves_of(attribute)) {
                table.add({{bean["node"].asString()},
                           {bean["name"].asString()},
                           {std::move(leaf.path)},
                           {std::move(leaf.text)}});
            }
        }
    }
    return table.render(terminal);
}

}  // namespace ballast::cli
