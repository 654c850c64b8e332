// Wakes the GOV.UK components that stand on the page. Every page works without this file.

// What this page noted in its history entry before it was left or reloaded.
const noted = history.state ?? {};
const { user, csrfFingerprint } = document.body.dataset;
const remember = (what) => history.replaceState({ user: user ?? noted.user, csrfFingerprint, ...what }, "");

// A tab's history outlasts signing out. Back mustn't show the next person what was typed, here or by the browser.
// If nobody has signed in or out since, the session only ran out, and the text stays.
const isTimedOut = !user && noted.csrfFingerprint === csrfFingerprint;
if (noted.user && noted.user !== user && !isTimedOut) {
  document.querySelector("main").remove();
  location.replace("/");
}

let waitingToLeave; // the timer of `waitForPresses`, below

// htmx reads a form and finds the target when a request begins to wait its turn, and the answers before it may change
// both. So they are looked up again as it goes out. Files are only sent with the form's own button.
function bringUpToDate(event) {
  const { ctx } = event.detail;
  const { sourceElement: source, request } = ctx;
  if (!source.isConnected) return event.preventDefault(); // a second press on what the first has replaced
  if (!ctx.target.isConnected) ctx.target = document.getElementById(ctx.target.id) ?? ctx.target;
  if (request.method !== "POST" || !request.form) return;
  request.body = new URLSearchParams([...new FormData(request.form)].filter(([, value]) => !(value instanceof File)));
  const button = source.matches("button") ? source : request.submitter;
  if (button?.name) request.body.append(button.name, button.value);
}
document.addEventListener("htmx:before:request", bringUpToDate, { capture: true });

// No part of an error page is shown. The setting `noSwap` would still let `hx-select-oob` take from it.
document.addEventListener("htmx:before:swap", (event) => {
  if (event.detail.ctx.response.status >= 400) event.preventDefault();
});

// Browsers break off requests when the page is left, which looks like a failure. A reload would then keep people here.
let leftAt = -Infinity;
for (const type of ["beforeunload", "pagehide", "submit", "click"]) { // iPhones have no "beforeunload"
  addEventListener(type, ({ target, defaultPrevented }) => {
    if (!defaultPrevented && (type !== "click" || target.closest("a:not([href^='#'])"))) leftAt = performance.now();
  });
}

// What could not be saved in place: the page says how things are now. A form that is being filled in stays as it is, and
// so does a page that has asked by itself.
const asksByItself = (source) => source.matches("[hx-trigger=load]");
for (const failure of ["htmx:response:error", "htmx:error"]) {
  document.addEventListener(failure, ({ detail: { ctx } }) => {
    const source = ctx?.sourceElement;
    if (!source?.isConnected || asksByItself(source)) return;
    source.classList.add("has-failed"); // shows the `.if-failed` that follows its parent
    if (source === document.body) redrawn().classList.add("booking--lost"); // a reload tries to redraw it again
    else if (source.closest("[data-one-pressed]") || !source.closest(".booking, #minutes")) {
      // At Back, Safari breaks off requests before `leftAt` is set. So only what was to be saved is worth a reload.
      if (failure === "htmx:error" && (ctx.request.method === "GET" || performance.now() - leftAt < 1000)) return;
      clearInterval(waitingToLeave);
      noteLastKeys();
      remember({ ...history.state, hasFailed: ctx.request.method === "POST" });
      location.reload();
    } else source.closest("[data-redraw]")?.classList.add("booking--stale");
  });
}
document.addEventListener("htmx:before:request", ({ detail }) => {
  const source = detail.ctx.sourceElement;
  source.classList.remove("has-failed");
  if (!asksByItself(source)) source.closest("[data-redraw]")?.classList.remove("booking--stale");
});
// Where the server asks for a reload, the top of the page says why.
document.addEventListener("htmx:before:response", ({ detail }) => {
  if (detail.ctx.response.headers.has("HX-Refresh")) history.scrollRestoration = "manual";
});
if (noted.hasFailed) {
  remember();
  history.scrollRestoration = "manual";
  document.getElementById("not-saved")?.removeAttribute("hidden");
}

// Back fetches a page afresh, and the browser fills it in by position, though the month or the list of times may be
// another one. So the server draws these forms again from what they said. It also knows by `visit_key` that a form
// has been sent before. A reload does the same.
const redrawn = () => document.querySelector("[data-redraw]");
const visitKey = () => document.querySelector("[name=visit_key]");

