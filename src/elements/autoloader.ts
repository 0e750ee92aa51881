// Defines each custom element when it first appears in the document. This is the only module in this folder with a side
// effect on import, and it does nothing on a server. It does not observe shadow trees, so code that renders an element
// inside one must call `loadElement`.

import { elementNames, isElementName, loadElement } from './element-loaders.ts'
import { reservedSpaceCss } from './reserved-space.ts'
import { slideSelector } from './shared/surroundings.ts'

export type { LabSession } from '../lab/interactive/session.ts'
export { registerLab } from '../lab/registered-labs.ts'
export { loadElement } from './element-loaders.ts'
export type { ViolatedProperty } from './lab/events.ts'
export type { RoomStatus } from './room/events.ts'
export { configureRooms, type PageRoomOptions } from './room/page-room-options.ts'

/** The page's own scripts get this long to define an element whose name only looks like one of ours. */
const unknownAfterMs = 1000

function observeDocument(): void {
  const discovered = new WeakSet<Element>()
  const discover = (): void => {
    for (const element of document.querySelectorAll<HTMLElement>(':not(:defined)')) {
      if (!element.localName.startsWith('swarm-') || discovered.has(element)) continue
      discovered.add(element)
      if (isElementName(element.localName)) void loadElement(element.localName)
      else setTimeout(() => void reportIfUnknown(element), unknownAfterMs)
    }
  }
  new MutationObserver(discover).observe(document, { childList: true, subtree: true })
  discover()
}

async function reportIfUnknown(element: HTMLElement): Promise<void> {
  if (customElements.get(element.localName) !== undefined) return
  const { showUnknownElement } = await import('./shared/author-errors.ts')
  await showUnknownElement(element, elementNames)
}

/** Our links put their fields after the page's own route. A deck cannot parse that, and would show its first slide. */
function showLinkedSlide(): void {
  const opened = performance.getEntriesByType('navigation')[0]?.name ?? ''
  const route = /(#[^?]+)\?(?:room|swarm-lab)=/.exec(opened)?.[1]
  if (route !== undefined && document.querySelector(slideSelector)) location.replace(route)
}

if (typeof document !== 'undefined') {
  const reservedSpace = new CSSStyleSheet()
  reservedSpace.replaceSync(reservedSpaceCss)
  document.adoptedStyleSheets.push(reservedSpace)
  observeDocument()
  showLinkedSlide()
}
