"""Reads a member's HTTP pages and metrics."""

import contextlib
import http.client
import re

from cluster import PATIENCE


def get(url, path, method="GET"):
    """The status and the text of a page."""
    connection = http.client.HTTPConnection(url.removeprefix("http://"), timeout=PATIENCE)
    with contextlib.closing(connection):
        connection.request(method, path)
        response = connection.getresponse()
        return response.status, response.read().decode()


class Scrape:
    """A member's metrics at one moment."""

    def __init__(self, member):
        status, self.text = get(member.client_url, "/metrics")
        assert status == 200, self.text
        self.samples = [
            (name, dict(re.findall(r'(\w+)="([^"]*)"', labels)), float(value))
            for name, labels, value in re.findall(r"(?m)^(\w+)(\S*) (\S+)$", self.text)]

    def names(self):
        return {name for name, _, _ in self.samples}

    def values(self, name, **wanted):
        """Of the series that have these labels."""
        return [value for other, labels, value in self.samples
                if other == name and wanted.items() <= labels.items()]

    def sum(self, name, **wanted):
        return sum(self.values(name, **wanted))

    def slower_than(self, histogram, seconds, **wanted):
        """The number of observations above the last bucket that ends by `seconds`."""
        within = max(value for name, labels, value in self.samples
                     if name == histogram + "_bucket" and wanted.items() <= labels.items()
                     and float(labels["le"]) <= seconds)
        return self.sum(histogram + "_count", **wanted) - within
