// Typed access to arguments whose values were checked.
#pragma once

#include <algorithm>
#include <array>
#include <chrono>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "common/base/clock.hpp"
#include "common/base/text.hpp"
#include "common/base/units.hpp"
#include "coordinator/cli/frame/arguments.hpp"
#include "coordinator/cli/frame/deadline.hpp"
#include "coordinator/cli/output/output_format.hpp"

namespace ballast::cli {

class Reader {
  public:
    explicit Reader(const Arguments& arguments) : arguments_(arguments) {}

    bool flag(const char* name) const { return arguments_.options.contains(name); }

    std::optional<std::string> text(const char* name) const {
        const auto given = arguments_.options.find(name);
        if (given == arguments_.options.end()) {
            return std::nullopt;
        }
        return given->second.front();
    }

    std::vector<std::string> texts(const char* name) const {
        const auto given = arguments_.options.find(name);
        return given == arguments_.options.end() ? std::vector<std::string>() : given->second;
    }

    std::optional<int> integer(const char* name) const {
        const auto given = text(name);
        const auto number = given ? parse_integer(*given) : std::nullopt;
        return number ? std::optional(static_cast<int>(*number)) : std::nullopt;
    }

    std::chrono::milliseconds duration(const char* name) const {
        return parse_duration(text(name).value_or("")).value_or(std::chrono::milliseconds(0));
    }

    // The format in which the command itself prints.
    OutputFormat output() const {
        return collects_result() ? OutputFormat::text : requested_format();
    }

    bool collects_result() const {
        return std::ranges::any_of(arguments_.command->options, &OptionSpec::collects_result);
    }

    OutputFormat requested_format() const {
        constexpr std::array kFormats{
            std::pair{"table", OutputFormat::table}, std::pair{"wide", OutputFormat::wide},
            std::pair{"text", OutputFormat::text}, std::pair{"json", OutputFormat::json},
            std::pair{"yaml", OutputFormat::yaml}};
        const auto& options = arguments_.command->options;
        const auto option = std::ranges::find(options, 'o', &OptionSpec::letter);
        const auto given =
            option == options.end() ? std::nullopt : text(std::string(option->name).c_str());
        for (const auto& [name, format] : kFormats) {
            if (given == name) {
                return format;
            }
        }
        return OutputFormat::text;
    }

    std::map<std::string, std::string> key_values(const char* name) const {
        std::map<std::string, std::string> out;
        const auto given = arguments_.options.find(name);
        if (given != arguments_.options.end()) {
            for (const std::string& pair : given->second) {
                const std::size_t equals = pair.find('=');
                out[pair.substr(0, equals)] = pair.substr(equals + 1);
            }
        }
        return out;
    }

    bool waits_by_default() const {
        const auto& operation = arguments_.command->operation;
        return operation && operation->waits != Waits::on_request;
    }

    std::string_view path() const { return arguments_.command->path; }
    const std::string& argument() const { return arguments_.positionals.front(); }
    const std::vector<std::string>& all_arguments() const { return arguments_.positionals; }

  private:
    const Arguments& arguments_;
};

inline Deadline read_deadline(const Reader& read) {
    return {.timeout =
                read.flag("timeout") ? std::optional(read.duration("timeout")) : std::nullopt};
}

inline Waiting read_waiting(const Reader& read) {
    Waiting waiting{.is_default = read.waits_by_default(), .deadline = read_deadline(read)};
    if (read.flag("no-wait") || read.flag("wait") || read.flag("timeout")) {
        waiting.choice = !read.flag("no-wait");
    }
    return waiting;
}

}  // namespace ballast::cli
