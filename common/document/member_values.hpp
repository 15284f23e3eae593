// Makes the KeyValue of a row from a reader of value_readers.hpp and a function that returns the
// key's member of a document. The member's type decides how it is written and shown.
#pragma once

#include <string>

#include "common/document/schema.hpp"
#include "common/document/value_writers.hpp"

namespace ballast::document {

template <auto Read, auto Member>
void into(Document& document, const std::string& path, const yaml::Node& node, Reporter& out) {
    Read(Member(document), path, node, out);
}

template <auto Member>
std::string written(const Document& document) {
    return yaml_text(Member(document));
}

template <auto Member>
std::string written_if_set(const Document& document) {
    return Member(document) == Member(unset_document()) ? "" : yaml_text(Member(document));
}

template <auto Member>
std::string shown(const Document& document) {
    return shown_text(Member(document));
}

template <auto Member>
std::string shown_if_set(const Document& document) {
    return Member(document) == Member(unset_document()) ? "" : shown_text(Member(document));
}

// A key that is left out while its member has the initial value.
template <auto Read, auto Member, ValueText Show = shown_if_set<Member>>
inline constexpr KeyValue kIfSet{into<Read, Member>, written_if_set<Member>, Show};
// A key that is written with its default too.
template <auto Read, auto Member, ValueText Show = shown<Member>>
inline constexpr KeyValue kAlways{into<Read, Member>, written<Member>, Show};

inline constexpr ValueText kNotCompared = nullptr;  // It records the cluster's history.
inline constexpr ValueText kByEntry = nullptr;      // changes() compares its entries.

}  // namespace ballast::document
