"""A cluster of chapter 12's servers, with certificates from the chapter's own script."""

import os
import ssl
import subprocess

from cluster import ROOT, Cluster

CERTIFY = ROOT / "code/plain/security/certify"


class SecureCluster(Cluster):
    """S1 to S4 have certificates, and the test connects as root."""

    file_stem = "service"

    def __init__(self, program):
        super().__init__(program)
        self.certs = self.directory / "certs"
        self.certify("S1", "S2", "S3", "S4", "root")
        self.tls = self.context("root")

    def certify(self, *names, days=365):
        subprocess.run([CERTIFY, *names], cwd=self.directory, check=True,
                       env=os.environ | {"DAYS": str(days)})

    def context(self, name):
        """Presents certs/NAME.crt, or no certificate if the name is None."""
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        # The server closes without TLS's close_notify. OpenSSL would answer with an alert, which
        # fails after Connection.finish() has closed the sending half.
        context.options |= ssl.OP_IGNORE_UNEXPECTED_EOF
        context.check_hostname = False
        context.load_verify_locations(self.certs / "ca.crt")
        if name:
            context.load_cert_chain(self.certs / f"{name}.crt", self.certs / f"{name}.key")
        return context
