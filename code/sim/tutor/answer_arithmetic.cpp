#include "sim/tutor/answer_arithmetic.h"

#include <algorithm>
#include <cmath>
#include <cstddef>
#include <cstdlib>
#include <limits>
#include <vector>

namespace raft::tutor {
namespace {

constexpr std::size_t max_equation_length = 300;  // bounds the parser's recursion
constexpr double syntax_error = std::numeric_limits<double>::quiet_NaN();

// The numbers, signs and functions of "max(10 ms, 4 + 18 for s2)".
std::vector<std::string> arithmetic_tokens(std::string_view text) {
  std::vector<std::string> tokens;
  while (!text.empty()) {
    const bool is_word = text[0] >= 'a' && text[0] <= 'z' && text[0] != 'x';
    const std::size_t length =
        text.find_first_not_of(is_word ? "abcdefghijklmnopqrstuvwxyz_'0123456789" : ".0123456789");
    const std::string_view token = text.substr(0, std::max<std::size_t>(length, 1));
    text.remove_prefix(token.size());
    if (is_word && token != "max" && token != "min") {
      if (!tokens.empty() && tokens.back() == "/") tokens.pop_back();  // "writes/s"
    } else if (token == ")" && !tokens.empty() && tokens.back() == "(") {
      tokens.pop_back();  // "18 (disk)"
    } else if (token != " " && token != "." && token != ":") {
      tokens.emplace_back(token);
    }
  }
  return tokens;
}

// A recursive descent parser. A syntax error is NaN, which propagates to the result.
class Calculator {
 public:
  explicit Calculator(const std::vector<std::string>& tokens) : tokens_(tokens) {}

  double evaluate() {
    const double value = sum();
    return next_ == tokens_.size() ? value : syntax_error;
  }

 private:
  bool accept(std::string_view token) {
    if (next_ == tokens_.size() || tokens_[next_] != token) return false;
    ++next_;
    return true;
  }

  double sum() {
    double value = product();
    while (true) {
      if (accept("+")) {
        value += product();
      } else if (accept("-")) {
        value -= product();
      } else {
        return value;
      }
    }
  }

  double product() {
    double value = operand();
    while (true) {
      if (accept("*") || accept("x")) {
        value *= operand();
      } else if (accept("/")) {
        const double divisor = operand();
        value = divisor == 0 ? syntax_error : value / divisor;
      } else {
        return value;
      }
    }
  }

  double operand() {
    const bool is_max = accept("max");
    const bool is_function = is_max || accept("min");
    if (!accept("(")) return number();
    double value = sum();
    while (is_function && accept(",")) {
      const double other = sum();
      if (std::isnan(other) || (is_max ? other > value : other < value)) value = other;
    }
    return accept(")") ? value : syntax_error;
  }

  double number() {
    if (next_ == tokens_.size()) return syntax_error;
    char* end = nullptr;
    const double value = std::strtod(tokens_[next_++].c_str(), &end);
    return *end == '\0' ? value : syntax_error;
  }

  const std::vector<std::string>& tokens_;
  std::size_t next_ = 0;
};

bool is_same_quantity(double left, double right) {
  const auto equal = [](double a, double b) { return std::abs(a - b) < 1e-6; };
  return equal(left, right) || equal(left * 1000, right) || equal(left, right * 1000);
}

}  // namespace

std::optional<Equation> read_equation(std::string_view text) {
  if (text.size() > max_equation_length) return {};
  Equation equation{.holds = true};
  std::optional<double> previous;
  bool has_operator = false;
  while (!text.empty()) {
    const std::string_view side = text.substr(0, text.find('='));
    text.remove_prefix(std::min(side.size() + 1, text.size()));
    if (side.find_first_of("0123456789") == std::string_view::npos) continue;  // "rtt + disk"
    const std::vector<std::string> tokens = arithmetic_tokens(side);
    const double value = Calculator(tokens).evaluate();
    if (std::isnan(value)) return {};
    if (previous && !is_same_quantity(*previous, value)) equation.holds = false;
    previous = value;
    if (tokens.size() == 1) equation.result = side;
    has_operator = has_operator || tokens.size() > 1;
  }
  if (!has_operator || equation.result.empty()) return {};
  return equation;
}

}  // namespace raft::tutor
