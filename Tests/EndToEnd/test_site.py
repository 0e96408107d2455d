"""`export --site`: its files, and a student's way through them in Chromium."""

import functools
import http.server
import re
import shutil
import threading
from pathlib import Path

import pytest
from live_browser import LiveBrowser
from support import Program, wait_for, write

pytestmark = pytest.mark.usefixtures("page_engine")

LAPTOP, PHONE = (1280, 800), (390, 800)
LESSONS, EXERCISES = 16, 9
SIZE_LIMIT = 10_000_000
# What is left of these screens inside a browser.
SMALL_LAPTOP, SMALL_PHONE = (1366, 650), (390, 664)
OWN = '# Summary: Mine <b>only\nraftarium 1\ncluster nodes=3\nrun 1s\nsay "A leader."\n'
SOLUTIONS = {
    "two-leaders": ["isolate n3", "run 1s", "client c2 put x 2", "run 5s"],
    "snapshot": ["isolate n3", *["propose n1 put x 2"] * 12, "run 500ms", "heal", "run 3s"],
    "rescue-an-entry": ["restart n1", "restart n3", "run 30s", "restart n2", "run 10s"],
    "waiting-callbacks": ["campaign n3", "run 1s", "campaign n2", "run 1s"],
    "avoid-a-snapshot": ["crash n1", "restart n2", "restart n3", "run 30s"],
}


@pytest.fixture(scope="module")
def site(program, module_folder):
    program.output("export", "--site", module_folder / "site")
    return module_folder / "site"


@pytest.fixture(scope="module")
def host(site):
    """The site's address on a server, where it is not at the root."""
    files = functools.partial(http.server.SimpleHTTPRequestHandler, directory=site.parent)
    with http.server.ThreadingHTTPServer(("127.0.0.1", 0), files) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        yield f"http://127.0.0.1:{server.server_port}/{site.name}/"
        server.shutdown()


@pytest.fixture(scope="module")
def browser():
    with LiveBrowser() as browser:
        browser.emulate({"prefers-reduced-motion": "reduce"})
        yield browser


@pytest.fixture
def page(browser, site, host):
    browser.resize(*LAPTOP)
    yield browser
    browser.forget_sessions()
    browser.assert_clean(site, host)


def test_default_site_is_light(site):
    assert sum(file.stat().st_size for file in site.iterdir()) < SIZE_LIMIT


@pytest.mark.parametrize(
    ("place", "size"),
    [
        ("disk", LAPTOP),
        ("server", PHONE),
        pytest.param("disk", PHONE, marks=pytest.mark.long),
        pytest.param("server", LAPTOP, marks=pytest.mark.long),
    ],
)
def test_links_lead_through_every_page_and_each_cluster_is_live(page, site, host, place, size):
    page.resize(*size)
    index = (host if place == "server" else f"file://{site}/") + "index.html"
    page.open(index)
    listed = page.run("[...document.querySelectorAll('li a')].map((link) => link.href)")
    assert len(listed) == LESSONS + EXERCISES + 1
    page.until("document.querySelector('#picture .node')")
    page.follow("#start")
    for address in listed:
        page.until_ready()
        assert page.run("location.href") == address
        assert page.run("root.scrollWidth <= innerWidth"), address
        page.run("read(moments.length - 1, { isJump: true }); closeComparison()")
        page.examine(1)
        page.until_text("#fields", "currentTerm")
        page.press("Escape")
        page.follow("#heading a" if address == listed[-1] else "#text [rel=next]")
    assert page.run("location.href") == index


@pytest.mark.parametrize("name", SOLUTIONS)
def test_downloaded_solution_is_accepted(page, site, program, folder, name):
    exercise = f"exercise-{name}"
    page.call("Browser.setDownloadBehavior", behavior="allow", downloadPath=str(folder))
    page.open(f"file://{site}/{exercise}.html")
    page.until_ready()
    for command in SOLUTIONS[name]:
        page.enter(command)
    page.reload()
    page.until_text("#goal", "Goal reached")
    page.scroll_and_click(".moment p")
    page.click("#download")
    solution = folder / f"my-{exercise}.raft"
    wait_for(solution.exists, "nothing was downloaded")
    result = program.run("verify", "--grade", "--exercise", exercise, solution)
    assert result.code == 0, result.stdout


