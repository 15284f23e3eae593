// Clusters in Kubernetes that this user has named, and how a command reaches one: by `kubectl exec`
// in its coordinator's pod, where all commands are. So rights are those of Kubernetes.
#pragma once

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

// What kubectl is started with for `words`, which name the context by --name. `terminal`: a person
// sits there, and may be asked.
std::vector<std::string> kubectl_command(const Context& context, std::span<const std::string> words,
                                         bool terminal);

}  // namespace ballast::cli
