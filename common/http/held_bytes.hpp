// A connection's share of the memory that a server allows for large requests and responses.
#pragma once

#include <cstddef>
#include <utility>

namespace ballast::http {

class HeldBytes {
  public:
    // `total` outlives it.
    HeldBytes(std::size_t& total, std::size_t most) : total_(total), most_(most) {}
    ~HeldBytes() { release(); }
    HeldBytes(const HeldBytes&) = delete;
    HeldBytes& operator=(const HeldBytes&) = delete;

    // Replaces the share, and returns whether it fits. Small ones always do, and so does the only
    // one.
    bool hold(std::size_t bytes) {
        constexpr std::size_t kSmall = std::size_t{64} << 10U;
        release();
        own_ = bytes > kSmall ? bytes : 0;
        total_ += own_;
        return own_ == 0 || total_ == own_ || total_ <= most_;
    }

    void release() { total_ -= std::exchange(own_, 0); }

  private:
    std::size_t& total_;
    std::size_t most_;
    std::size_t own_ = 0;
};

}  // namespace ballast::http
