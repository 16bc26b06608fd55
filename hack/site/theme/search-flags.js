// The search reads a leading hyphen as "not", so it would find nothing for a flag such as --base.
document.querySelector(".md-search__input").addEventListener("input", ({ target }) => {
  target.value = target.value.replace(/(^|\s)--(?=\w)/g, "$1");
});
