// Clusters in Kubernetes that this user has named, and how a command reaches one: by `kubectl exec`
// in its coordinator's pod, where all commands are. So rights are those of Kubernetes.
#pragma once

#include <cstdint>
#include <filesystem>
#include <span>
#include <string>
#include <vector>

#include "common/base/result.hpp"

namespace ballast::cli {

struct Context {
    std::string name;        // as --name has it
    std::string release;     // of helm
    std::string name_space;  // empty: kubectl's own
    std::string kubectl;     // the context in kubectl's configuration; empty: its current one

    bool operator==(const Context&) const = default;
};

// DATA/contexts.json, durable after each change.
class Contexts {
  public:
    // `data`: as UserFolders::data.
    explicit Contexts(std::filesystem::path data) : data_(std::move(data)) {}

    // By name. Errors: invalid (the file is damaged), io.
    Result<std::vector<Context>> list() const;
    // Errors: also refused, where a cluster of this machine or another context has the name.
    Result<void> add(const Context& context) const;
    // Errors: also not_found.
    Result<void> remove(const std::string& name) const;

  private:
    std::filesystem::path data_;

    std::filesystem::path file() const { return data_ / "contexts.json"; }
    Result<void> store(std::vector<Context> contexts) const;
};

// What the command in the pod gets of standard input.
enum class PodInput : std::uint8_t { none, piped, terminal };

// Starts a kubectl command for this context and its namespace.
std::vector<std::string> kubectl_for(const Context& context, const char* verb);
// What kubectl is started with, up to the program that it runs in the coordinator's pod.
std::vector<std::string> kubectl_exec(const Context& context, PodInput input);
// The same with `ballast` and `words`, which name the context by --name.
std::vector<std::string> kubectl_command(const Context& context, std::span<const std::string> words,
                                         PodInput input);
// Forwards a free local port to the dashboard.
std::vector<std::string> kubectl_port_forward(const Context& context);

// Without the option that names it: the pod knows its cluster by its own name.
std::vector<std::string> without_name(std::span<const std::string> words, const std::string& name);

}  // namespace ballast::cli
