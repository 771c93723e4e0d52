"""Splits Doxygen's XML into one Breathe project for each page of the reference.

For every header that it shows, Breathe searches all files of the project, and the page then depends
on all of them. With one small project for each folder of code/, the search is short, and editing a
header invalidates only the page of its folder.
"""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path
from typing import TYPE_CHECKING, Any
from xml.etree import ElementTree
from xml.etree.ElementTree import Element

import doxygen_repair

if TYPE_CHECKING:
    from sphinx.application import Sphinx

# Breathe parses these, although the book never shows them. They are most of the XML, and they
# change when a header in another folder does.
UNUSED = {"incdepgraph", "invincdepgraph", "inheritancegraph", "collaborationgraph",
          "listofallmembers", "includedby"}
NESTED = {"innerclass", "innerconcept"}


def nested_ids(root: Element) -> Iterator[str]:
    """The ids of the classes and concepts that a header or a class declares."""
    return (child.attrib["refid"] for child in root.iterfind("compounddef/*")
            if child.tag in NESTED)


def with_nested(xml: Path, roots: dict[str, Element]) -> dict[str, Element]:
    """`roots` and everything declared inside them, by id."""
    found = dict(roots)
    for root in roots.values():
        found |= with_nested(xml, {refid: ElementTree.parse(xml / f"{refid}.xml").getroot()
                                   for refid in nested_ids(root)})
    return found


def serialized(root: Element) -> bytes:
    for definition in root:
        definition[:] = [child for child in definition if child.tag not in UNUSED]
    return bytes(ElementTree.tostring(root, encoding="utf-8", xml_declaration=True))


def index_of(headers: dict[str, Element]) -> bytes:
    index = Element("doxygenindex")
    for refid, root in headers.items():
        compound = ElementTree.SubElement(index, "compound", refid=refid, kind="file")
        ElementTree.SubElement(compound, "name").text = root.findtext("compounddef/compoundname")
    return bytes(ElementTree.tostring(index, encoding="utf-8", xml_declaration=True))


def write_if_changed(project: Path, files: dict[str, bytes]) -> None:
    """Writes all files or none, so that index.xml has the time of the last change. Obsolete files
    stay, because Breathe fails if a file that it has read before is missing."""
    paths = {project / f"{refid}.xml": content for refid, content in files.items()}
    if any(not path.exists() or path.read_bytes() != content for path, content in paths.items()):
        project.mkdir(parents=True, exist_ok=True)
        for path, content in paths.items():
            path.write_bytes(content)


def split(xml: Path, projects: dict[str, str], paths: list[str]) -> None:
    """Writes the repaired XML of the headers in `paths`, such as "node/node.h", to the project
    directory of their folder."""
    def parsed(kind: str) -> dict[str, Element]:
        return {refid: ElementTree.parse(xml / f"{refid}.xml").getroot()
                for refid in (compound.attrib["refid"] for compound in index
                              if compound.get("kind") == kind)}

    index = ElementTree.parse(xml / "index.xml").getroot()
    all_headers, namespaces = parsed("file"), parsed("namespace")
    headers: dict[str, dict[str, Element]] = {folder: {} for folder in projects}
    for refid, root in all_headers.items():
        for location in root.iterfind("compounddef/location"):
            if (path := location.attrib["file"]) in paths:
                headers[path.split("/")[0]][refid] = root
    contents = {folder: with_nested(xml, roots) for folder, roots in headers.items()}
    roots = [*all_headers.values(), *namespaces.values()]
    roots += [root for files in contents.values() for refid, root in files.items()
              if refid not in all_headers]
    doxygen_repair.repair([ElementTree.ElementTree(root) for root in roots])
    for folder, files in contents.items():
        write_if_changed(Path(projects[folder]),
                         {refid: serialized(root) for refid, root in files.items()}
                         | {"index": index_of(headers[folder])})


def on_builder_inited(app: Sphinx) -> None:
    if "docs/reference" in app.config.exclude_patterns:
        return
    xml = Path(app.config.doxygen_xml)
    projects = {folder: project for folder, project in app.config.breathe_projects.items()
                if folder != "plain"}  # plain_doxygen.py writes that one
    code = Path(app.confdir).parent / "code"
    paths = sorted(f"{folder}/{header.name}" for folder in projects
                   for header in (code / folder).glob("*.h"))
    # The build deletes this file along with the rest of the XML before it runs Doxygen.
    stamp, inputs = xml / "split.txt", "\n".join([app.config.directives, *paths])
    if (not stamp.exists() or stamp.read_text(encoding="utf-8") != inputs
            or not all(Path(project).exists() for project in projects.values())):
        split(xml, projects, paths)
        stamp.write_text(inputs, encoding="utf-8")


def setup(app: Sphinx) -> dict[str, Any]:
    app.add_config_value("doxygen_xml", "", "env")
    app.connect("builder-inited", on_builder_inited)
    return {"parallel_read_safe": True, "parallel_write_safe": True}
