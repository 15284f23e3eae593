#include "agent/logs/log_reader.hpp"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <chrono>
#include <deque>

#include "agent/logs/file_scanner.hpp"
#include "common/base/descriptor.hpp"

namespace ballast::agent {

namespace {

// A file whose last write is older than this before `since` is not read at all.
constexpr auto kWriteSlack = std::chrono::minutes(1);
constexpr std::uint64_t kFirstWindow = std::uint64_t{16} << 10U;

struct OpenFile {
    Descriptor fd;
    std::uint64_t size = 0;
    WallTime written;
};

std::unique_ptr<OpenFile> open_log(const std::filesystem::path& path) {
    auto file = std::make_unique<OpenFile>();
    file->fd = Descriptor(::open(path.c_str(), O_RDONLY | O_CLOEXEC | O_NONBLOCK));
    struct stat info = {};
    if (!file->fd.is_open() || ::fstat(file->fd.get(), &info) != 0 || !S_ISREG(info.st_mode)) {
        return nullptr;
    }
    file->size = static_cast<std::uint64_t>(info.st_size);
    file->written = WallTime(std::chrono::duration_cast<WallTime::duration>(
        std::chrono::seconds(info.st_mtim.tv_sec) +
        std::chrono::nanoseconds(info.st_mtim.tv_nsec)));
    return file;
}

}  // namespace

class LogReader::Impl {
  public:
    Impl(const std::vector<std::filesystem::path>& paths, LogMatcher matcher)
        : matcher_(std::move(matcher)) {
        const auto& since = matcher_.filter().since;
        for (const auto& path : paths) {
            auto file = open_log(path);
            if (file && !(since && file->written < *since - kWriteSlack)) {
                files_.push_back(std::move(file));
            }
        }
    }

    void give_up_at(SteadyTime time, std::stop_token unwanted) {
        until_ = time;
        unwanted_ = std::move(unwanted);
    }

    Result<std::optional<LogEntry>> next() {
        if (!started_) {
            started_ = true;
            TRY_VOID(seek());
        }
        while (scanner_) {
            TRY_VOID(check_time());
            TRY(auto found, scanner_->next());
            if (!found) {
                ++current_;
                scan_from(0);
            } else if (matcher_.matches(found->entry)) {
                return std::move(found->entry);
            }
        }
        return std::nullopt;
    }

  private:
    LogMatcher matcher_;
    std::vector<std::unique_ptr<OpenFile>> files_;  // oldest first
    std::size_t current_ = 0;
    std::optional<FileScanner> scanner_;
    bool started_ = false;
    SteadyTime until_ = SteadyTime::max();
    std::stop_token unwanted_;

    Result<void> check_time() const {
        if (unwanted_.stop_requested()) {
            return fail(ErrorKind::unreachable, "the client disconnected");
        }
        return SystemClock().steady() < until_
                   ? Result<void>{}
                   : fail(ErrorKind::timed_out,
                          "the search timed out; use a shorter time range (since) or a simpler "
                          "expression (grep)");
    }

    void scan_from(std::uint64_t offset) {
        scanner_.reset();
        if (current_ < files_.size()) {
            const OpenFile& file = *files_[current_];
            scanner_.emplace(file.fd.get(), offset, file.size, file.written);
        }
    }

    // Goes to the first entry of the answer. With a tail it looks for it from the newest file
    // backwards and keeps positions, not entries.
    Result<void> seek() {
        const auto tail = matcher_.filter().tail;
        if (!tail) {
            scan_from(0);
            return {};
        }
        std::size_t wanted = *tail;
        std::uint64_t first = 0;
        std::size_t first_file = files_.size();
        for (std::size_t i = files_.size(); i-- > 0 && wanted > 0;) {
            TRY(const auto places, last_matches(*files_[i], wanted));
            if (!places.empty()) {
                first_file = i;
                first = places.front();
            }
            wanted -= places.size();
        }
        current_ = first_file;
        scan_from(first);
        return {};
    }

    // Reads backwards in growing windows. The first entry of a window may have begun before it, so
    // it is left to the next one.
    Result<std::deque<std::uint64_t>> last_matches(const OpenFile& file, std::size_t count) const {
        std::deque<std::uint64_t> places;
        auto end = file.size;
        for (std::uint64_t window = kFirstWindow; end > 0 && places.size() < count; window *= 2) {
            const auto from = end - std::min(end, window);
            TRY(const auto earlier, scan_window(file, from, end, count - places.size()));
            places.insert(places.begin(), earlier.matches.begin(), earlier.matches.end());
            end = earlier.first_entry;
        }
        return places;
    }

    struct Window {
        std::uint64_t first_entry = 0;
        std::deque<std::uint64_t> matches = {};
    };

    Result<Window> scan_window(const OpenFile& file, std::uint64_t from, std::uint64_t end,
                               std::size_t count) const {
        Window window{.first_entry = from == 0 ? 0 : end};
        FileScanner scanner(file.fd.get(), from, end, file.written);
        while (true) {
            TRY_VOID(check_time());
            TRY(const auto found, scanner.next());
            if (!found) {
                return window;
            }
            if (from > 0 && found->offset == from) {
                continue;
            }
            window.first_entry = std::min(window.first_entry, found->offset);
            if (matcher_.matches(found->entry)) {
                window.matches.push_back(found->offset);
                if (window.matches.size() > count) {
                    window.matches.pop_front();
                }
            }
        }
    }
};

LogReader::LogReader(const std::vector<std::filesystem::path>& files, LogMatcher matcher)
    : impl_(std::make_unique<Impl>(files, std::move(matcher))) {}
LogReader::~LogReader() = default;
LogReader::LogReader(LogReader&&) noexcept = default;
LogReader& LogReader::operator=(LogReader&&) noexcept = default;

void LogReader::give_up_at(SteadyTime time, std::stop_token unwanted) {
    impl_->give_up_at(time, std::move(unwanted));
}

Result<std::optional<LogEntry>> LogReader::next() {
    return impl_->next();
}

}  // namespace ballast::agent
