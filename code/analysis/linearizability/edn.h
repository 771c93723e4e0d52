#pragma once
/// @file
/// A reader for EDN, the notation in which Jepsen stores histories. It also accepts the other forms
/// that Clojure prints, such as `#object[...]` and regular expressions, which occur in errors.

#include <cstddef>
#include <cstdint>
#include <expected>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "analysis/text/diagnostic.h"

namespace raft {

/// An EDN element. Tags are dropped: `#jepsen.history.Op{...}` is a map.
struct Edn {
  /// The type of an element.
  enum class Kind : std::uint8_t {
    nil,
    boolean,
    integer,
    string,
    keyword,
    other,     ///< a symbol, a character, or a number that is not an integer
    sequence,  ///< a vector or a list
    set,
    map,
    unsupported,  ///< stands for JSON that has no equivalent here; EdnReader never returns it
  };

  Kind kind = Kind::nil;
  /// The contents of a string, the name of a keyword without its colon, the digits of an integer,
  /// or another scalar as it was written.
  std::string text = {};
  std::vector<Edn> items = {};  ///< in a map, keys and values alternate
  std::size_t offset = 0;       ///< of the element's first byte in the file

  /// Whether this is the keyword or string `name`.
  bool is(std::string_view name) const {
    return (kind == Kind::keyword || kind == Kind::string) && text == name;
  }
  /// Whether this is a vector or list with two items.
  bool is_pair() const { return kind == Kind::sequence && items.size() == 2; }
  /// The value of the key `name` if this is a map that has it, and null otherwise.
  const Edn* find(std::string_view name) const;
  /// The contents of a string, or any other element printed in a canonical form.
  std::string to_text() const;
};

/// An error in an EDN file.
struct EdnError {
  std::size_t offset = 0;  ///< in bytes
  std::string message = {};
  std::string hint = {};

  /// The error with its line, column and source line in `file`. The caller sets the file's name.
  Diagnostic in(std::string_view file) const;
};

/// The limits of one element: its nesting depth, and how many elements it contains in total.
inline constexpr int max_edn_depth = 64;
inline constexpr std::size_t max_edn_elements = 1'000'000;

/// Reads the elements of a file one at a time. A vector or list at the top level is not an element
/// itself; its items are. Not thread-safe.
class EdnReader {
 public:
  /// `file` must outlive the reader.
  explicit EdnReader(std::string_view file) : file_(file) {}

  /// The next element, or none at the end of the file. Do not call it again after an error.
  std::expected<std::optional<Edn>, EdnError> next();

 private:
  bool at_end() const { return at_ == file_.size(); }
  bool fail(std::size_t offset, std::string message, std::string hint);
  bool fail_unclosed(std::size_t opening);
  bool skip_ignored(int depth);
  bool read(Edn& element, int depth);
  bool read_items(Edn& element, int depth);
  bool read_dispatch(Edn& element, int depth);
  bool read_string(Edn& element, bool is_regex);
  bool read_unicode_escape(std::string& text);
  void read_token(Edn& element);

  std::string_view file_;
  std::size_t at_ = 0;
  std::optional<std::size_t> outer_;  // where the open top-level vector or list starts
  std::size_t elements_ = 0;          // in the current element
  EdnError error_;
};

}  // namespace raft
