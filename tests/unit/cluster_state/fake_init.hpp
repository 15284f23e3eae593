// A ballast-init that ends some looks after it was told to.
#pragma once

#include <string>
#include <vector>

#include "coordinator/platform/local/processes.hpp"

namespace ballast::test {

class FakeInit final : public Processes {
  public:
    InitFact fact;
    int looks = 2;
    int terminated = 0;
    std::vector<std::string> started;

    InitFact find_init(const NodeFolder&) override {
        if (terminated > 0 && looks-- == 0) {
            fact = {};
        }
        return fact;
    }
    Result<void> terminate(const ProcessIdentity&) override {
        ++terminated;
        return {};
    }
    Result<ProcessIdentity> start_detached(const std::vector<std::string>& argv,
                                           const std::filesystem::path&) override {
        started = argv;
        return ProcessIdentity{};
    }
    std::optional<Orphan> find_jvm(const NodeFolder&) override { return std::nullopt; }
    std::vector<Result<ToolOutcome>> run(const std::vector<ToolCommand>&,
                                         const std::function<bool()>&) override {
        return {};
    }
    std::optional<int> ended(const ProcessIdentity&) override { return std::nullopt; }
};

}  // namespace ballast::test
