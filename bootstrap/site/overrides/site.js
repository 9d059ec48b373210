// Lets field paths and metric names in tables wrap after a dot, a slash or an underscore.
for (const code of document.querySelectorAll("td code")) {
  const parts = code.textContent.split(/(?<=[./_])/);
  code.replaceChildren(...parts.flatMap((part) => [part, document.createElement("wbr")]));
}
