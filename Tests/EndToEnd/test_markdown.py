"""The article from `export --markdown`, as GitHub's parser reads it, and its files."""

import html
import json
import re
import subprocess
import urllib.parse

import pytest
from support import require, write

PLAIN = [
    "<script>alert(1)</script> &amp; <b>x</b>",
    "# no heading, a_b_c, *a*, ~~b~~, $x$ and a|b",
    "1. no list",
    "- no list",
    "---",
    "[x](javascript:alert(1)) ![x](y.png) [^1] \\*",
    "www.example.org a@example.org ftp://example.org",
    "2 ** 3 ** 4 and a lone ` sign",
]
MARKED = {
    "`a<b>` and **bold**": "<code>a&lt;b&gt;</code> and <strong>bold</strong>",
    "已**提交。**然后": "已<strong>提交。</strong>然后",
    "![`x`](https://example.org/a_(b))": '!<a href="https://example.org/a_(b)"><code>x</code></a>',
    "见http://example.org。": '见<a href="http://example.org">http://example.org</a>。',
}


def script(*captions):
    lines = [f"say {json.dumps(text, ensure_ascii=False)}\nrun 150ms\n" for text in captions]
    return 'raftarium 1\ncluster nodes=3\nmark "one"\n' + "".join(lines)


def rendered(file):
    require("cmark-gfm")
    extensions = "-e autolink -e table -e strikethrough -e footnotes".split()
    return subprocess.check_output(["cmark-gfm", "--unsafe", *extensions, file], text=True)


def test_only_code_bold_text_and_links_are_markup(program, folder):
    article, page = folder / "a.md", folder / "a.html"
    program.output(
        "export", "-", "--markdown", article, "--html", page, input=script(*PLAIN, *MARKED)
    )
    expected = [html.escape(text) for text in PLAIN] + list(MARKED.values())
    for text in (rendered(article).replace("<!-- -->", ""), page.read_text()):
        assert [line for line in expected if f"<p>{line}</p>" not in text] == []


def test_it_has_figures_ladders_headings_and_folded_answers(program, folder):
    file = folder / "实验 (2).md"
    text = script("a", "b") + 'ask "Who?" answer nobody\nmark "silent"\ncrash n1\n'
    program.output("export", "-", "--markdown", file, "--ladder", input=text)
    page = rendered(file)
    sources = re.findall(r'<img src="([^"]+)" alt="[^"]{40,}"', page)
    figures = [(folder / urllib.parse.unquote(source)).read_text() for source in sources]
    assert len(figures) == 5 and not any("History" in figure for figure in figures)
    assert re.search(r"<details>.*nobody.*</details>.*<h2>silent</h2>", page, re.S)


def test_a_figure_is_described_in_words_with_its_partition(program, folder):
    text = script() + 'isolate n3\ncampaign n1\nsay "Now."\n'
    program.output("export", "-", "--markdown", folder / "a.md", input=text)
    description = re.search(r'alt="([^"]+)"', rendered(folder / "a.md"))[1]
    assert "n3: isolated from all other nodes" in description and description.isascii()


def test_a_missing_folder_is_reported_with_the_name_that_was_given(program, folder):
    result = program.run("export", "split-vote", "--markdown", folder / "missing" / "a.md")
    assert result.code == 2 and "missing/a.md" in result.stderr


def test_exporting_again_replaces_only_what_it_wrote(program, folder):
    file, figures = folder / "a.md", folder / "a-figures"
    program.output("export", "-", "--markdown", file, input=script("old", "older"))
    file.write_text(f"My preface\n\n{file.read_text()}\nMy notes\n", newline="\r\n")
    write(figures / "page-09.svg", "mine")
    program.output("export", "-", "--markdown", file, input=script("new"))
    assert re.findall(r"^(?:My.*|old.*|new)$", file.read_text(), re.M) == [
        "My preface",
        "new",
        "My notes",
    ]
    assert sorted(path.name for path in figures.iterdir()) == ["page-01.svg", "page-09.svg"]


@pytest.mark.parametrize("edited", ["a.md", "a-figures/page-01.svg"])
def test_an_edited_file_stops_the_export(program, folder, edited):
    program.output("export", "-", "--markdown", folder / "a.md", input=script("old"))
    write(folder / edited, (folder / edited).read_text().replace("follower", "member"))
    result = program.run("export", "-", "--markdown", folder / "a.md", input=script("new"))
    assert result.code == 2 and edited in result.stderr
    assert "member" in (folder / edited).read_text() and "old" in (folder / "a.md").read_text()
