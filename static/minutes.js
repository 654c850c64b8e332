// Takes in what others write into the same minutes, and says when nothing can be saved. htmx sends the form two seconds
// after the last key; the page works without either.
const form = document.getElementById("minutes");
const notes = [...form.querySelectorAll("[name^=note-]")];
const sent = new Map();

const base = (box) => form.elements[box.name.replace("note", "base")];
const unanswered = (box) => form.elements[box.name.replace("note", "sent")]; // the first such save, and the last
const isSaved = (box) => box.value === base(box).value;

function show(box, text) {
  if (box.value === text) return;
  const { selectionStart: at, value: former } = box;
  box.value = text;
  const caret = text.startsWith(former.slice(0, at)) ? at : at + text.length - former.length;
  if (box === document.activeElement) box.setSelectionRange(caret, caret);
}

// A name in the register is sent without the notes: only the answer to the form's own save is taken in.
form.addEventListener("htmx:before:request", ({ target, detail }) => {
  if (!target.closest("#here")) return;
  const { request } = detail.ctx;
  const isNeeded = ([name]) => ["csrfmiddlewaretoken", "do"].includes(name);
  request.body = new URLSearchParams([...request.body].filter(isNeeded));
});

form.addEventListener("htmx:before:request", (event) => {
  if (event.target !== form) return;
  if ((document.hidden || "leftAlone" in document.body.dataset) && notes.every(isSaved)) event.preventDefault();
  for (const box of notes) {
    sent.set(box, box.value);
    // Until this save is answered, the next one says what it was: the server would take it for someone else's text.
    if (isSaved(box)) continue;
    const [first, last] = unanswered(box);
    first.value ||= box.value;
    last.value = box.value;
  }
});

function sayNotSaved() {
  const kept = document.getElementById("kept");
  if (kept.textContent !== kept.dataset.lost) kept.textContent = kept.dataset.lost; // or it would be read out again
  kept.classList.add("kept--lost");
}

form.addEventListener("htmx:error", ({ target }) => target === form && sayNotSaved());
form.addEventListener("htmx:after:request", ({ target, detail: { ctx } }) => {
  if (target !== form) return;
  const page = new DOMParser().parseFromString(ctx.text, "text/html");
  if (ctx.response.status >= 400 || !page.getElementById("minutes")) return sayNotSaved();
  const whyNot = page.querySelector(".kept--not")?.textContent ?? "";
  const said = document.getElementById("why-not-kept");
  if (said.textContent !== whyNot) said.textContent = whyNot;
  if (whyNot) return;
  for (const box of notes) {
    // What was typed since stays in the box, and the next save says that it is new.
    const isUntouched = box.value === sent.get(box);
    if (isUntouched) show(box, page.getElementById(box.id)?.value ?? ""); // Its item may have been removed.
    base(box).value = isUntouched ? box.value : sent.get(box);
    for (const each of unanswered(box)) each.value = "";
  }
});

// A decision or an action that is open, as the page showed it. Once the minutes have gone out a change tells people, so
// only "Save" saves it.
const line = new Map([...form.querySelectorAll("[data-is-draft] [name^=line-]")].map((field) => [field, field.value]));
// Back fetches it as it's saved by then. The browser would put in what the page showed when it was left.
for (const field of line.keys()) field.autocomplete = "off";

// Safari gives the focus to the box that the address names, but puts no caret into it.
addEventListener("pageshow", () => {
  const box = document.activeElement;
  if (box.id !== "id_line-text") return;
  box.blur();
  box.focus();
});

let isPressed = false; // A button sends the notes too.
form.addEventListener("submit", () => (isPressed = true));
form.addEventListener("input", () => (isPressed = false));

const isLineChanged = () => [...line].some(([field, shown]) => field.value !== shown);

function sendOnLeaving({ withLine }) {
  const isLeft = withLine && isLineChanged(); // Without "Save".
  if (isPressed || (!isLeft && notes.every(isSaved))) return;
  const typed = new FormData(form);
  if (isLeft) typed.set("do", "save");
  if (!navigator.sendBeacon(form.action, typed)) return;
  // Mark it as sent, so that neither the next event nor Back sends it again.
  for (const box of notes) base(box).value = box.value;
  if (isLeft) line.forEach((shown, field) => (field.value = shown));
}

// When its tab is closed, Firefox may drop what is sent at "pagehide". After "beforeunload" the page may stay.
addEventListener("beforeunload", () => sendOnLeaving({ withLine: false }));
addEventListener("pagehide", () => sendOnLeaving({ withLine: true }));

// That line may be dropped with a tab, and a reload draws the page before it arrives. So the browser asks first.
let isLinkFollowed = false;
addEventListener("click", ({ target }) => (isLinkFollowed = Boolean(target.closest("a"))));
addEventListener("input", () => (isLinkFollowed = false));
addEventListener("beforeunload", (event) => isLineChanged() && !isPressed && !isLinkFollowed && event.preventDefault());
