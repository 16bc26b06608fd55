/** Keeps the page current. The stream only reports that something has changed, and the page then fetches itself. */
class LivePage {
  /** Ages and outages change without an event, so the page is also fetched at this interval. */
  static #pollMs = 15_000;

  /** @type {EventSource | null} */
  #stream = null;
  #timer = 0;
  #isPaused = false;
  #isFetching = false;
  #isOutdated = false;
  #hasFailed = false;

  start() {
    // Browsers allow six connections to a server, so a hidden tab closes its stream.
    document.addEventListener("visibilitychange", () => this.#connect());
    this.#connect();
  }

  togglePause() {
    this.#isPaused = !this.#isPaused;
    this.#connect();
  }

  /** Fetches the current URL and patches the page. Calls during a fetch result in one more fetch. */
  async refresh() {
    this.#isOutdated = true;
    if (this.#isFetching) return;
    this.#isFetching = true;
    while (this.#isOutdated) {
      this.#isOutdated = false;
      this.#hasFailed = !(await this.#fetchPage().catch(() => false));
      this.#showStatus();
    }
    this.#isFetching = false;
  }

  #connect() {
    this.#stream?.close();
    this.#stream = null;
    clearInterval(this.#timer);
    const url = document.body.dataset.liveUrl;
    if (!url) return;
    if (!this.#isPaused && !document.hidden) {
      this.#stream = new EventSource(url);
      // The fetch after "open" covers the changes that occurred while there was no stream. The fetch after "error"
      // detects an expired session.
      for (const type of ["open", "change", "error"]) this.#stream.addEventListener(type, () => this.refresh());
      this.#timer = setInterval(() => this.#poll(), LivePage.#pollMs);
    }
    this.#showStatus();
  }

  #poll() {
    // An EventSource does not reconnect by itself after an HTTP error, such as that of a proxy during a restart.
    if (this.#stream?.readyState === EventSource.CLOSED) this.#connect();
    else void this.refresh();
  }

  /** @returns {Promise<boolean>} Whether the server returned a page. */
  async #fetchPage() {
    const url = location.pathname + location.search;
    const response = await fetch(url, { redirect: "manual", signal: AbortSignal.timeout(30_000) });
    if (response.status === 401 || response.type === "opaqueredirect") {
      location.reload();
      return true;
    }
    if (response.status >= 500) return false;
    const next = new DOMParser().parseFromString(await response.text(), "text/html");
    if (!next.getElementById("main")) return false;
    // The user changed a filter during the fetch, and another fetch follows.
    if (url !== location.pathname + location.search) return true;
    document.title = next.title;
    for (const id of ["main", "api-link"]) {
      const [current, replacement] = [document.getElementById(id), next.getElementById(id)];
      if (current && replacement) patchElement(current, replacement);
    }
    return true;
  }

  #showStatus() {
    const status = document.getElementById("live-status");
    const [text, level] = this.#describeStatus();
    if (!status || status.textContent === text) return;
    status.textContent = text;
    status.className = `live-status ${level}`;
  }

  /** @returns {[text: string, level: string]} */
  #describeStatus() {
    if (this.#isPaused) return ["Paused", "is-inactive"];
    if (this.#hasFailed) return ["Disconnected", "is-error"];
    if (this.#stream?.readyState === EventSource.OPEN) return ["Live", "is-success"];
    return ["Connecting", "is-inactive"];
  }
}
