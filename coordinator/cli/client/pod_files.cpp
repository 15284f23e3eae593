#include "coordinator/cli/client/pod_files.hpp"

#include <algorithm>
#include <filesystem>
#include <set>

namespace ballast::cli {
namespace {

// The options of Kafka's tools that name a file are like --command-config and --election-json-file.
std::set<std::string> files_of_kafka_tool(const std::vector<std::string>& words) {
    std::set<std::string> files;
    for (std::size_t i = 0; i < words.size(); ++i) {
        const auto equals = words[i].find('=');
        const auto option = words[i].substr(0, equals);
        if (!option.starts_with("--") ||
            (!option.ends_with("config") && !option.ends_with("file"))) {
            continue;
        }
        if (equals != std::string::npos) {
            files.insert(words[i].substr(equals + 1));
        } else if (i + 1 < words.size()) {
            files.insert(words[i + 1]);
        }
    }
    return files;
}

std::set<std::string> named_files(const Arguments& arguments) {
    const auto& command = *arguments.command;
    if (command.passes_on) {
        return files_of_kafka_tool(arguments.positionals);
    }
    // The first names a file on the nodes, and the others are refused in Kubernetes.
    for (const auto* const other : {"agent upgrade", "backup", "restore", "token use"}) {
        if (command.path == other) {
            return {};
        }
    }
    std::set<std::string> files;
    for (const auto& option : command.options) {
        const auto given = arguments.options.find(std::string(option.name));
        if (option.value.kind == ValueKind::file && given != arguments.options.end()) {
            files.insert(given->second.begin(), given->second.end());
        }
    }
    for (std::size_t i = 0; i < arguments.positionals.size() && !command.arguments.empty(); ++i) {
        if (command.arguments[std::min(i, command.arguments.size() - 1)].value.kind ==
            ValueKind::file) {
            files.insert(arguments.positionals[i]);
        }
    }
    return files;
}

// The path is a word of its own, or the value in --option=PATH or -fPATH. It is not the command.
void replace_path(std::vector<std::string>& words, const std::string& path,
                  const std::string& name) {
    const auto word = std::find_if(words.rbegin(), words.rend(), [&](const std::string& each) {
        const auto before = each.substr(0, each.size() - std::min(each.size(), path.size()));
        return each.ends_with(path) &&
               (before.empty() ||
                (before.starts_with('-') && (before.size() == 2 || before.ends_with('='))));
    });
    if (word != words.rend()) {
        word->replace(word->size() - path.size(), path.size(), name);
    }
}

}  // namespace

PodFiles find_pod_files(const Arguments& arguments, std::span<const std::string> words) {
    PodFiles found{.copies = {},
                   .words = {words.begin(), words.end()},
                   .reads_input = arguments.command->passes_on};
    for (const auto& path : named_files(arguments)) {
        std::error_code absent;
        const auto status = std::filesystem::status(path, absent);
        if (path == "-") {
            found.reads_input = true;
        } else if (exists(status) && !is_directory(status)) {
            auto name = std::filesystem::path(path).filename().string();
            while (name.starts_with('-') || found.copies.contains(name)) {
                name.insert(0, "_");
            }
            found.copies[name] = path;
            replace_path(found.words, path, name);
        }
    }
    return found;
}

}  // namespace ballast::cli
