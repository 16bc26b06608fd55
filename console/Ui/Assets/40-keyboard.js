/**
 * Handles the shortcuts that the help dialog lists.
 * @param {LivePage} page
 */
function enableShortcuts(page) {
  /** @type {Record<string, () => void>} */
  const actions = {
    "/": focusSearch,
    "?": showHelp,
    j: () => focusRow(1),
    k: () => focusRow(-1),
    "]": () => follow('main a[rel="next"]'),
    "[": () => follow('main a[rel="prev"]'),
    t: toggleTheme,
    p: () => page.togglePause(),
  };
  // WCAG 2.1.4 requires a way to disable shortcuts that consist of one character.
  const enabled = /** @type {HTMLInputElement} */ (document.getElementById("shortcuts-enabled"));
  enabled.checked = loadPreference("shortcuts") !== "off";
  enabled.addEventListener("change", () => savePreference("shortcuts", enabled.checked ? null : "off"));

  let goUntil = 0;
  document.addEventListener("keydown", (event) => {
    if (!enabled.checked || hasModifier(event) || document.querySelector("dialog[open]")) return;
    if (event.target instanceof HTMLElement && event.target.matches("input, select, textarea")) {
      if (event.key === "Escape") event.target.blur();
      return;
    }
    const isAfterGo = event.timeStamp < goUntil;
    goUntil = event.key === "g" && !isAfterGo ? event.timeStamp + 2000 : 0;
    const action = isAfterGo ? () => follow(`a[data-shortcut="${CSS.escape(event.key)}"]`) : actions[event.key];
    if (!action) return;
    event.preventDefault();
    action();
  });
}

/**
 * Some keyboard layouts need AltGr for the brackets, and Windows reports it as Ctrl+Alt.
 * @param {KeyboardEvent} event
 */
function hasModifier(event) {
  return (event.ctrlKey || event.metaKey || event.altKey) && !event.getModifierState("AltGraph");
}

/** Focuses the filter of the current list, or the global search if the page has no filter. */
function focusSearch() {
  const input = document.querySelector('main input[type="search"]') ?? document.getElementById("global-search");
  if (!(input instanceof HTMLInputElement)) return;
  input.focus();
  input.select();
}

function showHelp() {
  document.querySelector("dialog")?.showModal();
}

/**
 * Focuses the first link in the next or the previous row.
 * @param {1 | -1} step
 */
function focusRow(step) {
  const rows = [...document.querySelectorAll("main :is(tbody > tr, [data-row]):has(a)")].filter((row) =>
    row.checkVisibility(),
  );
  const index = rows.findLastIndex((row) => row.contains(document.activeElement));
  rows[index < 0 ? 0 : index + step]?.querySelector("a")?.focus();
}

/** @param {string} selector */
function follow(selector) {
  const link = document.querySelector(selector);
  if (link instanceof HTMLAnchorElement) link.click();
}
