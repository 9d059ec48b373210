
// Refreshes the page while it is visible. Keeps the last content if a request fails.
const seconds = 5;
async function refresh() {
  if (document.hidden) return;
  const old = document.querySelector("main");
  try {
    const answer = await fetch(location.pathname, {cache: "no-store"});
    if (!answer.ok) throw new Error(answer.status);
    const page = new DOMParser().parseFromString(await answer.text(), "text/html");
    const next = page.querySelector("main");
    for (const open of old.querySelectorAll("details[open]")) {
      const same = next.querySelector("#" + CSS.escape(open.id));
      if (same) same.open = true;
    }
    const focus = document.activeElement.closest("details, nav a");
    old.replaceWith(next);
    if (focus) {
      const again = focus.id ? document.getElementById(focus.id)?.querySelector("summary")
        : next.querySelector(`nav a[href="${CSS.escape(focus.getAttribute("href"))}"]`);
      again?.focus({preventScroll: true});
    }
    document.body.classList.remove("cut-off");
  } catch (error) {
    document.body.classList.add("cut-off");
  }
}
setInterval(refresh, seconds * 1000);
document.addEventListener("visibilitychange", refresh);
