#include "coordinator/state/foreign_directory.hpp"

#include <future>
#include <map>
#include <mutex>
#include <thread>

namespace ballast {

Result<void> run_in_directory(const std::filesystem::path& directory,
                              std::chrono::milliseconds limit, std::function<void()> work) {
    constexpr std::size_t kMostAbandoned = 64;
    static std::mutex mutex;
    static std::multimap<std::filesystem::path, std::future<void>> abandoned;
    const auto hangs = [&] {
        return fail(ErrorKind::timed_out, directory.string() + " does not respond");
    };
    {
        const std::scoped_lock lock(mutex);
        std::erase_if(abandoned, [](const auto& entry) {
            return entry.second.wait_for(std::chrono::seconds{0}) == std::future_status::ready;
        });
        if (abandoned.contains(directory)) {
            return hangs();
        }
        if (abandoned.size() >= kMostAbandoned) {
            return fail(ErrorKind::io,
                        "too many directories do not respond; restart the coordinator");
        }
    }
    std::packaged_task<void()> task(std::move(work));
    auto done = task.get_future();
    try {
        std::thread thread(std::move(task));
        if (done.wait_for(limit) == std::future_status::ready) {
            thread.join();
            done.get();
            return {};
        }
        thread.detach();
    } catch (const std::exception& error) {
        return fail(ErrorKind::io, "cannot access " + directory.string() + ": " + error.what());
    }
    const std::scoped_lock lock(mutex);
    abandoned.emplace(directory, std::move(done));
    return hangs();
}

}  // namespace ballast
