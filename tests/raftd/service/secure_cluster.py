"""Members who show each other, and their clients, who they are; and certificates of all kinds."""

import os
import shutil
import ssl
import subprocess
from pathlib import Path

from cluster import PATIENCE, Cluster, Member, free_ports


def certificates(raftd, folder, *hosts):
    """Makes an authority, and what it signs; returns where a file of it is."""
    subprocess.run([raftd, "certs", folder, *hosts], check=True, stdout=subprocess.DEVNULL,
                   timeout=PATIENCE)
    return lambda name: os.path.join(folder, name)


CONFIGURATION = """
[ca]
default_ca = it
[it]
database = {folder}/index.txt
new_certs_dir = {folder}
certificate = {made}/ca.crt
private_key = {made}/ca.key
rand_serial = yes
unique_subject = no
default_md = sha256
default_crl_days = 30
copy_extensions = copy
policy = names
[names]
commonName = optional
organizationName = optional
[of_member]
extendedKeyUsage = serverAuth, clientAuth
[of_client]
extendedKeyUsage = clientAuth
[of_server]
extendedKeyUsage = serverAuth
[of_authority]
basicConstraints = critical, CA:true
"""


class Authority:
    """Signs with the key of an authority that `certificates` has made, but also what that never
    would: certificates of yesterday, and lists of what is revoked. Needs openssl."""

    def __init__(self, folder, made):
        os.mkdir(folder)
        self.folder, self.authority = folder, made("ca.crt")
        with open(self.path("ca.cnf"), "w", encoding="ascii") as file:
            file.write(CONFIGURATION.format(folder=folder, made=os.path.dirname(made("ca.crt"))))
        with open(self.path("index.txt"), "w", encoding="ascii"):
            pass

    def path(self, name):
        """A file of its folder."""
        return os.path.join(self.folder, name)

    def openssl(self, *words):
        """It must succeed."""
        subprocess.run(["openssl", *words], check=True, capture_output=True, timeout=8 * PATIENCE)

    def sign(self, name, begin="20200101000000Z", end="20990101000000Z", extensions="of_client",
             host=None, subject=None, key=("ec", "-pkeyopt", "ec_paramgen_curve:P-256")):
        """Returns the files of a certificate and its key, without their endings."""
        path = self.path(name)
        self.openssl("req", "-new", "-newkey", *key,
                     "-nodes", "-subj", subject or "/CN=" + name, "-keyout", path + ".key",
                     *(["-addext", "subjectAltName=IP:" + host] if host else []),
                     "-out", path + ".csr")
        self.openssl("ca", "-batch", "-notext", "-config", self.path("ca.cnf"), "-in",
                     path + ".csr", "-out", path + ".crt", "-startdate", begin, "-enddate", end,
                     "-extensions", extensions)
        return path

    def alter(self, path, old, new):
        """Replaces bytes in a certificate from sign() with as many others, and signs it again. This
        makes names that openssl's options cannot express."""
        file = Path(path + ".crt")
        der = ssl.PEM_cert_to_DER_cert(file.read_text(encoding="ascii"))
        assert der.count(old) == 1 and len(old) == len(new)
        file.write_text(ssl.DER_cert_to_PEM_cert(der.replace(old, new)), encoding="ascii")
        self.openssl("x509", "-x509toreq", "-in", file, "-copy_extensions", "copy",
                     "-key", path + ".key", "-out", path + ".csr")
        self.openssl("x509", "-req", "-in", path + ".csr", "-copy_extensions", "copy", "-out", file,
                     "-CA", self.authority, "-CAkey", Path(self.authority).with_suffix(".key"))
        return path

    def intermediate(self, name, **options):
        """Signs a CA. Revoke it with `revoke(path(name))`."""
        path = self.sign(name, **{"extensions": "of_authority"} | options)
        os.mkdir(path)
        for extension in (".crt", ".key"):
            shutil.copy(path + extension, os.path.join(path, "ca" + extension))
        return Authority(os.path.join(path, "issued"), lambda file: os.path.join(path, file))

    def revoke(self, path):
        """From the next list on it is good for nothing."""
        self.openssl("ca", "-config", self.path("ca.cnf"), "-revoke", path + ".crt")

    def write_list(self, folder):
        """Of what is revoked, named as whoever looks there for it expects."""
        os.makedirs(folder, exist_ok=True)
        self.openssl("ca", "-config", self.path("ca.cnf"), "-gencrl", "-out",
                     os.path.join(folder, "revoked.pem"))
        self.openssl("rehash", folder)


class SecureCluster(Cluster):
    """Three members with certificates."""

    def __init__(self, raftd, folder, made, *options):
        files = ["-cert-file", made("member.crt"), "-key-file", made("member.key"),
                 "-trusted-ca-file", made("ca.crt")]
        of_clients = ["-" + word if word.startswith("-") else word for word in files]
        of_members = ["--peer" + word if word.startswith("-") else word for word in files]
        super().__init__(raftd, folder, *of_clients, "--client-cert-auth", *of_members, *options)
        self.shown = ["--cacert", made("ca.crt"), "--cert", made("root.crt"),
                      "--key", made("root.key")]
        ports = free_ports(9)
        self.members = [Member(folder, "abc"[i], *ports[3 * i:3 * i + 3], scheme="https")
                        for i in range(3)]
        for member in self.members:
            self.meet(member)
        for member in self.members:
            self.tell(member)

    def command(self, *words, at=None):
        return [*super().command(at=at), *self.shown, *words]
