"""Build the front end into build/static: our own files, and those files of npm packages that the pages use."""

import os
import re
import shutil
import sys

from devtools.install import (
    CHECKOUT,
    HOME,
    NODE,
    InstallError,
    digest_of,
    install_program,
    install_python_packages,
    is_current,
    run,
    works,
)

# What is compiled, and what is copied, from where to where. Everything else in static/ is copied as it is.
SASS = {
    "static/portal.scss": "portal.css",
    "static/components.scss": "components.css",
}
COPIES = {
    **{
        f"node_modules/@expo-google-fonts/schibsted-grotesk/{weight}/SchibstedGrotesk_{weight}.ttf": f"pdf/{weight}.ttf"
        for weight in ["400Regular", "600SemiBold", "700Bold"]
    },
    "node_modules/@fontsource-variable/schibsted-grotesk/files/schibsted-grotesk-latin-wght-normal.woff2": (
        "schibsted-grotesk.woff2"
    ),
    "node_modules/govuk-frontend/dist/govuk/govuk-frontend.min.js": "govuk-frontend.js",
    "node_modules/htmx.org/dist/htmx.min.js": "htmx.js",
}

BUILT = CHECKOUT / "build" / "static"
STAMP = CHECKOUT / "build" / "static.stamp"
PACKAGES = [CHECKOUT / name for name in ("package.json", "package-lock.json", ".npmrc")]
NODE_MODULES = CHECKOUT / "node_modules"
KIT = CHECKOUT / "common" / "templatetags" / "kit.py"
ICONS = NODE_MODULES / "lucide-static" / "icons"
TEMPLATE_TAG = re.compile("{%.*?%}")
QUOTED = re.compile('"([a-z0-9-]+)"')
SOURCE_MAP = re.compile(rb"^//# sourceMappingURL=.*$", re.MULTILINE)
COMMENT_LINE = re.compile(rb"^ *// .*$", re.MULTILINE)
# Node is the system's or, on machines with none or an old one, our own.
PATH = f"{HOME / NODE / 'bin'}{os.pathsep}{os.environ.get('PATH', os.defpath)}"


def program(name):
    """The path of `node` or `npm`."""
    return shutil.which(name, path=PATH) or name


def node_works():
    """Whether node is release 26 or later, and npm runs too."""
    is_recent = "process.exit(parseInt(process.versions.node) >= 26 ? 0 : 1)"
    # npm looks for node on the PATH.
    return works(program("node"), "--eval", is_recent) and works("env", f"PATH={PATH}", "npm", "--version")


def install_packages():
    """Install the npm packages."""
    stamp, digest = NODE_MODULES / "portal.stamp", digest_of(*PACKAGES)
    if is_current(stamp, digest):
        return
    if not node_works():
        install_python_packages("requirements-local.txt")
        install_program(NODE)
    print("Installing the front end's packages with npm.", flush=True)
    npm = [program("npm"), "ci", "--ignore-scripts", "--no-audit", "--no-fund", "--loglevel=error"]
    run(npm, "npm could not install the front end's packages: see above.", env={**os.environ, "PATH": PATH})
    stamp.write_text(digest)


def build():
    """Build build/static again if anything it is made of has changed."""
    sources = [file for file in (CHECKOUT / "static").rglob("*") if file.is_file()]
    icons = icons_in_use()
    digest = digest_of(*sources, *PACKAGES, CHECKOUT / "devtools" / "frontend.py") + " ".join(icons)
    if is_current(STAMP, digest) and BUILT.exists():
        return
    print("Building the front end.", flush=True)
    fresh = BUILT.with_name("static.new")
    shutil.rmtree(fresh, ignore_errors=True)
    for source, target in SASS.items():
        options = ["--style=compressed", "--no-source-map", "--quiet-deps", f"--load-path={NODE_MODULES}"]
        sass = [program("node"), NODE_MODULES / "sass" / "sass.js", *options, CHECKOUT / source, fresh / target]
        run(sass, f"{source} could not be compiled: see above.")
    ours = {file: str(file.relative_to(CHECKOUT / "static")) for file in sources if file.suffix != ".scss"}
    for source, target in {**ours, **{CHECKOUT / source: target for source, target in COPIES.items()}}.items():
        (fresh / target).parent.mkdir(parents=True, exist_ok=True)
        # The hashing storage would look for the source map, which isn't served.
        content = SOURCE_MAP.sub(b"", source.read_bytes())
        if source in ours and source.suffix == ".js":  # Comments would be a quarter of the download.
            content = COMMENT_LINE.sub(b"", content)
        (fresh / target).write_bytes(content)
    add_icons(fresh / "icons.svg", icons)
    shutil.rmtree(BUILT, ignore_errors=True)
    fresh.rename(BUILT)
    STAMP.write_text(digest)


def icons_in_use():
    """The icons that template tags name: every quoted word in one that is called like an icon."""
    tags = [tag for file in (CHECKOUT / "templates").rglob("*.html") for tag in TEMPLATE_TAG.findall(file.read_text())]
    words = {word for text in [*tags, KIT.read_text()] for word in QUOTED.findall(text)}
    return sorted(word for word in words if (ICONS / f"{word}.svg").exists())


def add_icons(sprite, names):
    """Put the icons called `names` beside the marks of schools: <use href="icons.svg#i-check"/>."""
    symbols = []
    for name in names:
        drawing = re.search(r"<svg[^>]*>(.*)</svg>", (ICONS / f"{name}.svg").read_text(), re.DOTALL)[1]
        symbols.append(f'<symbol id="i-{name}" viewBox="0 0 24 24">{" ".join(drawing.split())}</symbol>\n')
    licence = "<!-- Icons: Lucide, https://lucide.dev/license -->\n"
    sprite.write_text(sprite.read_text().replace("</svg>", f"{licence}{''.join(symbols)}</svg>"))


if __name__ == "__main__":
    try:
        install_packages()
        build()
    except InstallError as error:
        sys.exit(str(error))
