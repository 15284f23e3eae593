// Every node stores a record of the open drains and of the last ones that ended. The coordinator
// merges each record that it has not seen into its book, and then replaces it. So neither an old
// backup nor a node that was away can lose a drain or bring one back. Pure.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>
#include "coordinator/operations/drains/drain_record.hpp"
#include "coordinator/operations/journal/operation_book.hpp"

namespace ballast::coordinator {

class DrainCopies {
  public:
    // Brings the own record up to date.
    void refresh(const OperationBook& book);
    const std::string& record() const { return record_; }

    struct Transfer {
        std::string node;
        std::string digest;  // of the record that is read or written
        bool reads = false;
    };
    // Reads come before all writes.
    std::optional<Transfer> next(const ClusterView& view) const;
    // Call it when a transfer has ended. One that failed is repeated later, and holds nothing up.
    void note(const Transfer& transfer, bool succeeded, const ClusterView& view);
    // Returns the IDs of the operations that have changed. Errors: invalid.
    Result<std::vector<std::string>> merge(std::string_view record, OperationBook& book,
                                           WallTime now);
    // Whether all nodes were asked, one of their records could be read, and no transfer is due.
    bool is_settled(const ClusterView& view) const;

  private:
    struct Tried {
        std::string digest;
        SteadyTime again{};
        bool succeeded = false;
    };
    struct Basis {
        std::vector<DrainState> open;
        std::size_t ended = 0;
        std::string oldest_ended;

        bool operator==(const Basis&) const = default;
    };
    std::set<std::string> ended_;
    Basis basis_;         // of the record
    std::string record_;  // empty if there has never been a drain
    std::string digest_;
    std::set<std::string> merged_;        // the digests of records that have nothing new
    std::map<std::string, Tried> tried_;  // by node
};

}  // namespace ballast::coordinator
