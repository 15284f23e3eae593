// What a client needs to reach a listener, as its own configuration has it. Pure.
#pragma once

#include <json/value.h>

#include <filesystem>
#include <string>
#include <string_view>

#include "common/document/document.hpp"

namespace ballast {

// Files of a user, in a folder of its own.
constexpr const char* kUserCertificate = "client.crt";
constexpr const char* kUserKey = "client.key";
constexpr const char* kUserPair = "client.pem";  // both in one, as Java wants them
constexpr const char* kUserPassword = "password";

struct ClientLogin {
    std::string bootstrap;
    document::Listener listener;
    std::filesystem::path authority;  // the cluster's; empty: the client's default CAs
    std::string user;
    std::filesystem::path folder;  // of the user's files
    std::string password;          // as it shall be shown
    std::string realm = {};        // of Kerberos
    std::string kafka_version = {};
};

// What the user of this format must know beside the settings; usually empty.
std::string client_note(const ClientLogin& login, std::string_view format);

bool is_client_format(std::string_view format);

// `format`: java, librdkafka, kcat or python.
std::string client_config(const ClientLogin& login, std::string_view format);

// The same as "text", and as an object "settings" with the keys that this kind of client uses.
Json::Value client_config_json(const ClientLogin& login, std::string_view format);

}  // namespace ballast
