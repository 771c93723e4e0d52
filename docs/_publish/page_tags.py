"""Adds what only the published site has to the book's HTML pages."""

import re
from html import escape
from urllib.parse import quote

FRONT_PAGE = "docs/index.html"
PICTURE = "_static/preview.png"
PREVIEW_TAG = re.compile(r'<meta (?:property="og:|name="twitter:)[^>]*>\n?')
PAGE_SPECIFIC = re.compile(r'"og:(title|image|url)"')
TITLE = re.compile(r"<title>(.*?)</title>", re.DOTALL)
START_LINKS = re.compile(r'<div class="first-ways.*?</div>\n', re.DOTALL)


def shared_tags(front_page: str) -> list[str]:
    """The tags of docs/_templates/preview.html that every page can use unchanged."""
    return [tag.strip() for tag in PREVIEW_TAG.findall(front_page) if not PAGE_SPECIFIC.search(tag)]


def with_preview(page: str, name: str, address: str, shared: list[str]) -> str:
    """The page `name` with link preview tags and, if there is an address, a canonical link, which
    the Share dialog also uses. Raises ValueError if the page has no title."""
    head, end, body = page.partition("</head>")
    head = PREVIEW_TAG.sub("", head)
    title = TITLE.search(head)
    if not title:
        raise ValueError(f"{name} has no <title>")
    heading = title[1].replace('"', "&quot;")
    base = escape(address) or "../" * name.count("/")
    tags = [f'<meta property="og:title" content="{heading}">',
            f'<meta property="og:image" content="{base}{PICTURE}">', *shared]
    if address:
        url = base + quote(FRONT_PAGE if name == "index.html" else name)  # it only redirects
        tags += [f'<meta property="og:url" content="{url}">',
                 f'<link rel="canonical" href="{url}">']
    # Link crawlers read only the start of a page, and the playground's head has a long style sheet.
    return "\n".join([head[:title.end()], *tags, head[title.end():]]) + end + body


def with_downloads(front_page: str, downloads: dict[str, int]) -> str:
    """The front page with links to these files (name: size in bytes) at the top of the site."""
    def links(stem: str) -> str:
        return " or ".join(f'<a href="../{stem}.{kind}" download>{kind.upper()}</a>&nbsp;'
                           f"({downloads[f'{stem}.{kind}'] / 1e6:.1f}&nbsp;MB)"
                           for kind in ("pdf", "epub"))

    paragraph = (f'<p class="downloads">To read offline, download the book as {links("raft-book")},'
                 " and its companion, with the exercises and manuals, as "
                 f'{links("raft-book-companion")}.</p>\n')
    page, count = START_LINKS.subn(lambda match: match[0] + paragraph, front_page, count=1)
    if not count:
        raise ValueError(f"{FRONT_PAGE} has no 'first-ways' container for the download links")
    return page
