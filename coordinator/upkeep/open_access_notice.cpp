#include "coordinator/upkeep/open_access_notice.hpp"

#include <chrono>
#include <utility>
#include <vector>

#include "common/base/text.hpp"
#include "common/document/security_mode.hpp"
#include "common/net/blocking.hpp"
#include "common/net/pause.hpp"

namespace ballast::coordinator {

boost::asio::awaitable<void> keep_open_access_notice(UpkeepParts parts) {
    constexpr std::chrono::seconds kOpenAccessPeriod{10};
    const auto reach = parts.views.own().deployment == Deployment::local ? document::Reach::loopback
                                                                         : document::Reach::network;
    for (;;) {
        const auto present =
            co_await run_blocking(parts.disk, [&] { return parts.platform.document(); });
        if (present) {
            std::vector<Notice> notices;
            if (const auto open = unintended_openings(*present, reach); !open.empty()) {
                Notice notice;
                notice.code = "OPEN_TO_NETWORK";
                notice.message =
                    "anyone on the network can use " + join(open, " and ") + " without a login";
                notice.next_step =
                    "move the clients to a listener with a login, give them ACLs, and then set "
                    "`security: strict` "
                    "(see docs/security.md); if this is intended, set `security: open`";
                notices.push_back(std::move(notice));
            }
            parts.set_notices(std::move(notices));
        }
        co_await async_pause(kOpenAccessPeriod);
    }
}

}  // namespace ballast::coordinator
