"""The solutions of 0fa40405 to the exercises that have a checker of their own keep their points."""

import subprocess
import unittest

from raft_program import HERE
from tutor_test import TutorTest


class Reproductions(TutorTest):
    def test_the_saved_scenarios_keep_their_points(self) -> None:
        subprocess.run(["tar", "-xJf", HERE / "0fa40405/my.tar.xz"], cwd=self.folder, check=True)
        points = self.grade("--main-path", "--edition", "0.6")
        self.assertEqual({item: earned for item, earned in points.items() if earned},
                         {"exercise 4g": 1, "exercise 8e": 1, "exercise 10g": 1})


if __name__ == "__main__":
    unittest.main()
