#include "common/cluster/replication_password.hpp"

#include <fmt/format.h>
#include "common/base/files.hpp"
#include "common/base/text.hpp"

namespace ballast {

ReplicationPasswords parse_replication_passwords(std::string_view text) {
    const auto lines = split(trim(text), '\n');
    const auto value_of = [&](std::string_view key) {
        for (const auto line : lines) {
            if (line.starts_with(key)) {
                return std::string(trim(line.substr(key.size())));
            }
        }
        return std::string();
    };
    const auto serial = parse_integer(value_of("serial ")).value_or(0);
    if (serial < 1) {
        return {.current = std::string(trim(text)), .first = std::string(trim(text))};
    }
    return {.current = std::string(trim(lines.front())),
            .next = value_of("next "),
            .previous = value_of("previous "),
            .first = value_of("first "),
            .serial = serial};
}

std::string to_text(const ReplicationPasswords& passwords) {
    return fmt::format("{}\nnext {}\nprevious {}\nfirst {}\nserial {}\n", passwords.current,
                       passwords.next, passwords.previous, passwords.first, passwords.serial);
}

std::string first_password_file(const std::string& text) {
    const auto passwords = parse_replication_passwords(text);
    return passwords.serial == 0 ? text : passwords.first + "\n";
}

std::int64_t password_serial(const std::filesystem::path& file) {
    return parse_replication_passwords(read_file(file).value_or("")).serial;
}

}  // namespace ballast
