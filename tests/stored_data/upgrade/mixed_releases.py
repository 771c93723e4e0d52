"""Founding and joining with servers of two releases. raftd and raft::net run the same cases."""


class MixedReleases:
    """A base of a TestCase, which supplies the programs `old` and `new`, and these methods.

    launch(server, program)  starts founder 0, 1 or 2, or restarts any server
    halt(server)             stops it cleanly
    join(program)            adds a server through founder 0, and returns it once it is a voter
    put(server, key)         repeats the write until it is acknowledged
    keys(server)             reads the set of keys
    """

    def setUp(self):
        super().setUp()
        self.written = set()

    def write(self, server):
        key = f"key-{len(self.written)}"
        self.put(server, key)
        self.written.add(key)

    def check_serves(self, servers):
        for server in servers:
            self.write(server)
            self.assertEqual(self.keys(server), self.written)

    def found(self, *programs):
        for server, program in enumerate(programs):
            self.launch(server, program)
        self.check_serves(range(len(programs)))

    def check_counts_as_a_voter(self, server):
        """Without founder 0, a majority needs this server."""
        self.check_serves([server])
        self.halt(0)
        self.check_serves([server, 1])

    def check_late_founder(self, others, late):
        self.found(self.old, self.old)  # the old release needs only a majority
        for server in (0, 1):
            self.halt(server)
            self.launch(server, others)
            self.check_serves([0, 1])
        self.launch(2, late)
        self.check_counts_as_a_voter(2)

    def test_an_old_founder_first_starts_after_the_others_were_upgraded(self):
        self.check_late_founder(others=self.new, late=self.old)

    def test_a_new_founder_first_starts_after_the_others_were_upgraded(self):
        self.check_late_founder(others=self.new, late=self.new)

    def test_a_new_founder_first_starts_beside_an_old_cluster(self):
        self.check_late_founder(others=self.old, late=self.new)

    def check_founding(self, *programs):
        """Afterwards a majority is enough, also when each server has changed its release."""
        self.found(*programs)
        for server in range(3):
            self.halt(server)
        for server in (0, 2):
            self.launch(server, self.old if programs[server] == self.new else self.new)
        self.check_serves([0, 2])

    def test_one_new_founder_starts_with_two_old_ones(self):
        self.check_founding(self.new, self.old, self.old)

    def test_two_new_founders_start_with_an_old_one(self):
        self.check_founding(self.new, self.new, self.old)

    def test_a_new_member_joins_an_old_cluster(self):
        self.found(self.old, self.old, self.old)
        self.check_counts_as_a_voter(self.join(self.new))

    def test_an_old_member_joins_a_new_cluster(self):
        self.found(self.new, self.new, self.new)
        self.check_counts_as_a_voter(self.join(self.old))
