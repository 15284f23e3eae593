#include "coordinator/web/assets.hpp"

#include <array>

namespace ballast::coordinator {

// Made out of the files by Embed.cmake.
namespace embedded {
extern const std::string_view kIndexHtml;
extern const std::string_view kPageCss;
extern const std::string_view kPageJs;
extern const std::string_view kConsoleJs;
extern const std::string_view kConsoleCss;
extern const std::string_view kLiveJs;
extern const std::string_view kIconSvg;
extern const std::string_view kPreactLicense;
extern const std::string_view kUplotLicense;
}  // namespace embedded

namespace web {

std::span<const Asset> assets() {
    static const std::array kAssets{
        Asset{"/", "text/html; charset=utf-8", embedded::kIndexHtml},
        Asset{"/page.css", "text/css; charset=utf-8", embedded::kPageCss},
        Asset{"/page.js", "text/javascript; charset=utf-8", embedded::kPageJs},
        Asset{"/console.js", "text/javascript; charset=utf-8", embedded::kConsoleJs},
        Asset{"/console.css", "text/css; charset=utf-8", embedded::kConsoleCss},
        Asset{"/live.js", "text/javascript; charset=utf-8", embedded::kLiveJs},
        Asset{"/icon.svg", "image/svg+xml", embedded::kIconSvg},
        Asset{"/licenses/preact", "text/plain; charset=utf-8", embedded::kPreactLicense},
        Asset{"/licenses/uplot", "text/plain; charset=utf-8", embedded::kUplotLicense},
    };
    return kAssets;
}

}  // namespace web
}  // namespace ballast::coordinator
