#include "agent/node/chosen_java.hpp"

#include "agent/node/accepted_document.hpp"
#include "common/base/files.hpp"
#include "common/document/role_settings.hpp"

namespace ballast::agent {
namespace {

// It exists once jvm.home has changed, and has the installed Java and the jvm.home of that time.
// Like node.json, it outlives the volume.
std::filesystem::path installed_java_file(const NodeFolder& folders) {
    return folders.root / "installed-java";
}

std::string java_choice(const NodeIdentity& identity, const document::Document& document) {
    return identity.java_home.string() + "\n" + settings_of(document, identity.role).jvm.home +
           "\n";
}

Result<std::string> installed_java_choice(const NodeFolder& folders, const NodeIdentity& identity) {
    if (auto stored = read_file(installed_java_file(folders));
        stored || stored.error().kind != ErrorKind::not_found) {
        return stored;
    }
    TRY(const auto accepted, load_accepted(folders));
    return java_choice(identity, accepted);
}

}  // namespace

NodeIdentity with_java(const NodeFolder& folders, NodeIdentity identity,
                       const document::Document& document) {
    const auto home = settings_of(document, identity.role).jvm.home;
    if (!home.empty() &&
        installed_java_choice(folders, identity) != java_choice(identity, document)) {
        identity.java_home = home;
    }
    return identity;
}

Result<void> prepare_java_change(const NodeFolder& folders, const NodeIdentity& identity,
                                 const document::Document& next) {
    const auto installed = installed_java_choice(folders, identity).value_or("");
    if (installed != java_choice(identity, next)) {
        TRY_VOID(update_file_durably(installed_java_file(folders), installed, kPrivateFile));
    }
    return {};
}

void forget_java_change(const NodeFolder& folders) {
    std::error_code absent;
    std::filesystem::remove(installed_java_file(folders), absent);
}

}  // namespace ballast::agent
