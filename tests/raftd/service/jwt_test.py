#!/usr/bin/python3
"""JSON Web Tokens, checked against an independent implementation (PyJWT).

    jwt_test.py RAFTD [TEST]
"""

import os
import shutil
import signal
import subprocess
import sys
import tempfile
import time
import unittest
from pathlib import Path

from cluster import NO_JWT, PATIENCE, Cluster, has_jwt, insist
from grpc_client import Client, Error

try:
    import jwt
except ImportError as missing:
    print(f"skipped: {missing} (./learn test installs python3-jwt)")
    sys.exit(77)

RAFTD = os.path.abspath(sys.argv[1])
KEY_TYPES = {
    "rsa": ("RSA", "-pkeyopt", "rsa_keygen_bits:2048"),
    "short-rsa": ("RSA", "-pkeyopt", "rsa_keygen_bits:1024"),
    "secp256k1": ("EC", "-pkeyopt", "ec_paramgen_curve:secp256k1"),
    **{f"p{bits}": ("EC", "-pkeyopt", f"ec_paramgen_curve:P-{bits}") for bits in (256, 384, 521)},
    "ca": ("EC", "-pkeyopt", "ec_paramgen_curve:P-256"),
    "ed": ("ED25519",)}
SECRETS = {"secret": 64, "long-secret": 2000, "short-secret": 31}


