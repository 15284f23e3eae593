#include "coordinator/upkeep/leak_keeper.hpp"

#include <utility>

#include "common/document/security_review.hpp"
#include "common/net/blocking.hpp"
#include "common/net/pause.hpp"

namespace ballast::coordinator {

boost::asio::awaitable<void> keep_leak_findings(UpkeepParts parts) {
    for (;;) {
        const auto present = co_await run_blocking(
            parts.disk, [&place = parts.platform] { return place.document(); });
        if (present) {
            std::vector<Notice> notices;
            for (const auto& leak : document::find_leaks(*present)) {
                notices.push_back({.code = std::string(leak.code),
                                   .message = leak.message,
                                   .next_step = leak.hint});
            }
            parts.set_notices(std::move(notices));
        }
        co_await async_pause(std::chrono::seconds{10});
    }
}

}  // namespace ballast::coordinator
