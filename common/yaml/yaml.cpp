#include "common/yaml/yaml.hpp"

#include <fmt/format.h>
#include <yaml-cpp/eventhandler.h>
#include <yaml-cpp/exceptions.h>
#include <yaml-cpp/mark.h>
#include <yaml-cpp/parser.h>

#include <algorithm>
#include <map>
#include <optional>
#include <sstream>
#include <utility>

#include "common/base/alphanumeric.hpp"
#include "common/base/bytes.hpp"
#include "common/base/marked_text.hpp"
#include "common/base/text.hpp"
#include "common/base/utf8.hpp"
#include "common/yaml/references.hpp"

namespace ballast::yaml {
namespace {

Position position_of(const YAML::Mark& mark) {
    return {mark.line + 1, mark.column + 1};
}

// Plain words that mean nothing (IsNullString of yaml-cpp; YAML 1.2.2, 10.2.1.1).
bool is_null(std::string_view word) {
    return word.empty() || word == "~" || word == "null" || word == "Null" || word == "NULL";
}

constexpr std::string_view kNoBreakSpace = "\xC2\xA0";

// The offset of a no-break space that stands where YAML needs a space, or that ends the text.
std::size_t find_misplaced_space(std::string_view text) {
    const auto first = text.find(kNoBreakSpace);
    if (first == std::string_view::npos) {
        return first;
    }
    if (const auto before = trim(text.substr(0, first)); before.empty() || before == "-") {
        return first;
    }
    if (const auto colon = text.find(":\xC2\xA0"); colon != std::string_view::npos) {
        return colon + 1;
    }
    return text.ends_with(kNoBreakSpace) ? text.size() - kNoBreakSpace.size()
                                         : std::string_view::npos;
}

Failure no_break_space(Position position) {
    return {position, "a no-break space (U+00A0) is used in place of a space",
            "replace it with an ordinary space, or quote the value if it belongs there"};
}

// The last misplaced no-break space up to the line of a syntax error, outside of comments.
std::optional<Position> find_no_break_space(std::string_view text, int last_line) {
    std::optional<Position> found;
    int line = 0;
    for (const auto part : split(text, '\n')) {
        if (++line > last_line) {
            break;
        }
        const auto code = part.substr(0, part.find('#'));
        if (const auto at = find_misplaced_space(code); at != std::string_view::npos) {
            found = Position{line, static_cast<int>(utf8_length(code.substr(0, at))) + 1};
        }
    }
    return found;
}

// Builds the tree from yaml-cpp's events.
class TreeBuilder final : public YAML::EventHandler {
  public:
    explicit TreeBuilder(const Options& options) : options_(options) {}

    Node root;
    YAML::Mark start;

    void OnDocumentStart(const YAML::Mark& mark) override { start = mark; }
    void OnDocumentEnd() override {}

    void OnNull(const YAML::Mark& mark, YAML::anchor_t anchor) override {
        refuse_lone_anchor(mark, anchor);
        add({.position = position_of(mark)}, anchor);
    }
    void OnAlias(const YAML::Mark& mark, YAML::anchor_t anchor) override {
        auto value = anchors_.value_of(anchor, position_of(mark), stack_.size());
        if (expects_key() && value.kind != Kind::scalar) {
            throw no_key(position_of(mark));
        }
        add(std::move(value));
    }
    void OnScalar(const YAML::Mark& mark, const std::string& tag, YAML::anchor_t anchor,
                  const std::string& value) override {
        refuse_lone_anchor(mark, anchor);
        // yaml-cpp gives "?" to plain scalars and "!" to quoted ones.
        if (tag != "!") {
            refuse_tag(mark, tag);
        }
        const bool quoted = tag == "!" || tag == kTextTag;
        if (!quoted && !options_.references) {
            refuse_misplaced_space(mark, value);
        }
        const bool null = !quoted && is_null(value);
        add({.kind = null ? Kind::null : Kind::scalar,
             .position = position_of(mark),
             .text = value,
             .quoted = quoted},
            anchor);
    }
    void OnSequenceStart(const YAML::Mark& mark, const std::string& tag, YAML::anchor_t anchor,
                         YAML::EmitterStyle::value /*style*/) override {
        open(mark, tag, anchor, Kind::sequence);
    }
    void OnSequenceEnd() override { close(); }
    void OnMapStart(const YAML::Mark& mark, const std::string& tag, YAML::anchor_t anchor,
                    YAML::EmitterStyle::value /*style*/) override {
        open(mark, tag, anchor, Kind::map);
    }
    void OnMapEnd() override { close(); }

