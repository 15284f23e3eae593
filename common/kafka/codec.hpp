// What the codecs of flexible versions share: each message, and each struct in it, ends with tagged
// fields, which Ballast neither writes nor reads. Only for .cpp files of this folder.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

#include "common/kafka/wire.hpp"

namespace ballast::kafka {

// A compact array of structs; `write(element)` writes the fields of one.
void write_structs(Writer& body, const auto& elements, auto write) {
    body.compact_elements(elements, [&](const auto& element) {
        write(element);
        body.no_tags();
    });
}

inline std::string finish_request(Writer& body) {
    body.no_tags();
    return body.take();
}

// For a response that begins with its throttle time, which is skipped.
inline Reader begin_response(std::string_view body) {
    Reader reader(body);
    reader.int32();
    return reader;
}

// A compact array of structs; `read(reader)` reads the fields of one. The smallest struct has
// `min_bytes`, with its tags.
auto read_structs(Reader& reader, std::size_t min_bytes, auto read) {
    return reader.compact_elements(min_bytes, [&](Reader& each) {
        auto element = read(each);
        each.skip_tags();
        return element;
    });
}

// The same where `read()` keeps what it needs itself.
void for_each_struct(Reader& reader, std::size_t min_bytes, auto read) {
    for (auto left = reader.compact_array(min_bytes); left > 0 && !reader.failed(); --left) {
        read();
        reader.skip_tags();
    }
}

// Errors: invalid (code BAD_FRAME).
inline Result<void> finish_response(Reader& reader, std::string_view request) {
    reader.skip_tags();
    return reader.finish(request);
}

template <class T>
Result<T> finish_response(Reader& reader, std::string_view request, T decoded) {
    TRY_VOID(finish_response(reader, request));
    return decoded;
}

// A response that has only its throttle time and an array of structs.
auto decode_structs(std::string_view body, std::string_view request, std::size_t min_bytes,
                    auto read) {
    auto reader = begin_response(body);
    return finish_response(reader, request, read_structs(reader, min_bytes, read));
}

}  // namespace ballast::kafka
