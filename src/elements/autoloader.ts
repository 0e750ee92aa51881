// Defines each custom element when it first appears in the document. This is the only module in this folder with a side
// effect on import, and it does nothing on a server. It does not observe shadow trees, so code that renders an element
// inside one must call `loadElement`.

import { elementNames, isElementName, loadElement } from './element-loaders.ts'
import { reservedSpaceCss } from './reserved-space.ts'
import { slideSelector } from './shared/surroundings.ts'

export type { LabSession } from '../lab/interactive/session.ts'
export { registerLab } from '../lab/registered-labs.ts'
export { loadElement } from './element-loaders.ts'
export type { LabStep, ViolatedProperty } from './lab/events.ts'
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
    for (const button of document.querySelectorAll<HTMLButtonElement>(commandButtons)) {
      if (discovered.has(button) || !isSteerable(targetOf(button))) continue
      discovered.add(button)
      void loadCommands().then(({ prepareButton }) => prepareButton(button, targetOf(button)))
    }
  }
  new MutationObserver(discover).observe(document, { childList: true, subtree: true })
  discover()
}

const commandButtons = 'button[commandfor][command^="--"]'
/** One promise serves every click, which keeps them in order. */
let commands: Promise<typeof import('./shared/commands.ts')> | undefined
const loadCommands = () => (commands ??= import('./shared/commands.ts'))

/** One of our elements, or a frame with our iframe page. */
const isSteerable = (target: Element | null): boolean =>
  target !== null && (isElementName(target.localName) || target.matches('iframe[src*="demo/embed.html"]'))

const targetOf = (button: HTMLButtonElement): Element | null =>
  Reflect.get(button, 'commandForElement') ??
  (button.getRootNode() as Partial<Document>).getElementById?.(button.getAttribute('commandfor') ?? '') ??
  null

/** The browser's own `command` event is of no use: some browsers lack it, and an element that is still loading would miss it. */
function followCommandButton(event: Event): void {
  const button = event.composedPath().find(target => target instanceof HTMLButtonElement)
  if (!button?.matches(commandButtons)) return
  const target = targetOf(button)
  if (target !== null && !isSteerable(target)) return
  if (event.defaultPrevented || (button.form !== null && button.type !== 'button' && button.hasAttribute('type')))
    return
  if (button.form !== null) event.preventDefault() // A browser without invoker commands would submit the form.
  void loadCommands().then(({ pressButton }) => pressButton(button, target))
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
  document.addEventListener('click', followCommandButton)
  showLinkedSlide()
}
