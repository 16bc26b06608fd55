/**
 * Applies a filter while the user types in its search box or selects an option, without loading a new page.
 * @param {LivePage} page
 */
function enableInstantFilters(page) {
  let timer = 0;
  document.addEventListener("input", ({ target }) => {
    if (!(target instanceof Element) || !target.matches('select, input[type="search"], [data-instant] input')) return;
    const form = target.closest("form[data-filter]");
    if (!(form instanceof HTMLFormElement)) return;
    clearTimeout(timer);
    timer = setTimeout(() => {
      const url = new URL(location.pathname, location.origin);
      for (const [name, value] of new FormData(form)) {
        if (value !== "") url.searchParams.set(name, String(value));
      }
      history.replaceState(null, "", url);
      void page.refresh();
    }, 200);
  });
}

function enableCopyButtons() {
  document.addEventListener("click", async ({ target }) => {
    const button = target instanceof Element ? target.closest("[data-copy]") : null;
    const code = button?.parentElement?.querySelector("code");
    if (!button || !code) return;
    try {
      await navigator.clipboard.writeText(code.textContent ?? "");
      button.classList.add("is-copied");
      setTimeout(() => button.classList.remove("is-copied"), 1500);
    } catch {
      // The clipboard requires HTTPS and a permission. Without them, the user can copy the selected text.
      getSelection()?.selectAllChildren(code);
    }
  });
}

document.documentElement.classList.add("has-script");
applyTheme(loadPreference("theme"));
document.addEventListener("DOMContentLoaded", () => {
  const page = new LivePage();
  document.getElementById("theme-toggle")?.addEventListener("click", toggleTheme);
  document.getElementById("help-button")?.addEventListener("click", showHelp);
  enableShortcuts(page);
  enableInstantFilters(page);
  enableCopyButtons();
  page.start();
});
