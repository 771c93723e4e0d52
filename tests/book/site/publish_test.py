#!/usr/bin/python3
"""The scripts in docs/_publish, on a book of three pages and with a fake Chromium."""

import base64
import contextlib
import gzip
import io
import os
import sys
import tempfile
import unittest
import zipfile
import zlib
from pathlib import Path
from unittest import mock

sys.path.insert(0, str(Path(__file__).resolve().parents[3] / "docs/_publish"))

from address import normalized  # noqa: E402
from assemble_site import assemble  # noqa: E402
from build_paths import path_pattern  # noqa: E402
from print_pdf import print_if_changed, print_pdf, print_volumes  # noqa: E402

PREVIEW = ('<meta property="og:title" content="Raft">\n'
           '<meta property="og:description" content="A book.">\n'
           '<meta property="og:image" content="../_static/preview.png">\n')


class Address(unittest.TestCase):
    def test_a_valid_address_is_normalized(self):
        for given, expected in {
            "": "",
            "https://books.example": "https://books.example/",
            "HTTPS://Books.Example/Raft": "https://books.example/Raft/",
            "http://127.0.0.1:8000/a/b//": "http://127.0.0.1:8000/a/b/",
            "http://[::1]:8000/~ada": "http://[::1]:8000/~ada/",
            "https://bücher.example/ä%20b": "https://xn--bcher-kva.example/%C3%A4%20b/",
        }.items():
            self.assertEqual(normalized(given), expected)
            self.assertEqual(normalized(expected), expected)

    def test_an_invalid_address_is_rejected_with_its_reason(self):
        for reason, addresses in {
            "must start with": ["books.example", "/raft", "file:///raft", "javascript:alert(1)"],
            "cannot contain": ["https://a.example/a b", 'https://a.example/"><b>',
                               "https://a.example/\r", "\ufeffhttps://a.example"],
            "query": ["https://a.example/?", "https://a.example/#top"],
            "password": ["https://ada:secret@a.example/"],
            "names a page": ["https://a.example/index.html"],
            "segment": ["https://a.example/a/../b"],
            "port": ["https://a.example:99999", "https://a.example:x/"],
            "host name": ["https://", "https:///raft", "https://a..example", "https://$HOST/"],
        }.items():
            for address in addresses:
                with self.subTest(address), self.assertRaisesRegex(ValueError, reason):
                    normalized(address)


class InScratchFolder(unittest.TestCase):
    def setUp(self):
        self.root = Path(self.enterContext(tempfile.TemporaryDirectory())) / "my raft #1"

    def write(self, name, content):
        file = self.root / name
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_bytes(content.encode() if isinstance(content, str) else content)
        return file

    def read(self, name):
        return (self.root / name).read_text(encoding="utf-8")


