// The scripts in this folder are served as one file, in the order of their names. Every page also works without them.
"use strict";

/**
 * Makes an element equal to its newly rendered version. Nodes are reused, so that the focus, the selection, scroll
 * positions, typed text and open details survive.
 * @param {Element} current
 * @param {Element} next
 */
function patchElement(current, next) {
  if (current.isEqualNode(next)) return;
  patchAttributes(current, next);
  patchChildren(current, next);
}

/**
 * @param {Element} current
 * @param {Element} next
 */
function patchAttributes(current, next) {
  // The user decides whether a details element is open.
  const userOwned = current instanceof HTMLDetailsElement ? "open" : null;
  for (const name of current.getAttributeNames()) {
    if (name !== userOwned && !next.hasAttribute(name)) current.removeAttribute(name);
  }
  for (const { name, value } of next.attributes) {
    if (name !== userOwned && current.getAttribute(name) !== value) current.setAttribute(name, value);
  }
}

/**
 * @param {Element} current
 * @param {Element} next
 */
function patchChildren(current, next) {
  const reusable = Map.groupBy(current.childNodes, identityOf);
  const wanted = [...next.childNodes].map((node) => {
    const match = reusable.get(identityOf(node))?.shift();
    if (!match) return node;
    if (match instanceof Element && node instanceof Element) patchElement(match, node);
    else if (match.nodeValue !== node.nodeValue) match.nodeValue = node.nodeValue;
    return match;
  });
  for (const obsolete of [...reusable.values()].flat()) obsolete.remove();

  // Moving a node resets its focus, so the other nodes are arranged around the focused one.
  let position = current.firstChild;
  for (const node of wanted) {
    if (node.contains(document.activeElement)) position = node;
    if (node === position) position = node.nextSibling;
    else current.insertBefore(node, position);
  }
}

/**
 * Returns what two versions of a node have in common. Nodes with the same identity are matched in order.
 * @param {Node} node
 */
function identityOf(node) {
  if (!(node instanceof Element)) return node.nodeName;
  const key = node.getAttribute("id") ?? node.getAttribute("data-key") ?? node.getAttribute("name");
  if (node instanceof HTMLOptionElement) return `option ${node.value}`;
  return `${node.nodeName} ${key ?? node.classList[0] ?? ""}`;
}
