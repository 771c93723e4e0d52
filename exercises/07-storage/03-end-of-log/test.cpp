#include "end_of_log.h"
#include "frame.h"
#include "log_trials.h"

namespace {

void expect(const std::string& sectors, const Finding& right, const std::string& why) {
  const Finding yours = end_of_log(sectors_in(sectors));
  if (yours == right) return;
  ADD_FAILURE() << "For the sectors [" << sectors << "], you returned " << told(yours)
                << ".\nThe result should be " << told(right) << ", because " << why << ".\n"
                << sector_legend;
}

TEST(AllZeros, mark_the_end_of_the_log) {
  expect("· · · ·", End{}, "nothing was written there");
  expect("", End{}, "the file is full, so the log ends with its last batch");
}

TEST(ATornBatch, has_the_length_that_its_sectors_record) {
  expect("3 · 1 · ·", Torn{3}, "sector 0 records that its batch has three sectors");
  expect("· 2 1 · ·", Torn{3}, "sector 1 records two sectors left, and one sector comes before it");
  expect("· · · 1 ·", Torn{4}, "the only surviving sector is the last of four");
  expect("5 · · · ·", Torn{5}, "the only surviving sector is the first of five");
}

TEST(Corruption, is_distinguished_from_a_torn_write) {
  expect("3 ? 1 · ·", Damaged{1},
         "sector writes are atomic, so a power failure can't cause a bad checksum");
  expect("3 · 1 ? ·", Damaged{3}, "data after a batch is written only once that batch is synced");
  expect("· · · ? ·", Damaged{3}, "sector 3 is neither zeros nor part of the next batch");
  expect("2 · 1 · ·", Damaged{2},
         "sectors 0 and 2 belong to different batches, and only the last batch can be torn");
}

TEST(APowerFailure, never_prevents_a_restart) {
  expect_no(trouble_after_power_failures(end_of_log));
}

TEST(CorruptionOfSyncedData, is_always_detected) { expect_no(trouble_after_damage(end_of_log)); }

}  // namespace
