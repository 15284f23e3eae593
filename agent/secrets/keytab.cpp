#include "agent/secrets/keytab.hpp"

#include <algorithm>
#include <cstdlib>
#include <map>
#include <optional>

#include "common/base/base64.hpp"
#include "common/base/bytes.hpp"
#include "common/base/text.hpp"

namespace ballast::agent {
namespace {

constexpr std::string_view kBegin = "\x05\x02";
constexpr std::size_t kMostEntries = 1000;

// Numbers are big-endian. After one that is not there all are 0.
class Reader {
  public:
    explicit Reader(std::string_view bytes) : left_(bytes) {}

    std::uint32_t number(std::size_t size) {
        return static_cast<std::uint32_t>(from_big_endian(take(size)));
    }
    std::string_view take(std::size_t size) {
        is_whole_ = is_whole_ && size <= left_.size();
        const auto taken = is_whole_ ? left_.substr(0, size) : std::string_view();
        left_.remove_prefix(taken.size());
        return taken;
    }
    std::string_view text() { return take(number(2)); }
    std::size_t left() const { return left_.size(); }
    bool is_whole() const { return is_whole_; }

  private:
    std::string_view left_;
    bool is_whole_ = true;
};

std::optional<KeytabEntry> parse_record(std::string_view record) {
    Reader read(record);
    const auto parts = read.number(2);
    const std::string realm(read.text());
    std::vector<std::string> names;
    for (std::uint32_t i = 0; i < parts && read.is_whole(); ++i) {
        names.emplace_back(read.text());
    }
    read.take(8);  // type of the name, and when the key was made
    KeytabEntry entry{.principal = join(names, "/") + "@" + realm,
                      .version = read.number(1),
                      .type = static_cast<std::uint16_t>(read.number(2)),
                      .record = std::string(record)};
    read.text();  // the key
    if (!read.is_whole()) {
        return std::nullopt;
    }
    if (read.left() >= 4) {
        const auto wide = read.number(4);
        entry.version = wide != 0 ? wide : entry.version;
    }
    return entry;
}

void append(std::string& out, const std::string& record) {
    for (const unsigned shift : {24U, 16U, 8U, 0U}) {
        out += static_cast<char>((record.size() >> shift) & 0xFFU);
    }
    out += record;
}

}  // namespace

Result<std::vector<KeytabEntry>> parse_keytab(std::string_view file) {
    const auto decoded = file.starts_with(kBegin) ? std::nullopt : from_base64(trim(file));
    const std::string_view bytes = decoded ? *decoded : file;
    if (!bytes.starts_with(kBegin)) {
        return fail(ErrorKind::invalid, "is not a keytab");
    }
    std::vector<KeytabEntry> entries;
    Reader read(bytes.substr(kBegin.size()));
    while (read.left() >= 4) {
        const auto size = static_cast<std::int32_t>(read.number(4));
        if (size == 0) {
            break;
        }
        // Below 0: a hole, where an entry was.
        const auto record = read.take(static_cast<std::size_t>(std::abs(std::int64_t{size})));
        auto entry = size > 0 ? parse_record(record) : std::nullopt;
        if (!read.is_whole() || (size > 0 && !entry) || entries.size() == kMostEntries) {
            return fail(ErrorKind::invalid, "is damaged or truncated");
        }
        if (entry) {
            entries.push_back(*std::move(entry));
        }
    }
    return entries;
}

std::string merge_keytabs(const std::vector<KeytabEntry>& newer,
                          const std::vector<KeytabEntry>& older) {
    std::string out(kBegin);
    for (const auto& entry : newer) {
        append(out, entry.record);
    }
    // Versions may be skipped, so the previous one is the highest below the newest.
    std::map<std::string, std::uint32_t> newest;
    for (const auto& entry : newer) {
        newest[entry.principal] = std::max(newest[entry.principal], entry.version);
    }
    std::map<std::string, std::uint32_t> previous;
    for (const auto& entry : older) {
        if (entry.version < newest[entry.principal]) {
            previous[entry.principal] = std::max(previous[entry.principal], entry.version);
        }
    }
    for (const auto& entry : older) {
        const auto kept = previous.find(entry.principal);
        if (kept != previous.end() && kept->second == entry.version &&
            !std::ranges::count(newer, entry.record, &KeytabEntry::record)) {
            append(out, entry.record);
        }
    }
    return out;
}

}  // namespace ballast::agent