  private:
    struct Key {
        int line = 0;
        std::size_t place = 0;  // in the map's entries
    };
    struct Open {
        Node node;
        bool has_key = false;  // of a map: the key was read, its value comes next
        bool merges = false;   // that key is "<<" without quotes
        Entry entry;
        std::map<std::string, Key> keys;  // of a map
        YAML::anchor_t anchor = YAML::NullAnchor;
        std::vector<Node> merged;  // of a map: the values of "<<"
    };
    const Options& options_;
    std::vector<Open> stack_;
    Anchors anchors_;

    bool expects_key() const {
        return !stack_.empty() && stack_.back().node.kind == Kind::map && !stack_.back().has_key;
    }

    // No alias can refer to it. In a value from the command line, "&abc" would silently vanish.
    void refuse_lone_anchor(const YAML::Mark& mark, YAML::anchor_t anchor) const {
        if (anchor != YAML::NullAnchor && stack_.empty()) {
            throw Refusal{{position_of(mark), "an unquoted value cannot begin with '&'",
                           "put the value in quotes"}};
        }
    }

    static void refuse_misplaced_space(const YAML::Mark& mark, std::string_view value) {
        if (const auto at = find_misplaced_space(value); at != std::string_view::npos) {
            auto position = position_of(mark);
            position.column += static_cast<int>(utf8_length(value.substr(0, at)));
            throw Refusal{no_break_space(position)};
        }
    }

    void refuse_tag(const YAML::Mark& mark, const std::string& tag) const {
        const bool is_known = options_.references && is_of_yaml(tag);
        if (tag != "?" && !tag.empty() && !is_known) {
            throw Refusal{{position_of(mark), fmt::format("YAML tags ({}) are not supported", tag),
                           "remove the tag"}};
        }
    }

    static Refusal no_key(Position position) {
        return {{position, "a key must be a plain word",
                 "use key: value, and quote a key that is more than one word"}};
    }

    void open(const YAML::Mark& mark, const std::string& tag, YAML::anchor_t anchor, Kind kind) {
        refuse_tag(mark, tag);
        if (stack_.size() >= kMaxDepth) {
            throw nested_too_deeply(position_of(mark));
        }
        if (expects_key()) {
            throw no_key(position_of(mark));
        }
        Open level;
        level.node.kind = kind;
        level.node.position = position_of(mark);
        level.anchor = anchor;
        stack_.push_back(std::move(level));
    }

    void close() {
        Open done = std::move(stack_.back());
        stack_.pop_back();
        merge(done.node, std::move(done.merged));
        add(std::move(done.node), done.anchor);
    }

    void add(Node node, YAML::anchor_t anchor = YAML::NullAnchor) {
        if (anchor != YAML::NullAnchor) {
            anchors_.keep(anchor, node);
        }
        if (stack_.empty()) {
            root = std::move(node);
            return;
        }
        auto& level = stack_.back();
        if (level.node.kind == Kind::sequence) {
            level.node.items.push_back(std::move(node));
        } else if (!level.has_key) {
            take_key(level, node);
        } else {
            level.entry.value = std::move(node);
            take_entry(level, std::exchange(level.entry, {}));
            level.has_key = false;
        }
    }

    static void take_entry(Open& level, Entry entry) {
        auto& entries = level.node.entries;
        if (level.merges) {
            level.merged.push_back(std::move(entry.value));
        } else if (const auto place = level.keys[entry.key].place; place < entries.size()) {
            entry.replaced_line = entries[place].position.line;
            entries[place] = std::move(entry);
        } else {
            entries.push_back(std::move(entry));
        }
    }

