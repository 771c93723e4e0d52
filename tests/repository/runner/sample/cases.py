"""unittest cases that pass and skip, after more output than ctest keeps by default."""

import unittest


class Sample(unittest.TestCase):
    def test_a_passes(self) -> None:
        print("output\n" * 1000, flush=True)
        self.assertEqual(1 + 1, 2)

    @unittest.skip("tmux isn't installed")
    def test_decorated(self) -> None:
        """A docstring moves the verdict to a line of its own."""
        self.fail()

    def test_late(self) -> None:
        self.skipTest("no /dev/full")


if __name__ == "__main__":
    unittest.main()