class Assembly(InScratchFolder):
    def setUp(self):
        super().setUp()
        self.page("index.html", "Raft", PREVIEW)
        self.page("docs/index.html", "Raft", PREVIEW, '<div class="first-ways">\n</div>\n')
        self.page("chapters/02/chapter.html", 'The "term" &amp; votes')
        self.write("book/site-html/.buildinfo", "")
        self.write("book/book.pdf", b"%PDF" + bytes(1_200_000))
        self.write("book/book.epub", "epub")
        self.write("book/companion.pdf", b"%PDF" + bytes(100_000))
        self.write("book/companion.epub", "epub")

    def page(self, name, title, head="", body=""):
        self.write(f"book/site-html/{name}", f"<head>{head}<title>{title}</title></head>{body}")

    def assemble(self, address=""):
        assemble(self.root / "book", self.root / "site", address, self.root)

    def files(self):
        site = self.root / "site"
        return sorted(str(file.relative_to(site)) for file in site.rglob("*") if file.is_file())

    def test_the_site_has_its_files_and_none_from_an_earlier_or_interrupted_run(self):
        for stale in ("site/old.html", "book/site-incomplete/half.js", "book/site-replaced/old.js"):
            self.write(stale, "")
        self.assemble()
        self.assertEqual(self.files(), [".nojekyll", "chapters/02/chapter.html", "docs/index.html",
                                        "index.html", "raft-book-companion.epub",
                                        "raft-book-companion.pdf", "raft-book.epub",
                                        "raft-book.pdf"])

    def test_only_the_front_page_links_to_the_downloads(self):
        self.assemble()
        self.assertIn('<a href="../raft-book.pdf" download>PDF</a>&nbsp;(1.2&nbsp;MB)',
                      self.read("site/docs/index.html"))
        self.assertIn('<a href="../raft-book-companion.pdf" download>PDF</a>&nbsp;(0.1&nbsp;MB)',
                      self.read("site/docs/index.html"))
        self.assertNotIn("raft-book", self.read("site/chapters/02/chapter.html"))

    def test_without_an_address_every_link_is_relative(self):
        self.assemble()
        page = self.read("site/chapters/02/chapter.html")
        self.assertIn('"og:image" content="../../_static/preview.png"', page)
        self.assertIn('"og:title" content="The &quot;term&quot; &amp; votes"', page)
        self.assertIn('"og:description" content="A book."', page)
        self.assertNotRegex(page, "canonical|og:url")

    def test_with_an_address_each_page_has_one_absolute_picture_and_canonical_link(self):
        self.assemble("https://books.example/r&d/")
        base = "https://books.example/r&amp;d/"
        for name, target in {"index.html": "docs/index.html", "docs/index.html": "docs/index.html",
                             "chapters/02/chapter.html": "chapters/02/chapter.html"}.items():
            page = self.read(f"site/{name}")
            self.assertIn(f'<link rel="canonical" href="{base}{target}">', page)
            self.assertIn(f'"og:image" content="{base}_static/preview.png"', page)
            self.assertEqual(page.count('"og:image"'), 1)

    def test_a_failed_run_leaves_the_previous_site_whole(self):
        self.assemble()
        before = self.files()
        self.page("new.html", "New")
        (self.root / "book/book.epub").unlink()
        self.assertRaises(OSError, self.assemble)
        self.assertEqual(self.files(), before)

    def test_a_path_of_the_build_machine_is_found_in_every_kind_of_file(self):
        path = os.fsencode(self.root / "book/log.h")
        payload = bytes(range(256)) + path
        archive = io.BytesIO()
        with zipfile.ZipFile(archive, "w", zipfile.ZIP_DEFLATED) as epub:
            epub.writestr("page.xhtml", payload)
        for name, content in {
            "plain.txt": path,
            "url.css": (self.root / "book").as_uri(),
            "module.js": b'"%b"' % base64.b64encode(gzip.compress(payload)),
            "run.js": b'"%b"' % base64.b64encode(zlib.compress(payload, wbits=-15)),
            "a.epub": archive.getvalue(),
            "a.pdf": "/URI (file:///elsewhere/page.html)",
        }.items():
            file = self.write(f"book/site-html/{name}", content)
            with self.subTest(name), self.assertRaisesRegex(ValueError, f"{name} contains "):
                self.assemble()
            file.unlink()
        self.assertFalse((self.root / "site").exists())

    def test_a_short_checkout_path_does_not_match_urls_or_other_paths(self):
        pattern = path_pattern(Path("/usr"))
        self.assertTrue(pattern.search(b"\0/usr/bin/x"))
        for text in (b"https://a.example/usr/bin/", b"/opt/usr/bin/", b"/usr/binary", b"/usr"):
            self.assertIsNone(pattern.search(text), text)


