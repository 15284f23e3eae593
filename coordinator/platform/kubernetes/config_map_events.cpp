#include "coordinator/platform/kubernetes/config_map_events.hpp"

#include <json/value.h>

#include <chrono>
#include <ranges>
#include <string_view>
#include <system_error>
#include <vector>

#include "common/base/files.hpp"
#include "common/base/text.hpp"
#include "common/cluster/file_name.hpp"
#include "common/net/blocking.hpp"
#include "common/net/run_here.hpp"

namespace ballast::coordinator {
namespace {

// EventLog uses only the number 1.
constexpr const char* kEventsOfEarlierPods = "events.log.2";

Result<std::string> newest_events(const std::filesystem::path& folder) {
    std::string all;
    for (const auto* const name : {kEventsOfEarlierPods, "events.log.1", file_name::kEvents}) {
        auto text = read_file(folder / name);
        if (text) {
            all += text->substr(0, text->rfind('\n') + 1);
        } else if (text.error().kind != ErrorKind::not_found) {
            return text;
        }
    }
    const auto lines = split(all, '\n');
    std::vector<std::string_view> newest;
    std::size_t bytes = 0;
    for (const auto line : std::views::reverse(lines)) {
        if (line.empty() || line.size() > kMostKeptEventBytes / 8) {
            continue;  // One event must not displace all others.
        }
        bytes += line.size() + 1;
        if (bytes > kMostKeptEventBytes) {
            break;
        }
        newest.push_back(line);
    }
    std::string text;
    for (const auto line : std::views::reverse(newest)) {
        text.append(line).push_back('\n');
    }
    return text;
}

}  // namespace

Result<void> ConfigMapEvents::synchronize() {
    const std::scoped_lock lock(mutex_);
    const auto name = cluster_ + "-events";
    std::error_code error;
    if (!std::filesystem::exists(folder_ / kEventsOfEarlierPods, error)) {
        TRY(const auto stored, run_here(api_.find(kConfigMaps, name)));
        TRY_VOID(make_folders(folder_, kPrivateFolder));
        TRY_VOID(write_file_durably(folder_ / kEventsOfEarlierPods,
                                    stored["data"][file_name::kEvents].asString(), kPrivateFile));
    }
    const auto size = std::filesystem::file_size(folder_ / file_name::kEvents, error);
    if (error || size == stored_size_) {
        return {};
    }
    TRY(const auto text, newest_events(folder_));
    auto object = new_config_map(cluster_, name);
    object["data"][file_name::kEvents] = text;
    auto patched = run_here(api_.patch(kConfigMaps, name, object));
    if (!patched && patched.error().kind != ErrorKind::not_found) {
        return patched;
    }
    if (!patched) {
        TRY_VOID(run_here(api_.ask(
            {.verb = KubernetesVerb::create, .resource = kConfigMaps, .body = std::move(object)})));
    }
    stored_size_ = size;
    return {};
}

boost::asio::awaitable<std::vector<Notice>> ConfigMapEvents::look(boost::asio::thread_pool& disk) {
    if (const auto now = SystemClock().steady(); now >= next_look_) {
        next_look_ = now + std::chrono::seconds{5};
        const auto kept = co_await run_blocking(disk, [this] { return synchronize(); });
        notices_.clear();
        if (!kept && kept.error().kind != ErrorKind::unreachable &&
            kept.error().kind != ErrorKind::timed_out) {
            notices_.push_back({.code = "EVENTS_NOT_KEPT",
                                .message = "the coordinator's events will be lost with its pod: " +
                                           kept.error().message,
                                .next_step = "fix the cause in the message"});
        }
    }
    co_return notices_;
}

}  // namespace ballast::coordinator
