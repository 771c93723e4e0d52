"""Seeded random key-value and lease requests over few keys, so that they affect each other."""

KEYS = [b"\0", b"a", b"a", b"aa", b"ab", b"b", b"b\0", b"\xff"]
LEASES = range(1, 6)


class RandomRequests:
    """Each method returns the fields of a request."""

    def __init__(self, random, revision, one_member, allow_ties=True):
        self.random, self.one_member = random, one_member
        self.sort_targets = 5 if allow_ties else 1  # only the first, the key, has no ties
        self.revision = revision  # the caller keeps it current

    def maybe(self, value, probability=0.2):
        """`value`, or the default of its type."""
        return value if self.random.random() < probability else type(value)()

    def key(self):
        return self.maybe(self.random.choice(KEYS), 0.97)

    def value(self):
        return b"%d" % self.random.randint(0, 9)

    def lease(self):
        return self.random.choice(LEASES)

    def key_range(self):
        return {"key": self.key(),
                "range_end": self.random.choice([b"", b"", b"\0", self.key(), b"c"])}

    def some_revision(self):
        return self.random.choice([0, 1, self.revision, self.revision + 1, 1 << 40,
                                   self.random.randint(1, self.revision)])

    def range(self):
        order = self.random.choice([0, 0, 1, 2])
        limit = self.maybe(self.random.choice([-1, 1, 2, 3]))
        filters = {f"{bound}_{field}_revision": self.maybe(self.some_revision(), 0.1)
                   for bound in ("min", "max") for field in ("mod", "create")}
        return self.key_range() | filters | {
            "limit": limit, "revision": self.maybe(self.some_revision(), 0.1), "sort_order": order,
            # A limit with a sort target and no sort order is a deliberate difference.
            "sort_target": self.random.randrange(self.sort_targets) if order or not limit else 0,
            "serializable": self.maybe(True), "keys_only": self.maybe(True),
            "count_only": self.maybe(True, 0.1)}

    def put(self):
        ignore_value, ignore_lease = self.maybe(True, 0.1), self.maybe(True, 0.1)
        return {"key": self.key(), "value": self.maybe(self.value(), 0.2 if ignore_value else 0.9),
                "lease": self.maybe(self.lease()), "prev_kv": self.maybe(True),
                "ignore_value": ignore_value, "ignore_lease": ignore_lease}

    def delete(self):
        return self.key_range() | {"prev_kv": self.maybe(True)}

    def compare(self):
        target = self.random.choice([
            {"target": "VERSION", "version": self.random.randint(0, 3)},
            {"target": "CREATE", "create_revision": self.some_revision()},
            {"target": "MOD", "mod_revision": self.some_revision()},
            {"target": "VALUE", "value": self.value()},
            {"target": "LEASE", "lease": self.maybe(self.lease(), 0.5)},
            {"target": self.random.randrange(5)}])
        return self.key_range() | target | {"result": self.random.randrange(4)}

    def operation(self, depth):
        kind = self.random.choice(["range", "put", "put", "delete", "txn"])
        if kind == "txn" and depth < 2:
            return {"request_txn": self.txn(depth + 1)}
        # Whether a put conflicts with a nested or unbounded delete is a deliberate difference.
        if kind == "delete" and depth == 0 and (delete := self.delete())["range_end"] != b"\0":
            return {"request_delete_range": delete}
        if kind == "put":
            return {"request_put": self.put()}
        # A range that fails in a transaction makes etcd's members diverge.
        return {"request_range": self.range() | ({} if self.one_member else {"revision": 0})}

    def txn(self, depth=0):
        """Short, because a long transaction nearly always writes some key twice."""
        def branch():
            return [self.operation(depth) for _ in range(self.random.choice([0, 1, 1, 2, 3]))]
        return {"compare": [self.compare() for _ in range(self.random.randrange(3))],
                "success": branch(), "failure": branch()}

    def grant(self):
        """Of a lease that outlasts the test."""
        return {"ID": self.lease(), "TTL": self.random.choice([6000, 10_000, 1 << 40])}

    def choose(self, *choices):
        """Picks from (weight, method, generator), and returns the method and its fields."""
        ((_, method, generate),) = self.random.choices(choices, [one[0] for one in choices])
        return method, generate()

    def write(self):
        return self.choose((10, "Put", self.put), (3, "DeleteRange", self.delete),
                           (10, "Txn", self.txn), (1.5, "LeaseGrant", self.grant),
                           (1, "LeaseRevoke", lambda: {"ID": self.lease()}))

    def request(self):
        if self.random.random() < 0.7:
            return self.write()
        return self.choose((10, "Range", self.range), (0.3, "LeaseLeases", dict),
                           (0.2, "Compact", lambda: {"revision": self.some_revision() or 1}))
