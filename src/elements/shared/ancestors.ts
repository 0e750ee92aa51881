// Walks up the DOM from an element.

/** The element and its ancestors, across shadow boundaries. */
export function ancestorsOf(element: HTMLElement): HTMLElement[] {
  const ancestors: HTMLElement[] = []
  for (let ancestor: Node | null = element; ancestor !== null; ancestor = ancestor.parentNode ?? shadowHostOf(ancestor))
    if (ancestor instanceof HTMLElement) ancestors.push(ancestor)
  return ancestors
}

const shadowHostOf = (node: Node): Element | null => (node instanceof ShadowRoot ? node.host : null)
