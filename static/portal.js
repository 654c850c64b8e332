// Wakes the GOV.UK components that stand on the page. Every page works without this file.

// What could not be saved in place: the page says how things are now. A form that is being filled in stays as it is, and
// so does a page that has asked by itself.
for (const failure of ["htmx:responseError", "htmx:sendError"]) {
  document.addEventListener(failure, ({ target }) => {
    if (target.closest("[data-one-pressed]") || !target.closest(".booking, #minutes, [hx-trigger=load]")) location.reload();
    else if (!target.matches("[hx-trigger=load]")) target.closest(".booking")?.classList.add("booking--stale");
  });
}
document.addEventListener("htmx:beforeRequest", ({ target }) => {
  target.closest(".booking")?.classList.remove("booking--stale");
});

// After Back, the browser puts what was typed into a page that was drawn without it. Summaries are fetched again.
addEventListener("pageshow", () => {
  const [arrival] = performance.getEntriesByType("navigation");
  if (arrival?.type === "back_forward") setTimeout(() => document.body.dispatchEvent(new Event("restored")));
});

// A part that refreshes itself waits while someone chooses from one of its lists.
document.addEventListener("htmx:beforeRequest", (event) => {
  if (event.target.matches("[hx-trigger^=every]:has(select:focus)")) event.preventDefault();
});

// Buttons that save in place and aren't drawn again show at once which of them was pressed.
document.addEventListener("click", ({ target }) => {
  const pressed = target.closest("[data-one-pressed] button");
  for (const button of pressed?.form.querySelectorAll("button") ?? []) {
    button.setAttribute("aria-pressed", button === pressed);
  }
});

document.addEventListener("allauth.error", () => {
  const error = document.getElementById("key-error");
  error.hidden = false;
  error.scrollIntoView({ block: "center" });
});

for (const button of document.querySelectorAll("[data-copy]")) {
  button.hidden = !navigator.clipboard;
  button.addEventListener("click", async () => {
    await navigator.clipboard.writeText(document.getElementById(button.dataset.copy).textContent);
    button.textContent = "Copied";
  });
}

for (const button of document.querySelectorAll("[data-print]")) {
  button.addEventListener("click", () => print());
}

const library = document.getElementById("govuk-frontend").href;
const { createAll, isSupported, Button, Checkboxes, ErrorSummary, PasswordInput, Radios, SkipLink } =
  await import(library);

if (isSupported()) {
  for (const component of [Button, Checkboxes, ErrorSummary, PasswordInput, Radios, SkipLink]) {
    createAll(component);
  }
}