def test_write_button_does_not_spoil_a_goal_about_x(page, site):
    page.open(f"file://{site}/exercise-old-entry.html")
    page.until_ready()
    page.act(1, "propose n1 put y 1")
    page.call("Browser.setDownloadBehavior", behavior="deny")
    page.scroll_and_click("#download")
    page.until_text("#notice", "has not reached the goal")
    page.enter("run 500ms")
    page.until_text("#goal", "Goal reached")


def test_named_scripts_get_a_page_each_even_if_their_names_clash(program, folder):
    scripts = [write(folder / name, OWN) for name in ("Split vote.raft", "index.raft")]
    program.output("export", "split-vote", *scripts, "--site", folder / "site")
    pages = {file.stem for file in (folder / "site").glob("*.html")}
    assert pages == {"index", "index-2", "split-vote", "split-vote-2"}
    assert "Mine &lt;b&gt;only" in (folder / "site/index.html").read_text()


def test_group_stands_for_its_lessons_and_a_folder_hides_no_lesson(program, folder, monkeypatch):
    monkeypatch.chdir(folder)
    (folder / "log-gc").mkdir()
    program.output("export", "log-gc", "exercises", "--site", "log-gc")
    assert (folder / "log-gc/index.html").read_text().count("<li>") == 1 + EXERCISES


def test_title_option_sets_the_heading(program, folder):
    program.output("export", "split-vote", "--site", folder, "--title", "Raft & <you>")
    assert "<title>Raft &amp; &lt;you&gt;</title>" in (folder / "index.html").read_text()
    result = program.run("export", "split-vote", "--html", folder / "a.html", "--title", "A")
    assert result.code == 2 and "--title is for --site" in result.stderr


def test_language_file_sets_the_title_and_gives_the_engine_a_new_address(program, site, folder):
    words = write(folder / "en.toml", '[site]\ntitle = "CS 244"\n')
    program.output("export", "split-vote", "--site", folder / "site", "--language", words)
    assert "<title>CS 244</title>" in (folder / "site" / "index.html").read_text()
    old, new = (
        re.search(r"engine\.js\?\w+", (place / "split-vote.html").read_text())[0]
        for place in (site, folder / "site")
    )
    assert old != new


def test_every_page_of_both_courses_shows_its_scene_legibly(page, site):
    checks = Path(__file__).with_name("diagram_checks.js").read_text()
    lessons = re.findall(r'<li>\s*<a href="(.*?)"', (site / "index.html").read_text())[:LESSONS]
    assert len(lessons) == LESSONS
    problems = []
    for lesson in lessons:
        page.open(f"file://{site}/{lesson}")
        page.until_ready()
        page.run(checks)
        for size in (SMALL_LAPTOP, SMALL_PHONE):
            page.resize(*size)
            problems += [f"{lesson} {size} {one}" for one in page.run("problemsOfAllPages()")]
    assert problems == []


def test_export_replaces_its_own_pages_but_not_an_edited_one(program, folder):
    command = ("export", "split-vote", "--site", folder)
    program.output(*command)
    program.output(*command)
    index = folder / "index.html"
    edited = index.read_text().replace("<main>", "<main>Welcome")
    index.write_text(edited)
    result = program.run(*command)
    assert (result.code, index.read_text()) == (2, edited)
    assert "index.html" in result.stderr


def test_without_the_engine_the_lessons_are_for_reading(program, folder):
    # The program looks for the engine relative to its own folder.
    alone = Program(shutil.copy(program, folder))
    result = alone.run("export", "--site", folder / "site", RAFTARIUM_PAGE_ENGINE="")
    assert result.code == 0
    assert ".ci/engine" in result.stderr
    assert len(list((folder / "site").iterdir())) == LESSONS + 1