// Firefox forgets what was entered on a page that mustn't be stored, so Back fills the other forms in from the note.
// Only for people who are signed in: one visitor can't be told from the next. Passwords are known by `autocomplete` too,
// because "Show" changes their type to "text".
const isTick = (box) => ["checkbox", "radio"].includes(box.type);
const isPrivate = (box) => /file|password|one-time-code/.test(`${box.type} ${box.autocomplete}`);
const changedBoxes = () =>
  [...document.querySelectorAll("main form:not([data-redraw]):has([name=form_key]) [id][name]")].filter((box) => {
    if (box.options) return box.value !== (box.querySelector("[selected]") ?? box.options[0])?.value;
    if (isTick(box)) return box.checked !== box.defaultChecked;
    return "defaultValue" in box && !isPrivate(box) && box.value !== box.defaultValue;
  });

function fillIn(entered) {
  if (changedBoxes().length) return; // The browser has done it.
  for (const [id, value] of entered) {
    const box = document.getElementById(id);
    if (box) box[isTick(box) ? "checked" : "value"] = value;
  }
}

function note() {
  waitingToNote = clearTimeout(waitingToNote);
  const form = redrawn();
  form?.setAttribute("autocomplete", "off");
  form?.classList.remove("booking--lost");
  const isChosen = ([, value]) => value.name !== ""; // all but an empty box for a file
  const asText = ([name, value]) => (value instanceof File ? [`had_${name}`, value.name] : [name, value]);
  const typed = form && [...new FormData(form)].filter(isChosen).map(asText);
  const entered = user && changedBoxes().map((box) => [box.id, isTick(box) ? box.checked : box.value]);
  remember({ visit: visitKey()?.value, typed, entered, hasFailed: history.state?.hasFailed });
}

// Safari refuses over 100 changes to the history in 30 seconds. So typing is noted twice a second, and on leaving.
let waitingToNote;
function noteInput({ target, inputType }) {
  if (!redrawn() && !target.form?.elements.form_key) return;
  if (inputType) waitingToNote ||= setTimeout(note, 500);
  else note();
}
const noteLastKeys = () => waitingToNote && note();
for (const type of ["beforeunload", "submit", "click"]) addEventListener(type, noteLastKeys);

function redraw(typed) {
  const values = new FormData();
  for (const [name, value] of typed) values.append(name, value);
  values.set("csrfmiddlewaretoken", redrawn().elements.csrfmiddlewaretoken.value);
  values.set("step", "edit");
  // The option `values` takes only one value for each name.
  document.addEventListener("htmx:config:request", ({ detail }) => (detail.ctx.request.body = values), { once: true });
  htmx.ajax("POST", location.pathname + location.search, { target: "main", select: "main", swap: "outerHTML" });
}

addEventListener("DOMContentLoaded", () => {
  // Noting anything turns a page that answered a POST into one that is fetched empty, unless it can be redrawn.
  const isPosted = "posted" in document.body.dataset;
  if (!document.querySelector("main form[method=post]") || (isPosted && !redrawn())) return;
  const cameBy = performance.getEntriesByType("navigation")[0]?.type;
  const isBack = ["back_forward", "reload"].includes(cameBy);
  if (isBack && noted.visit && visitKey()) visitKey().value = noted.visit;
  // A reload starts afresh, except where the server may ask for one while a form is being filled in.
  const fillsIn = cameBy === "back_forward" || document.querySelector("[data-survives-reload]");
  if (isBack && noted.typed && redrawn()) redraw(noted.typed);
  else if (isPosted) note();
  else remember({ visit: visitKey()?.value, entered: fillsIn && noted.entered });
  if (history.state.entered) addEventListener("pageshow", () => fillIn(history.state.entered), { once: true });
  addEventListener("hashchange", note);
  addEventListener("input", noteInput);
  if (!redrawn()) return;
  addEventListener("htmx:after:swap", ({ detail }) => asksByItself(detail.ctx.sourceElement) || note());
});

// Back and a reload show what was last searched for. `hx-replace-url` needs htmx's own history, which is off.
document.addEventListener("htmx:after:swap", ({ detail: { ctx } }) => {
  if (ctx.sourceElement.matches("[data-sets-address]")) history.replaceState(history.state, "", ctx.response.raw.url);
});

// A file that the browser has lost is asked for until one is chosen.
document.addEventListener("input", ({ target }) => {
  if (target.files?.length) document.getElementById("had-file")?.remove();
});

// A part that refreshes itself waits while someone chooses from one of its lists, has paused it or has gone (idle.js).
document.addEventListener("htmx:before:request", (event) => {
  const source = event.detail.ctx.sourceElement;
  if (!source.matches("[hx-trigger^=every]")) return;
  if (source.querySelector("select:focus") || document.querySelector("#paused:checked, [data-left-alone]")) {
    event.preventDefault();
  }
});

// Buttons that save in place and aren't drawn again show at once which of them was pressed.
document.addEventListener("click", ({ target }) => {
  const pressed = target.closest("[data-one-pressed] button");
  for (const button of pressed?.form.querySelectorAll("button") ?? []) {
    button.setAttribute("aria-pressed", button === pressed);
  }
});