class Printing(InScratchFolder):
    SUCCEED = 'for a; do case $a in --print-to-pdf=*) echo "%PDF %%EOF" >"${a#*=}";; esac; done'

    def print_with(self, script, is_root=False):
        """Returns, for each start of Chromium, whether its sandbox was on."""
        self.write("calls", "")
        self.write("chromium", f'#!/bin/sh\necho "$*" >>"${{0%/*}}/calls"\n{script}\n').chmod(0o755)
        with mock.patch.dict(os.environ, PATH=str(self.root)), \
                contextlib.redirect_stdout(io.StringIO()):
            print_pdf(self.write("page.html", ""), self.root / "book.pdf", is_root)
        self.assertEqual(self.read("book.pdf"), "%PDF %%EOF\n")
        return ["--no-sandbox" not in call for call in self.read("calls").splitlines()]

    def test_only_root_starts_without_the_sandbox(self):
        self.assertEqual(self.print_with(self.SUCCEED), [True])
        self.assertEqual(self.print_with(self.SUCCEED, is_root=True), [False])

    def test_chromium_gets_an_escaped_url_and_no_background_networking(self):
        self.print_with(self.SUCCEED)
        self.assertIn("my%20raft%20%231/page.html", self.read("calls"))
        self.assertIn("--disable-background-networking", self.read("calls"))

    def test_a_sandbox_that_cannot_start_is_turned_off(self):
        script = f'case $* in *--no-sandbox*) {self.SUCCEED};; *) echo "No usable sandbox!";; esac'
        self.assertEqual(self.print_with(script), [True, False])

    def test_the_pdf_is_printed_again_only_after_a_change(self):
        self.print_with(self.SUCCEED)
        self.write("single/page.html", "")
        for style, total_runs in (("old", 3), ("old", 3), ("new", 5)):  # with drafts
            self.write("single/print.css", style)
            with mock.patch.dict(os.environ, PATH=str(self.root)):
                print_if_changed(self.root / "single", {"page.html": self.root / "book.pdf"})
            self.assertEqual(len(self.read("calls").splitlines()), total_runs)

    def test_another_failure_is_reported_and_keeps_the_sandbox_and_the_old_file(self):
        self.write("book.pdf", "old")
        for script in ("echo out of memory; exit 1", self.SUCCEED.replace("%%EOF", "truncated")):
            with self.assertRaisesRegex(OSError, "could not print"):
                self.print_with(script)
            self.assertNotIn("--no-sandbox", self.read("calls"))
            self.assertEqual(self.read("book.pdf"), "old")


class PageNumbers(InScratchFolder):
    # The page tree as Chromium writes it. Object 9 is page 1, object 4 is 2, and object 6 is 3.
    TREE = ("20 0 obj\n<</Type /Pages\n/Count 2\n/Kids [9 0 R 4 0 R]\n/Parent 21 0 R>>\nendobj\n"
            "21 0 obj\n<</Type /Pages\n/Count 3\n/Kids [20 0 R 6 0 R]>>\nendobj\n"
            "22 0 obj\n<</Type /Catalog\n/Pages 21 0 R>>\nendobj\n")

    def print_volumes(self, objects, cited="companion#top"):
        """Both volumes have the ID "top". Each run of Chromium puts it on the next of `objects`."""
        pages = iter(objects)

        def fake_print(page, pdf, is_root):
            pdf.write_text(f"{self.TREE}/top [{next(pages)} 0 R /XYZ 0 0 0]\n"
                           + page.read_text(encoding="utf-8"), encoding="utf-8")

        volumes = {self.write(f"{name}.html", f'<a href="#top" data-place="{name}#top"></a>'
                              f'<span class="page-number" data-of="{place}"></span>'):
                   self.write(f"{name}.pdf", "old")
                   for name, place in (("book", cited), ("companion", "book#top"))}
        with mock.patch("print_pdf.print_pdf", fake_print):
            print_volumes(volumes)

    def test_each_volume_cites_the_page_in_the_other(self):
        self.print_volumes([4, 6] * 2)
        self.assertIn('"companion#top">3</span>', self.read("book.pdf"))
        self.assertIn('"book#top">2</span>', self.read("companion.pdf"))

    def test_a_place_that_moves_after_the_draft_is_cited_on_its_final_page(self):
        self.print_volumes([4, 6, 4, 9, 4, 9])
        self.assertIn('"companion#top">1</span>', self.read("book.pdf"))

    def test_a_missing_or_unsettled_place_is_an_error_and_keeps_the_old_files(self):
        for reason, objects, cited in (("page for companion#gone", [4, 6], "companion#gone"),
                                       ("keep moving", [4, 6, 4, 9] * 2, "companion#top")):
            with self.assertRaisesRegex(ValueError, reason):
                self.print_volumes(objects, cited)
            self.assertEqual([self.read("book.pdf"), self.read("companion.pdf")], ["old", "old"])


if __name__ == "__main__":
    unittest.main()
