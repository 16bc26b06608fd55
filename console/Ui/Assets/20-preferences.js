/**
 * Returns a saved preference, or null if there is none or the browser blocks storage.
 * @param {string} name
 */
function loadPreference(name) {
  try {
    return localStorage.getItem(`gitopskafka.${name}`);
  } catch {
    return null;
  }
}

/**
 * @param {string} name
 * @param {string | null} value Null restores the default.
 */
function savePreference(name, value) {
  try {
    if (value === null) localStorage.removeItem(`gitopskafka.${name}`);
    else localStorage.setItem(`gitopskafka.${name}`, value);
  } catch {
    // The browser blocks storage, so the preference applies only to this page.
  }
}

/** Switches between light and dark. Switching to the system's theme makes the console follow the system again. */
function toggleTheme() {
  const system = matchMedia("(prefers-color-scheme: dark)").matches ? "dark" : "light";
  const next = (document.documentElement.dataset.theme ?? system) === "dark" ? "light" : "dark";
  const theme = next === system ? null : next;
  savePreference("theme", theme);
  applyTheme(theme);
}

/** @param {string | null} theme Null follows the system. */
function applyTheme(theme) {
  if (theme === null) delete document.documentElement.dataset.theme;
  else document.documentElement.dataset.theme = theme;
}
