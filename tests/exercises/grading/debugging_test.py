#!/usr/bin/python3
"""Grades a debugging exercise, whose file has the same name as an extension's."""

import unittest

from classroom import EXERCISES, Classroom, path_of, result_of, starters, statuses


class Debugging(unittest.TestCase):
    def test_only_a_fix_that_passes_the_chapters_tests_gets_the_point(self):
        fixed = EXERCISES["6.6"].solved_text()
        room = Classroom(self.addCleanup)
        room.add("unchanged", starters("6.6"))
        room.add("hidden", {path_of("6.6"): fixed.replace('"rejected: ', '"unknown: ')})
        room.add("loose fix", {"replica.h": fixed})
        room.add("loose extension", {"a-6.5.h": EXERCISES["6.5"].solved_text()})
        done = room.grade("--exercises", "6.5,6.6")
        self.assertEqual(done.returncode, 1, done.stderr)
        students = room.students()
        self.assertEqual({name: list(statuses(one).values()) for name, one in students.items()},
                         {"unchanged": ["missing", "failed"], "hidden": ["missing", "failed"],
                          "loose fix": ["missing", "passed"],
                          "loose extension": ["passed", "missing"]})
        self.assertIn("The symptom is gone",
                      result_of(students["hidden"], "exercise 6.6")["message"])

    def test_a_regression_test_runs_on_the_exercises_own_program(self):
        exercise = EXERCISES["4.19"]
        room = Classroom(self.addCleanup)
        room.add("unchanged", starters("4.19"))
        room.add("edited program", {path_of("4.19"): exercise.solved_text(),
                                    f"{exercise.name}/raft.h": "not C++"})
        room.add("loose file", {"test.raft": exercise.solved_text()})
        done = room.grade("--exercises", "4.19")
        self.assertEqual({name: one["points"] for name, one in room.students().items()},
                         {"unchanged": 0, "edited program": 1, "loose file": 1}, done.stderr)
        self.assertEqual(done.stderr.count("Building the exercises' buggy programs"), 1)


if __name__ == "__main__":
    unittest.main()
