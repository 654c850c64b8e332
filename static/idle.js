// A session ends 55 to 60 minutes after its last page. Typing keeps it going, and whoever does nothing is asked first.
const dialog = document.getElementById("idle");
const otherTabs = new BroadcastChannel("seen");
let seenAt, isAsking, isOver;
const isIdleFor = (minutes) => Date.now() - seenAt > minutes * 60_000;

function startAgain() {
  [seenAt, isOver] = [Date.now(), false];
  dialog.close();
}

function wasSeen() {
  startAgain();
  // This also drops the earlier pages that Chrome keeps in spite of "no-store", so that Back fetches them afresh.
  otherTabs.postMessage("");
}

function show({ over }) {
  isOver = over;
  for (const words of dialog.querySelectorAll("[data-if]")) words.hidden = (words.dataset.if === "over") !== over;
  if (!dialog.open) dialog.showModal();
}

async function staySignedIn() {
  if (isAsking || isOver || !isIdleFor(5)) return;
  isAsking = true;
  const answer = await fetch(dialog.dataset.url, { method: "HEAD", redirect: "manual" }).catch(() => null);
  isAsking = false;
  if (answer?.ok) wasSeen();
  else if (answer?.type === "opaqueredirect" || isIdleFor(50)) show({ over: true });
}

wasSeen();
otherTabs.addEventListener("message", startAgain);
addEventListener("htmx:after:request", ({ detail }) => detail.ctx.response.status < 400 && wasSeen());
addEventListener("input", staySignedIn);
dialog.addEventListener("close", staySignedIn);
dialog.querySelector("button").addEventListener("click", () => dialog.close());
setInterval(() => isIdleFor(50) && !isOver && !isAsking && show({ over: isIdleFor(60) }), 20_000);

// Pages that refresh themselves stop once nobody has touched them for two hours, or the session would last all night.
let leaving;
function wasTouched() {
  delete document.body.dataset.leftAlone;
  clearTimeout(leaving);
  leaving = setTimeout(() => (document.body.dataset.leftAlone = ""), 2 * 60 * 60_000);
}
wasTouched();
for (const touch of ["click", "keydown", "input", "wheel"]) addEventListener(touch, wasTouched);
