"""The solutions of 0fa40405 to the exercises that have a checker of their own keep their points."""

import unittest

from tutor_test import TutorTest


class Reproductions(TutorTest):
    def test_the_saved_scenarios_keep_their_points(self) -> None:
        self.assertEqual(self.points(self.unpack("0fa40405")), [1, 1, 1])


if __name__ == "__main__":
    unittest.main()
