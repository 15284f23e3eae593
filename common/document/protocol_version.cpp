#include "common/document/protocol_version.hpp"

#include "common/base/text.hpp"
#include "common/base/version.hpp"

namespace ballast::document {

std::string minor_version(std::string_view version) {
    const auto parts = split(version.substr(0, version.find('-')), '.');
    return parts.size() < 2 ? std::string(version)
                            : std::string(parts[0]) + "." + std::string(parts[1]);
}

bool is_older_minor(std::string_view version, std::string_view than) {
    return is_newer_version(minor_version(than), minor_version(version));
}

std::string protocol_version(const Document& document) {
    const auto named = document.kafka.config.find(kProtocolKey);
    return minor_version(named == document.kafka.config.end() || !has_zookeeper(document)
                             ? document.kafka.version
                             : named->second);
}

Document with_protocol_kept(const Document& present, Document wanted) {
    if (!has_zookeeper(wanted)) {
        return wanted;  // feature levels count there, which no start changes
    }
    const bool is_written = present.kafka.config.contains(kProtocolKey);
    const bool is_new = minor_version(present.kafka.version) != minor_version(wanted.kafka.version);
    if ((is_written || is_new) && !wanted.kafka.config.contains(kProtocolKey)) {
        wanted.kafka.config[kProtocolKey] =
            is_written ? present.kafka.config.at(kProtocolKey) : protocol_version(present);
    }
    return wanted;
}

}  // namespace ballast::document
