#include "common/base/files.hpp"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <cstdio>
#include <cstring>
#include <system_error>

#include "common/base/descriptor.hpp"

namespace ballast {
namespace {

Result<void> write_and_sync(FileCalls& calls, const std::filesystem::path& file,
                            std::string_view content, mode_t mode) {
    constexpr int kFlags = O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC | O_NOFOLLOW;
    int fd = calls.open(file, kFlags, mode);
    if (fd < 0 && errno == EEXIST) {
        // What a crash left has its own mode, perhaps wider than this one.
        calls.unlink(file);
        fd = calls.open(file, kFlags, mode);
    }
    Descriptor out(fd, calls);
    if (!out.is_open()) {
        return std::unexpected(system_error("cannot create " + file.string(), errno));
    }
    if (!out.write_all(content)) {
        return std::unexpected(system_error("cannot write " + file.string(), errno));
    }
    if (calls.fsync(out.get()) != 0 || out.close() != 0) {
        return std::unexpected(system_error("cannot sync " + file.string(), errno));
    }
    return {};
}

std::filesystem::path folder_of(const std::filesystem::path& file) {
    return file.has_parent_path() ? file.parent_path() : std::filesystem::path(".");
}

// The name, and the folder that has it.
Result<void> put_in_place(FileCalls& calls, const std::filesystem::path& temporary,
                          const std::filesystem::path& file) {
    if (calls.rename(temporary, file) != 0) {
        const int error = errno;
        calls.unlink(temporary);
        return std::unexpected(system_error("cannot rename to " + file.string(), error));
    }
    const auto folder = folder_of(file);
    const Descriptor directory(calls.open(folder, O_RDONLY | O_DIRECTORY | O_CLOEXEC, 0), calls);
    if (!directory.is_open() || calls.fsync(directory.get()) != 0) {
        return std::unexpected(system_error("cannot sync " + folder.string(), errno));
    }
    return {};
}

}  // namespace

int FileCalls::open(const std::filesystem::path& file, int flags, mode_t mode) {
    return ::open(file.c_str(), flags, mode);
}
ssize_t FileCalls::write(int fd, const void* data, std::size_t size) {
    return ::write(fd, data, size);
}
int FileCalls::fsync(int fd) {
    return ::fsync(fd);
}
int FileCalls::close(int fd) {
    return ::close(fd);
}
int FileCalls::rename(const std::filesystem::path& from, const std::filesystem::path& to) {
    return ::rename(from.c_str(), to.c_str());
}
int FileCalls::unlink(const std::filesystem::path& file) {
    return ::unlink(file.c_str());
}

FileCalls& system_files() {
    static FileCalls calls;
    return calls;
}

Error system_error(const std::string& what, int error_number) {
    return {ErrorKind::io, what + ": " + std::generic_category().message(error_number), {}};
}

bool Descriptor::write_all(std::string_view bytes) const {
    while (!bytes.empty()) {
        const ssize_t written = TEMP_FAILURE_RETRY(calls_->write(fd_, bytes.data(), bytes.size()));
        if (written < 0) {
            return false;
        }
        bytes.remove_prefix(static_cast<std::size_t>(written));
    }
    return true;
}

Result<void> Descriptor::read_all(const std::filesystem::path& name,
                                  const std::function<Result<void>(std::string_view)>& take) const {
    std::string chunk(64U << 10U, '\0');
    while (const ssize_t got = TEMP_FAILURE_RETRY(::read(fd_, chunk.data(), chunk.size()))) {
        if (got < 0) {
            return std::unexpected(system_error("cannot read " + name.string(), errno));
        }
        TRY_VOID(take({chunk.data(), static_cast<std::size_t>(got)}));
    }
    return {};
}

bool is_present(const std::filesystem::path& path) {
    std::error_code error;
    return std::filesystem::exists(path, error);
}

Result<std::string> read_file(const std::filesystem::path& file, std::size_t limit) {
    const Descriptor in(::open(file.c_str(), O_RDONLY | O_CLOEXEC));
    if (!in.is_open()) {
        auto error = system_error("cannot read " + file.string(), errno);
        error.kind = errno == ENOENT ? ErrorKind::not_found : ErrorKind::io;
        return std::unexpected(std::move(error));
    }
    std::string content;
    TRY_VOID(in.read_all(file, [&](std::string_view piece) -> Result<void> {
        content += piece;
        if (content.size() > limit) {
            return fail(ErrorKind::io, "cannot read " + file.string() + ": larger than " +
                                           std::to_string(limit) + " bytes");
        }
        return {};
    }));
    return content;
}

Result<void> write_file_durably(const std::filesystem::path& file, std::string_view content,
                                mode_t mode, FileCalls& calls) {
    const auto temporary = folder_of(file) / ("." + file.filename().string() + ".tmp");
    if (auto written = write_and_sync(calls, temporary, content, mode); !written) {
        calls.unlink(temporary);
        return written;
    }
    return put_in_place(calls, temporary, file);
}

Result<void> rename_durably(const std::filesystem::path& finished,
                            const std::filesystem::path& file, FileCalls& calls) {
    const Descriptor content(calls.open(finished, O_RDONLY | O_CLOEXEC, 0), calls);
    if (!content.is_open() || calls.fsync(content.get()) != 0) {
        return std::unexpected(system_error("cannot sync " + finished.string(), errno));
    }
    return put_in_place(calls, finished, file);
}

Result<bool> update_file_durably(const std::filesystem::path& file, std::string_view content,
                                 mode_t mode, FileCalls& calls) {
    if (const auto present = read_file(file); present && *present == content) {
        return false;
    }
    TRY_VOID(write_file_durably(file, content, mode, calls));
    return true;
}

Result<void> make_folders(const std::filesystem::path& folder, mode_t mode) {
    std::filesystem::path path;
    for (const auto& part : folder) {
        path /= part;
        if (path.empty() || path == "/") {
            continue;
        }
        if (::mkdir(path.c_str(), mode) != 0 && errno != EEXIST) {
            return std::unexpected(
                system_error("cannot create the directory " + path.string(), errno));
        }
    }
    std::error_code ignored;
    if (!std::filesystem::is_directory(folder, ignored)) {
        return fail(ErrorKind::io, folder.string() + " is not a directory");
    }
    return {};
}

}  // namespace ballast
