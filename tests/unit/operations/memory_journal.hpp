// A journal that a test looks into, and that can refuse to write.
#pragma once

#include <atomic>
#include <chrono>
#include <map>
#include <mutex>
#include <thread>

#include "coordinator/operations/journal/operation_journal.hpp"

namespace ballast::coordinator::test {

class MemoryJournal final : public OperationJournal {
  public:
    Result<KeptOperations> load() override {
        KeptOperations kept{.epoch = epoch, .operations = {}};
        for (const auto& [number, operation] : operations) {
            kept.operations.push_back(operation);
        }
        return kept;
    }
    Result<void> save(const Operation& operation) override {
        std::this_thread::sleep_for(takes.load());
        const std::scoped_lock lock(mutex_);
        if (full) {
            return fail(ErrorKind::io, "the disk is full");
        }
        operations[operation.number] = operation;
        return {};
    }
    Result<void> save_epoch(std::uint64_t number) override {
        epoch = number;
        return {};
    }

    // While another thread may write; one that is not there is all empty.
    Operation find(std::uint64_t number) const {
        const std::scoped_lock lock(mutex_);
        const auto found = operations.find(number);
        return found == operations.end() ? Operation{} : found->second;
    }

    std::atomic<std::uint64_t> epoch = 0;
    std::map<std::uint64_t, Operation> operations;
    std::atomic<bool> full = false;
    std::atomic<std::chrono::milliseconds> takes{};

  private:
    mutable std::mutex mutex_;
};

}  // namespace ballast::coordinator::test
