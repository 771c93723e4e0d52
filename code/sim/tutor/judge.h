#pragma once
/// @file
/// The tutor's judge from outside, in JSON: the terminal (exercises/tutor) and the page ask the
/// same.

#include <string>
#include <string_view>

namespace raft::tutor {

/// The verdict on what a reader has written.
///
/// `request` is an object with `exercise`, its facts by the names of exercise.toml and with the
/// texts that are judged by (exercise.py, `for_the_judge`), and with `mine`, what was written. The
/// answer has `solved` and `remarks`, each with `kind`, `says` and `under`. A request that is none
/// is answered with `error`, a sentence.
std::string judged(std::string_view request);

/// The questions of an answer sheet, as a list: `text`, `notes` and `choices`, each of them with
/// `answer` and `text`.
std::string questions(std::string_view sheet);

}  // namespace raft::tutor