    void take_key(Open& level, const Node& key) const {
        if (key.kind != Kind::scalar) {
            throw no_key(key.position);
        }
        level.has_key = true;
        level.merges = key.text == kMergeKey && !key.quoted;
        if (level.merges) {
            return;
        }
        const auto [first, is_new] =
            level.keys.emplace(key.text, Key{key.position.line, level.node.entries.size()});
        if (!is_new && !options_.last_value_wins) {
            throw Refusal{
                {key.position,
                 fmt::format("'{}' appears twice (first at line {})", key.text, first->second.line),
                 "keep one of the two"}};
        }
        level.entry.key = key.text;
        level.entry.position = key.position;
    }
};

// A line feed, a tab and a carriage return before a line feed are the only ones in plain text.
std::optional<Failure> find_control_character(std::string_view text) {
    Position at{1, 1};
    for (std::size_t i = 0; i < text.size(); ++i) {
        const auto byte = static_cast<unsigned char>(text[i]);
        const bool ends_line = byte == '\n' || text.substr(i).starts_with("\r\n");
        if ((byte < 0x20 && byte != '\t' && !ends_line) || byte == 0x7F) {
            return Failure{at,
                           fmt::format("the file contains a control character (0x{:02x})", byte),
                           fmt::format("remove it, or write \"\\x{:02x}\" in quotes", byte)};
        }
        if (byte == '\n') {
            at = {at.line + 1, 1};
        } else if ((byte & 0xC0U) != 0x80) {
            ++at.column;
        }
    }
    return std::nullopt;
}

// The first byte that belongs to no character.
Position find_bad_byte(std::string_view text) {
    Position at{1, 1};
    while (const auto code = text.empty() ? std::nullopt : take_code_point(text)) {
        at = *code == '\n' ? Position{at.line + 1, 1} : Position{at.line, at.column + 1};
    }
    return at;
}

// The indentation with a tab that an error at this line comes from: there, or just before it.
std::optional<Position> find_tab(std::string_view text, int last_line) {
    int line = 1;
    for (const auto part : split(text, '\n')) {
        const auto indentation = part.substr(0, part.find_first_not_of(" \t"));
        if (line > last_line) {
            break;
        }
        if (const auto tab = indentation.find('\t');
            tab != std::string_view::npos && indentation.size() < part.size()) {
            return Position{line, static_cast<int>(tab) + 1};
        }
        ++line;
    }
    return std::nullopt;
}

// The one document that is not empty. Throws Refusal and YAML::Exception.
Node read_only_document(const std::string& text, const Options& options) {
    std::istringstream in{text};
    YAML::Parser parser(in);
    Node root;
    std::optional<int> previous_start;
    while (root.kind == Kind::null || !options.first_document) {
        TreeBuilder builder(options);
        if (!parser.HandleNextDocument(builder)) {
            break;
        }
        // At a stray ',' yaml-cpp reports empty documents forever.
        if (std::exchange(previous_start, builder.start.pos) == builder.start.pos) {
            throw YAML::ParserException(builder.start, "unexpected character");
        }
        if (root.kind == Kind::null) {
            root = std::move(builder.root);
        } else if (builder.root.kind != Kind::null) {
            throw Refusal{{builder.root.position, "the file has a second document",
                           "keep only one YAML document in the file"}};
        }
    }
    return root;
}

}  // namespace

const Node* Node::find(std::string_view key) const {
    const auto at = std::ranges::find(entries, key, &Entry::key);
    return at == entries.end() ? nullptr : &at->value;
}

std::expected<Node, Failure> parse(std::string_view file, const Options& options) {
    const std::string text = without_mark(file);
    if (text.size() > options.most_bytes) {
        return std::unexpected(
            Failure{{1, 1},
                    "the file is larger than " + std::to_string(options.most_bytes >> 20U) + " MiB",
                    ""});
    }
    if (!is_valid_utf8(text)) {
        return std::unexpected(
            Failure{find_bad_byte(text), "the file is not UTF-8", "save the file as UTF-8"});
    }
    if (auto failure = find_control_character(text)) {
        return std::unexpected(*std::move(failure));
    }
    try {
        return read_only_document(text, options);
    } catch (const Refusal& refusal) {
        return std::unexpected(refusal.failure);
    } catch (const YAML::Exception& error) {
        if (const auto tab = find_tab(text, position_of(error.mark).line)) {
            return std::unexpected(
                Failure{*tab, "the indentation contains a tab", "indent YAML with spaces"});
        }
        if (const auto space = find_no_break_space(text, position_of(error.mark).line)) {
            return std::unexpected(no_break_space(*space));
        }
        return std::unexpected(
            Failure{position_of(error.mark), "YAML syntax error: " + error.msg, ""});
    }
}

std::string quote(std::string_view text) {
    if (is_alphanumeric_or(text, "./_-+") && !is_null(text) && text.front() != '-') {
        return std::string(text);
    }
    std::string out = "\"";
    for (const char c : text) {
        const auto byte = static_cast<unsigned char>(c);
        if (c == '"' || c == '\\') {
            out += '\\';
            out += c;
        } else if (byte < 0x20 || byte == 0x7F) {
            out += "\\x" + to_hex({&c, 1});
        } else {
            out += c;
        }
    }
    return out + "\"";
}

}  // namespace ballast::yaml