// On a slow line such presses wait their turn, and leaving the page would drop them. So whatever leads away waits too,
// for up to ten seconds.
const isOnItsWay = () => document.querySelector(":is([data-one-pressed], #here) .htmx-request, #minutes.htmx-request");
let waitUntil = 0;
function waitForPresses(event) {
  const away = event.target.closest("a, button:not([hx-post])");
  if (!away || !event.isTrusted || event.ctrlKey || event.metaKey || event.shiftKey) return;
  clearInterval(waitingToLeave);
  if (!isOnItsWay()) return;
  event.preventDefault();
  event.stopPropagation();
  if (Date.now() > waitUntil) waitUntil = Date.now() + 10_000;
  waitingToLeave = setInterval(() => {
    if (isOnItsWay() && Date.now() < waitUntil) return;
    clearInterval(waitingToLeave);
    away.click();
  }, 100);
}
document.addEventListener("click", waitForPresses, { capture: true });

// Exact times that came with a link give way to a time that is ticked. Those that were typed stay.
function forgetSuggestedTimes({ target }) {
  if (!target.closest(".cal--week")) return;
  for (const box of document.querySelectorAll("#exact[data-from-link] input")) {
    if (box.value === box.defaultValue) box.value = "";
  }
}
document.addEventListener("change", forgetSuggestedTimes, { capture: true });

// Leaving a box redraws the preview with its buttons, perhaps before the mouse button is let go. So the box isn't left.
document.addEventListener("mousedown", (event) => event.target.closest(".send button") && event.preventDefault());

// The button may be pressed straight from a box for an amount, a day or a time, so the preview follows the typing.
let waitingToPreview;
function previewSoon(source) {
  clearTimeout(waitingToPreview);
  waitingToPreview = setTimeout(() => source.dispatchEvent(new Event("change", { bubbles: true })), 400);
}
document.addEventListener("input", ({ target }) => {
  if (target.matches("[data-redraw] :is([inputmode], [name=start], [name=end])")) previewSoon(target);
});
for (const type of ["change", "submit"]) addEventListener(type, () => clearTimeout(waitingToPreview));

// In Firefox a button isn't `:active` once "mousedown" is prevented, as it is above.
let isHeld;
for (const type of ["pointerdown", "pointerup", "pointercancel", "contextmenu"]) {
  addEventListener(type, ({ target }) => (isHeld = type === "pointerdown" && target.closest(".send button")));
}

// A preview may move or replace the button, which would lose a press that is under way. So it's asked for again later.
document.addEventListener("htmx:before:swap", (event) => {
  const source = event.detail.ctx.sourceElement;
  if (!source.matches("[hx-trigger^=change]") || !(isHeld || document.querySelector(".send button:active"))) return;
  event.preventDefault();
  previewSoon(source);
});

// A preview that arrives just as its form is sent replaces the pressed button. Chrome then drops the form from its history.
document.addEventListener("submit", ({ target }) => {
  if (target !== redrawn()) return;
  for (const source of [target, ...target.querySelectorAll(".htmx-request")]) htmx.trigger(source, "htmx:abort");
});

// Screen readers would say the same again after every change.
document.addEventListener("htmx:before:swap", ({ detail }) => {
  for (const { target, fragment, swapSpec } of detail.tasks) {
    if (target.matches("#warnings, #so-far") && target.textContent === fragment.textContent) swapSpec.style = "none";
  }
});

// The account's menu would cover whatever gets the focus next.
const menu = document.querySelector(".me");
document.addEventListener("focusin", ({ target }) => {
  if (menu && !menu.contains(target)) menu.open = false;
});
menu?.addEventListener("keydown", ({ key }) => {
  if (key !== "Escape") return;
  menu.open = false;
  menu.firstElementChild.focus();
});

document.addEventListener("allauth.error", () => {
  const error = document.getElementById("key-error");
  error.hidden = false;
  error.scrollIntoView({ block: "center" });
});

// Enter in the box for a key's name would send the form without asking for the key.
const addKey = document.getElementById("mfa_webauthn_add");
addKey?.form.addEventListener("submit", (event) => {
  event.preventDefault();
  addKey.click();
});

for (const button of document.querySelectorAll("[data-copy]")) {
  button.hidden = !navigator.clipboard;
  button.addEventListener("click", async () => {
    await navigator.clipboard.writeText(document.getElementById(button.dataset.copy).textContent);
    button.textContent = "Copied";
  });
}

// Followed as a link, it would lose what is typed.
document.querySelector("[data-tick-all]")?.addEventListener("click", (event) => {
  event.preventDefault();
  for (const box of event.target.closest("form").querySelectorAll("[type=checkbox]")) box.checked = true;
  note();
});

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
