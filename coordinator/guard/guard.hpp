// The only way to get an approval for a change to Kafka.
#pragma once

#include <utility>

#include "coordinator/guard/changes.hpp"

namespace ballast::guard {

template <class Change>
class Approved;

// Errors: as check_consent().
template <class Change>
Result<Approved<Change>> approve(Change change, const Consent& consent) {
    TRY_VOID(check_consent(effects_of(change), consent));
    return Approved<Change>(std::move(change));
}

// It owns the change, so nothing can alter the change after its approval.
template <class Change>
class Approved {
  public:
    const Change& operator*() const { return change_; }
    const Change* operator->() const { return &change_; }

  private:
    explicit Approved(Change change) : change_(std::move(change)) {}
    friend Result<Approved> approve<>(Change change, const Consent& consent);

    Change change_;
};

}  // namespace ballast::guard
