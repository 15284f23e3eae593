#include "coordinator/cli/output/terminal.hpp"

#include <fcntl.h>
#include <fmt/format.h>
#include <sys/ioctl.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstdlib>
#include <utility>

#include "common/base/display_width.hpp"
#include "common/base/text.hpp"

namespace ballast::cli {
namespace {

constexpr std::size_t kMaxAnswer = 4096;
constexpr std::size_t kDefaultWidth = 80;

constexpr std::array<std::string_view, 9> kColourSequences{
    "\x1b[0m",  "\x1b[1m",  "\x1b[2m",  "\x1b[31m", "\x1b[32m",
    "\x1b[33m", "\x1b[34m", "\x1b[35m", "\x1b[36m"};  // by Colour; the first one ends all

bool write_all(int fd, std::string_view text) {
    while (!text.empty()) {
        const ssize_t n = TEMP_FAILURE_RETRY(::write(fd, text.data(), text.size()));
        if (n < 0) {
            return false;
        }
        text.remove_prefix(static_cast<std::size_t>(n));
    }
    return true;
}

std::optional<std::string> read_line(int fd) {
    std::string line;
    char c = 0;
    while (line.size() < kMaxAnswer) {
        const ssize_t n = TEMP_FAILURE_RETRY(::read(fd, &c, 1));
        if (n <= 0) {
            return line.empty() ? std::nullopt : std::optional(line);
        }
        if (c == '\n') {
            return line;
        }
        line += c;
    }
    return line;
}

std::size_t terminal_width() {
    winsize size{};
    if (::ioctl(STDOUT_FILENO, TIOCGWINSZ, &size) == 0 && size.ws_col > 0) {
        return size.ws_col;
    }
    const char* columns = std::getenv("COLUMNS");
    const auto number = parse_integer(columns == nullptr ? "" : columns);
    return number && *number > 0 ? static_cast<std::size_t>(*number) : kDefaultWidth;
}

std::size_t terminal_height() {
    winsize size{};
    return ::ioctl(STDOUT_FILENO, TIOCGWINSZ, &size) == 0 ? size.ws_row : 0;
}

bool colours_wanted(bool no_colour) {
    const char* unwanted = std::getenv("NO_COLOR");
    const char* term = std::getenv("TERM");
    return !no_colour && (unwanted == nullptr || *unwanted == '\0') && term != nullptr &&
           std::string_view(term) != "dumb";
}

std::string painted(bool on, Colour colour, std::string_view text) {
    if (!on || colour == Colour::plain || text.empty()) {
        return std::string(text);
    }
    return fmt::format("{}{}{}", kColourSequences.at(std::to_underlying(colour)), text,
                       kColourSequences.front());
}

// Bytes at the start of the text that are ours to write: a line feed, or a colour; or 0.
std::size_t own_control(std::string_view text, bool colour) {
    if (text.starts_with('\n')) {
        return 1;
    }
    const auto* const found = std::ranges::find_if(
        kColourSequences, [&](std::string_view sequence) { return text.starts_with(sequence); });
    return colour && found != kColourSequences.end() ? found->size() : 0;
}

// What others wrote is in messages, too, and steers no terminal.
std::string harmless(std::string_view text, bool colour) {
    std::string out;
    std::size_t begin = 0;
    for (std::size_t at = 0; at < text.size();) {
        const auto own = own_control(text.substr(at), colour);
        if (own != 0) {
            out += printable(text.substr(begin, at - begin), true);
            out += text.substr(at, own);
            begin = at + own;
        }
        at += std::max<std::size_t>(own, 1);
    }
    return out + printable(text.substr(begin), true);
}

}  // namespace

Terminal Terminal::of_process(bool no_colour) {
    const bool colours = colours_wanted(no_colour);
    TerminalTraits traits;
    traits.is_tty = ::isatty(STDOUT_FILENO) == 1;
    traits.error_is_tty = ::isatty(STDERR_FILENO) == 1;
    traits.input_is_tty = ::isatty(STDIN_FILENO) == 1;
    traits.colour = colours && traits.is_tty;
    traits.error_colour = colours && traits.error_is_tty;
    return {traits,
            {.out = [](std::string_view text) { return write_all(STDOUT_FILENO, text); },
             .err = [](std::string_view text) { return write_all(STDERR_FILENO, text); },
             .read_line = [] { return read_line(STDIN_FILENO); },
             .width = terminal_width,
             .height = terminal_height}};
}

Terminal::Terminal(TerminalTraits traits, Streams streams)
    : traits_(traits), streams_(std::move(streams)) {}

void Terminal::collect_result() {
    if (is_structured(format_)) {
        collects_result_ = true;
        traits_.is_tty = false;
        traits_.colour = false;
    }
}

void Terminal::write(std::string_view text) {
    if (collects_result_) {
        (void)streams_.err(text);
    } else {
        write_result(text);
    }
}

void Terminal::write_result(std::string_view text) {
    if (!reader_gone_ && !text.empty()) {
        has_written_ = true;
        reader_gone_ = !streams_.out(text);
    }
}

void Terminal::write_error(std::string_view text) {
    // Nobody is left to be told when standard error fails.
    (void)streams_.err(harmless(suggested(text), traits_.error_colour));
}

std::string Terminal::paint(Colour colour, std::string_view text) const {
    return painted(traits_.colour, colour, text);
}

std::string Terminal::paint_error(Colour colour, std::string_view text) const {
    return painted(traits_.error_colour, colour, text);
}

bool Terminal::confirm(std::string_view question, std::string_view wanted) {
    if (!can_ask()) {
        return false;
    }
    write_error(std::string(question) + "\nType " + paint_error(Colour::bold, wanted) +
                " to continue: ");
    const auto answer = streams_.read_line();
    return answer && trim(*answer) == wanted;
}

}  // namespace ballast::cli
