#include "coordinator/cli/client/contexts.hpp"

#include <fmt/format.h>
#include <json/value.h>

#include <algorithm>
#include <utility>

#include "common/base/files.hpp"
#include "common/base/json.hpp"
#include "common/cluster/ports.hpp"
#include "coordinator/state/cluster_index.hpp"
#include "coordinator/state/file_lock.hpp"

namespace ballast::cli {
namespace {

struct Member {
    const char* key;
    std::string Context::* text;
};
constexpr Member kMembers[] = {{"name", &Context::name},
                               {"release", &Context::release},
                               {"namespace", &Context::name_space},
                               {"kubectl", &Context::kubectl}};

Result<std::vector<Context>> parse(std::string_view text) {
    TRY(const auto root, parse_json(text));
    TRY(const auto entries, JsonView(root).objects("contexts"));
    std::vector<Context> contexts;
    for (const auto& entry : entries) {
        Context context;
        for (const auto& [key, member] : kMembers) {
            TRY(context.*member, entry.string(key));
        }
        contexts.push_back(std::move(context));
    }
    return contexts;
}

std::string deployment_of(const Context& context) {
    return "deployment/" + context.release + "-coordinator";
}

}  // namespace

std::vector<std::string> kubectl_for(const Context& context, const char* verb) {
    std::vector<std::string> command{"kubectl"};
    if (!context.kubectl.empty()) {
        command.push_back("--context=" + context.kubectl);
    }
    if (!context.name_space.empty()) {
        command.push_back("--namespace=" + context.name_space);
    }
    command.emplace_back(verb);
    return command;
}

std::vector<std::string> without_name(std::span<const std::string> words, const std::string& name) {
    std::vector<std::string> left;
    for (std::size_t i = 0; i < words.size(); ++i) {
        const bool has_option = words[i] == "--name" || words[i] == "-n";
        if (has_option && i + 1 < words.size() && words[i + 1] == name) {
            ++i;
        } else if (words[i] != "--name=" + name && words[i] != "-n" + name) {
            left.push_back(words[i]);
        }
    }
    return left;
}

Result<std::vector<Context>> Contexts::list() const {
    const auto text = read_file(file());
    if (!text) {
        return text.error().kind == ErrorKind::not_found ? Result<std::vector<Context>>{}
                                                         : std::unexpected(text.error());
    }
    auto contexts = parse(*text);
    return contexts ? std::move(contexts)
                    : std::unexpected(in_context(std::move(contexts).error(), file().string()));
}

Result<void> Contexts::store(std::vector<Context> contexts) const {
    std::ranges::sort(contexts, {}, &Context::name);
    Json::Value root;
    root["contexts"] = Json::Value(Json::arrayValue);
    for (const auto& context : contexts) {
        Json::Value entry;
        for (const auto& [key, member] : kMembers) {
            entry[key] = context.*member;
        }
        root["contexts"].append(entry);
    }
    return write_file_durably(file(), to_json(root, true) + "\n", 0600);
}

Result<void> Contexts::add(const Context& context) const {
    TRY_VOID(make_folders(data_, 0700));
    TRY(const auto lock, FileLock::wait(data_ / file_name::kIndexLock));
    TRY(auto contexts, list());
    TRY(const auto clusters, ClusterIndex(data_).list());
    const auto local = std::ranges::find(clusters, context.name, &IndexEntry::name);
    if (local != clusters.end()) {
        return fail(ErrorKind::refused,
                    fmt::format("a cluster named {} already exists on this host, in {}: choose "
                                "another context name and pass --release {}",
                                context.name, local->dir.string(), context.release));
    }
    const auto present = std::ranges::find(contexts, context.name, &Context::name);
    if (present != contexts.end() && *present != context) {
        return fail(ErrorKind::refused,
                    fmt::format("context {0} already refers to release {1} in {2}: choose another "
                                "name, or run `ballast context remove {0}`",
                                context.name, present->release,
                                present->name_space.empty() ? "kubectl's default namespace"
                                                            : present->name_space));
    }
    if (present != contexts.end()) {
        return {};
    }
    contexts.push_back(context);
    return store(std::move(contexts));
}

Result<void> Contexts::remove(const std::string& name) const {
    TRY_VOID(make_folders(data_, 0700));
    TRY(const auto lock, FileLock::wait(data_ / file_name::kIndexLock));
    TRY(auto contexts, list());
    if (std::erase_if(contexts, [&](const Context& context) { return context.name == name; }) ==
        0) {
        return fail(ErrorKind::not_found, "there is no context " + name +
                                              "; run `ballast context list` to see all contexts");
    }
    return store(std::move(contexts));
}

std::vector<std::string> kubectl_exec(const Context& context, PodInput input) {
    auto command = kubectl_for(context, "exec");
    if (input != PodInput::none) {
        command.emplace_back("--stdin");
    }
    if (input == PodInput::terminal) {
        command.emplace_back("--tty");
    }
    command.insert(command.end(), {deployment_of(context), "--container=coordinator", "--"});
    return command;
}

std::vector<std::string> kubectl_port_forward(const Context& context) {
    auto command = kubectl_for(context, "port-forward");
    command.insert(command.end(), {"--address=127.0.0.1", deployment_of(context),
                                   fmt::format(":{}", ports::kCoordinator)});
    return command;
}

std::vector<std::string> kubectl_command(const Context& context, std::span<const std::string> words,
                                         PodInput input) {
    auto command = kubectl_exec(context, input);
    command.emplace_back("ballast");
    std::ranges::move(without_name(words, context.name), std::back_inserter(command));
    return command;
}

}  // namespace ballast::cli
