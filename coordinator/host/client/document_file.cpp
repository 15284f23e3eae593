#include "coordinator/host/client/document_file.hpp"

#include <unistd.h>

#include <array>
#include <cerrno>

#include "common/base/files.hpp"
#include "common/yaml/yaml.hpp"
#include "coordinator/state/cluster_folder.hpp"
#include "coordinator/state/cluster_index.hpp"

namespace ballast {
namespace {

constexpr std::size_t kMost = std::size_t{16} << 20U;

Result<std::string> read_standard_input() {
    std::string text;
    std::array<char, 65'536> chunk{};
    for (;;) {
        const auto got = ::read(STDIN_FILENO, chunk.data(), chunk.size());
        if (got == 0) {
            return text;
        }
        if (got < 0 && errno != EINTR) {
            return std::unexpected(system_error("cannot read standard input", errno));
        }
        if (got > 0) {
            text.append(chunk.data(), static_cast<std::size_t>(got));
        }
        if (text.size() > kMost) {
            return fail(ErrorKind::io, "standard input is larger than 16 MiB");
        }
    }
}

}  // namespace

Result<std::string> read_input(const std::filesystem::path& file) {
    return file == "-" ? read_standard_input() : read_file(file, kMost);
}

std::string shown_name(const std::filesystem::path& file) {
    return file == "-" ? "standard input" : file.string();
}

std::string cluster_named_in(const std::string& text) {
    const auto root = yaml::parse(text);
    const auto* name = root ? root->find("name") : nullptr;
    return name == nullptr ? "" : name->text;
}

Result<DocumentFile> open_document(const std::filesystem::path& file) {
    TRY(auto text, read_input(file));
    DocumentFile out{.path = shown_name(file), .text = std::move(text), .cluster = {}};
    if (!yaml::parse(out.text)) {
        TRY_VOID(read_document(out, nullptr));
    }
    out.cluster = cluster_named_in(out.text);
    return out;
}

Result<document::Reading> read_document(const DocumentFile& file,
                                        const document::Document* accepted,
                                        std::string_view new_version, document::Reach reach) {
    auto reading =
        document::read(file.text, file.path, accepted, /*may_add_pools=*/false, new_version, reach);
    if (!reading) {
        return fail(ErrorKind::invalid, document::to_lines(reading.error()), kInvalidDocument);
    }
    if (file.cluster.empty()) {
        reading->document.name.clear();
    }
    return *std::move(reading);
}

std::optional<document::Document> accepted_document(const std::string& cluster) {
    const auto folder = find_cluster(cluster, {});
    auto document = folder ? read_cluster_document(*folder) : std::unexpected(folder.error());
    return document ? std::optional(*std::move(document)) : std::nullopt;
}

}  // namespace ballast