@unittest.skipUnless(has_jwt(RAFTD), NO_JWT)
class JsonWebTokens(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.folder = Path(tempfile.mkdtemp())
        cls.addClassCleanup(shutil.rmtree, cls.folder)
        for name, options in KEY_TYPES.items():
            cls.openssl("genpkey", "-algorithm", *options, "-out", name)
            cls.openssl("pkey", "-in", name, "-pubout", "-out", name + ".pub")
        for name, size in SECRETS.items():
            (cls.folder / name).write_bytes(os.urandom(size - 1) + b"\n")
            (cls.folder / name).chmod(0o600)

    @classmethod
    def openssl(cls, *words):
        subprocess.run(["openssl", *words], cwd=cls.folder, check=True, capture_output=True)

    def read(self, *names):
        return b"".join((self.folder / name).read_bytes() for name in names)

    def start(self, options):
        """Starts a member with authentication enabled."""
        self.doCleanups()
        self.addCleanup(shutil.rmtree, self.folder / "a.raft")
        cluster = Cluster(RAFTD, str(self.folder), "--bcrypt-cost", "4", "--election-timeout",
                          "100", "--heartbeat-interval", "10", "--auth-token", "jwt," + options,
                          size=1)
        self.addCleanup(cluster.stop, signal.SIGKILL)
        cluster.start()
        self.member = cluster.members[0]
        self.member.wait_until_it_says("elected leader")
        self.client = self.enterContext(Client(self.member.client_url))
        insist(lambda: self.client.call("Range", key=b"k"))
        self.client.call("UserAdd", name="root", password="password")
        self.client.call("UserGrantRole", user="root", role="root")
        self.revision = self.client.call("AuthStatus").authRevision
        self.client.call("AuthEnable")

    def issue(self, key, method, **changes):
        claims = {"username": "root", "revision": self.revision, "exp": time.time() + 600} | changes
        return jwt.encode({name: value for name, value in claims.items() if value is not None},
                          key and self.read(key), method)

    def accepts(self, token):
        response = self.client.attempt("Range", [("token", token)], key=b"k")
        if isinstance(response, Error):
            self.assertIn("invalid auth token", str(response))
        return not isinstance(response, Error)

    def test_a_token_outlives_a_restore_as_the_manual_says(self):
        self.start("sign-method=ES256,priv-key=p256")
        token = self.client.call("Authenticate", name="root", password="password").token

        def snapshot(*words):
            subprocess.run([RAFTD, "snapshot", *words], cwd=self.folder, check=True,
                           stdout=subprocess.DEVNULL)
        snapshot("save", "backup", "--endpoint", self.member.client_url, "--user", "root:password")
        self.member.stop()
        shutil.rmtree(self.folder / "a.raft")
        snapshot("restore", "backup", "--name", "a", "--data-dir", "a.raft",
                 "--initial-cluster", "a=" + self.member.peer_url, "--bump-revision", "1000")
        self.member.start()
        insist(lambda: self.client.call("Range", [("token", token)], key=b"k"))

    def test_each_method_interoperates(self):
        for method, key in (
                *((name, "rsa") for name in ("RS256", "RS384", "RS512", "PS256", "PS384", "PS512")),
                ("ES256", "p256"), ("ES384", "p384"), ("ES512", "p521"), ("EdDSA", "ed"),
                ("HS256", "secret"), ("HS384", "secret"), ("HS512", "secret"),
                ("HS256", "long-secret"), ("HS512", "long-secret")):
            with self.subTest(method=method, key=key):
                self.start(f"sign-method={method},priv-key={key},ttl=10m")
                ours = self.client.call("Authenticate", name="root", password="password").token
                public = key if key in SECRETS else key + ".pub"
                claims = jwt.decode(ours, self.read(public), [method])
                self.assertEqual(set(claims), {"username", "revision", "exp"})
                self.assertEqual(claims["username"], "root")
                self.assertAlmostEqual(claims["exp"], time.time() + 600, delta=60)
                self.assertTrue(self.accepts(ours))
                theirs = self.issue(key, method)
                self.assertTrue(self.accepts(theirs))
                text = theirs.rsplit(".", 1)[0]
                for signature in ("", "A", ours.rsplit(".", 1)[1], "A" * 4000):
                    self.assertFalse(self.accepts(f"{text}.{signature}"))

    def test_only_the_configured_method_is_accepted(self):
        self.start("sign-method=RS256,pub-key=rsa.pub")
        self.assertTrue(self.accepts(self.issue("rsa", "RS256")))
        for key, method in (("rsa", "RS512"), ("rsa", "PS256"), ("secret", "HS256"),
                            (None, "none")):
            self.assertFalse(self.accepts(self.issue(key, method)), method)

    def test_time_claims(self):
        self.start("sign-method=ES256,pub-key=p256.pub")
        now = int(time.time())
        for claims, valid in (({"nbf": now - 1, "iat": now - 1}, True), ({"iat": now + 30}, True),
                              ({"iat": now + 300}, False), ({"nbf": now + 50}, False),
                              ({"exp": now - 1}, False), ({"exp": None}, False),
                              ({"exp": "never"}, False), ({"nbf": "0"}, False),
                              ({"iat": "0"}, False), ({"revision": -1}, False),
                              ({"revision": 1e30}, False), ({"username": None}, False)):
            self.assertEqual(self.accepts(self.issue("p256", "ES256", **claims)), valid, claims)

    def test_a_token_in_use_expires_on_time(self):
        self.start("sign-method=ES256,pub-key=p256.pub")
        expires = int(time.time()) + 4
        token = self.issue("p256", "ES256", exp=expires)
        self.assertTrue(self.accepts(token))
        time.sleep(expires - time.time() + 0.1)
        self.assertFalse(self.accepts(token))

    def test_a_certificate_is_a_public_key_but_its_issuer_is_not(self):
        self.openssl("req", "-x509", "-key", "ca", "-subj", "/CN=ca", "-out", "ca.crt")
        self.openssl("req", "-x509", "-key", "p256", "-subj", "/CN=tokens", "-CA", "ca.crt",
                     "-CAkey", "ca", "-out", "p256.crt")
        for files, accepts_ca in ((("p256.crt",), False), (("p256.crt", "ca.crt"), False),
                                  (("ca.crt", "p256.crt"), True), (("p256.crt", "ca.pub"), True),
                                  (("ca.pub", "p256.crt"), True)):
            with self.subTest(files):
                (self.folder / "keys").write_bytes(self.read(*files))
                self.start("sign-method=ES256,pub-key=keys")
                self.assertTrue(self.accepts(self.issue("p256", "ES256")))
                self.assertEqual(self.accepts(self.issue("ca", "ES256")), accepts_ca)

    def test_a_broken_key_file_is_logged_once_and_the_old_keys_stay(self):
        (self.folder / "keys").write_bytes(self.read("ed.pub"))
        self.start("sign-method=EdDSA,pub-key=keys")
        (self.folder / "keys").write_bytes(b"-----BEGIN PUB")
        for number in range(3):
            self.assertTrue(self.accepts(self.issue("ed", "EdDSA", jti=str(number))))
        self.assertEqual(self.member.log().count("keeping the previous JWT keys"), 1)

    def test_a_new_private_key_is_used_only_once_other_users_cannot_read_it(self):
        key = self.folder / "signing-key"
        key.write_bytes(self.read("ca"))
        key.chmod(0o600)
        self.start("sign-method=ES256,priv-key=signing-key")
        key.write_bytes(self.read("p256"))
        key.chmod(0o644)
        self.assertFalse(self.accepts(self.issue("p256", "ES256")))
        self.assertTrue(self.accepts(self.issue("ca", "ES256")))
        self.assertIn("all users can read or write the private key", self.member.log())
        key.chmod(0o600)
        self.assertTrue(self.accepts(self.issue("p256", "ES256")))

    def test_unusable_keys_are_rejected_at_startup(self):
        for options, message in (
                ("HS256,priv-key=short-secret", "has 31 bytes, but HS256 needs a secret of"),
                ("HS256,pub-key=secret", "HS256 needs priv-key"),
                ("RS256,priv-key=short-rsa", "RS256 needs an RSA key of at least 2048 bits"),
                ("RS256,pub-key=short-rsa.pub", "RS256 needs an RSA key of at least 2048 bits"),
                ("PS256,priv-key=short-rsa", "PS256 needs an RSA key of at least 2048 bits"),
                ("ES384,priv-key=p256", "ES384 needs an EC key on curve P-384"),
                ("ES256,priv-key=secp256k1", "ES256 needs an EC key on curve P-256"),
                ("EdDSA,pub-key=rsa.pub", "rsa.pub has the wrong kind of key"),
                ("RS256,priv-key=secret", "secret has no unencrypted private key"),
                ("RS256,pub-key=secret", "secret has no public key or certificate"),
                ("RS256,pub-key=.", "cannot read .: Is a directory"),
                ("RS256,pub-key=/dev/zero", "larger than 1 MiB"),
                ("none,priv-key=rsa", "unknown sign-method 'none'; use one of RS256, RS384")):
            member = Cluster(RAFTD, str(self.folder), "--auth-token", "jwt,sign-method=" + options,
                             size=1).members[0]
            done = subprocess.run(member.command, cwd=self.folder, capture_output=True,
                                  encoding="utf-8", timeout=PATIENCE, check=False)
            self.assertEqual(done.returncode, 2, options)
            self.assertIn(message, done.stderr)


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1] + sys.argv[2:])
