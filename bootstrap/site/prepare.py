"""Copies the Markdown, which is written for GitHub, to the directory that Zensical builds.

Usage: prepare.py DIRECTORY

GITHUB_REPOSITORY replaces the placeholder OWNER/REPO, GITHUB_SHA is the commit that links to source
code point to, and SITE_URL is the site's address if that is not the default of GitHub Pages.
"""

import os
import re
import shutil
import sys
from itertools import pairwise
from pathlib import Path
from string import Template

from markdown_it import MarkdownIt

HERE = Path(__file__).resolve().parent
ROOT = HERE.parent.parent
DOCS = ROOT / "bootstrap/docs"
SAMPLES = ROOT / "bootstrap/samples"
CONTENTS = DOCS / "contents.md"

PLACEHOLDER = "OWNER/REPO"
REPOSITORY = os.environ.get("GITHUB_REPOSITORY") or PLACEHOLDER
COMMIT = os.environ.get("GITHUB_SHA") or "HEAD"
OWNER, NAME = REPOSITORY.split("/")

# Code is matched first, so that text in it is not taken for a link.
CODE_OR_LINK = re.compile(r"```.*?```|`[^`\n]*`|\]\((?P<path>[^)#:\s]+)(?P<anchor>#[^)]*)?\)", re.DOTALL)

# The place in the site of each file or directory of the repository that the site includes.
PLACES = {
    **{file: file.relative_to(DOCS) for file in DOCS.rglob("*") if file.is_file()},
    **{file: Path("project", file.name.lower()) for file in ROOT.glob(".github/*.md") if file.stem.isalpha()},
    **{file: Path("samples", file.stem + ".md") for file in SAMPLES.glob("*.yaml")},
    ROOT / "README.md": Path("overview.md"),
    SAMPLES: Path("samples/index.md"),
}


def targets(page):
    """Returns the files that a page links to."""
    links = CODE_OR_LINK.finditer(page.read_text())
    return {(page.parent / link["path"]).resolve() for link in links if link["path"]}


def problems():
    """Finds what Zensical cannot. It checks the links and anchors within the site."""
    listed = targets(CONTENTS) | {CONTENTS}
    for page in PLACES:
        if page.suffix == ".md":
            for target in targets(page):
                if not target.exists():
                    yield f"{page.relative_to(ROOT)} links to {target}, which does not exist. Correct the link."
            if page.is_relative_to(DOCS) and page not in listed:
                yield f"{page.relative_to(ROOT)} is not in the navigation. Add it to {CONTENTS.relative_to(ROOT)}."


def with_site_links(page):
    """Returns a page with its links pointing into the site, or else to the repository."""

    def rewrite(link):
        if not link["path"]:
            return link[0]
        target = (page.parent / link["path"]).resolve()
        if target in PLACES:
            url = os.path.relpath(PLACES[target], PLACES[page].parent)
        else:
            view = "tree" if target.is_dir() else "blob"
            url = f"https://github.com/{REPOSITORY}/{view}/{COMMIT}/{target.relative_to(ROOT)}"
        return f"]({url}{link['anchor'] or ''})"

    return CODE_OR_LINK.sub(rewrite, page.read_text())


def with_repository(text):
    """Replaces the placeholders, and removes the lines that ask the reader to do so."""
    if REPOSITORY == PLACEHOLDER:
        return text
    text = re.sub(rf"(?m)^Replace `{PLACEHOLDER}`.*\n", "", text)
    # Image names must be in lower case.
    text = text.replace(f"ghcr.io/{PLACEHOLDER}", f"ghcr.io/{REPOSITORY.lower()}")
    return text.replace("ghcr.io/OWNER", f"ghcr.io/{OWNER.lower()}").replace(PLACEHOLDER, REPOSITORY)


def with_strict_lists(text):
    """Indents list items by four spaces and separates blocks, which Zensical requires and GitHub does not."""
    lines = text.split("\n")
    tokens = MarkdownIt().enable("table").parse(text)
    starts = set()
    for token, following in pairwise(tokens):
        if token.type == "list_item_open":
            marker = f"{token.info}{token.markup} "
            for line in range(token.map[0] + 1, token.map[1]):
                lines[line] = " " * (4 - len(marker)) + lines[line]
        # Paragraphs are hidden in a list that has no empty lines.
        elif token.type == "paragraph_open" and not token.hidden:
            starts.add(token.map[0])
        elif token.type == "paragraph_close" and not token.hidden and following.map:
            starts.add(following.map[0])
    return "\n".join("\n" + line if number in starts else line for number, line in enumerate(lines))


def sample_page(sample):
    return f"# {sample.name}\n\n[Download]({sample.name}) · [All samples](index.md)\n\n```yaml\n{sample.read_text()}```\n"


def sample_index():
    """Lists the samples, each with the first sentence of its leading comment."""
    page = "# Samples\n\n| File | Content |\n| --- | --- |\n"
    for sample in sorted(SAMPLES.glob("*.yaml")):
        comment = re.match(r"(#.*\n)*", sample.read_text())[0]
        summary = re.split(r"(?<=\.) ", " ".join(comment.replace("#", "").split()))[0]
        page += f"| [{sample.name}]({sample.stem}.md) | {summary} |\n"
    return page


def main(work):
    if found := sorted(problems()):
        sys.exit("\n".join(found))
    for source, place in PLACES.items():
        copy = work / "docs" / place
        copy.parent.mkdir(parents=True, exist_ok=True)
        if source == SAMPLES:
            copy.write_text(sample_index())
        elif source.parent == SAMPLES:
            copy.write_text(sample_page(source))
            shutil.copy(source, copy.parent)
        elif source.suffix == ".md":
            copy.write_text(with_strict_lists(with_repository(with_site_links(source))))
        else:
            shutil.copy(source, copy)
    known = REPOSITORY != PLACEHOLDER
    settings = Template((HERE / "zensical.toml").read_text()).substitute(
        repo_url=f"https://github.com/{REPOSITORY}" if known else "",
        site_url=os.environ.get("SITE_URL") or (f"https://{OWNER.lower()}.github.io/{NAME}/" if known else ""),
    )
    (work / "zensical.toml").write_text(settings)


if __name__ == "__main__":
    main(Path(sys.argv[1]))
