#include "agent/node/accepted_document.hpp"

#include <fcntl.h>
#include <sys/file.h>
#include <unistd.h>

#include <cerrno>

#include "agent/node/log_dir_record.hpp"
#include "agent/node/next_document.hpp"

namespace ballast::agent {

// ballast-init holds this lock for its whole life.
bool is_running(const NodeFolder& folders) {
    const int fd = ::open(folders.init_lock().c_str(), O_RDONLY | O_CLOEXEC);
    if (fd < 0) {
        return errno != ENOENT;  // nobody knows: as if it lived
    }
    const bool held = ::flock(fd, LOCK_SH | LOCK_NB) != 0;
    ::close(fd);
    return held;
}

Result<document::Document> read_document(const std::filesystem::path& file) {
    TRY(const auto text, read_file(file));
    auto document = document::read_accepted(text, file.string());
    if (document) {
        return *std::move(document);
    }
    return fail(ErrorKind::invalid, document::to_lines(document.error()), "BAD_DOCUMENT");
}

Result<document::Document> load_accepted(const NodeFolder& folders) {
    auto document = read_document(folders.accepted());
    if (!document && document.error().kind == ErrorKind::not_found) {
        return fail(ErrorKind::refused,
                    "this node has no cluster configuration yet; restart its unit or pod, or for a "
                    "local cluster run `ballast up`",
                    "NO_DOCUMENT");
    }
    return document;
}

Result<document::Document> accept_document(const NodeFolder& folders,
                                           const std::filesystem::path& file, FileCalls& calls) {
    if (is_running(folders)) {
        return fail(ErrorKind::refused,
                    "the node is running, and a running node accepts a new cluster configuration "
                    "only through an operation",
                    "NODE_RUNNING");
    }
    TRY(auto document, read_document(file));
    TRY_VOID(make_folders(folders.state(), 0700));
    TRY_VOID(prepare_log_dir_change(folders, document));
    forget_new_documents(folders);
    TRY_VOID(write_file_durably(folders.accepted(), document::to_yaml(document), 0600, calls));
    return document;
}

}  // namespace ballast::agent
