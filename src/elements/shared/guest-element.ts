// Makes an element a good guest on any page: it takes the page's theme, ignores the page's root font size, keeps the keys
// and gestures that it handles to itself, copes with a sandbox, and reports invalid attributes. `loadElement` applies this to every element.

import type { CSSResult, CSSResultGroup, LitElement, PropertyDeclaration } from 'lit'
import { styleSheetOf } from '../../diagrams/style-sheet.ts'
import { backgroundBehind, themeToImpose } from './page-theme.ts'
import { ancestorsOf, isHidden, slideSelector, watchSurroundings } from './surroundings.ts'

/** The attributes that take one of a few values. An element validates its other attributes itself. */
const allowedValues: Readonly<Record<string, readonly string[]>> = {
  theme: ['light', 'dark'],
  'run-on': ['tabs', 'devices', 'off'],
  keys: ['on', 'off'],
  links: ['on', 'off'],
  loading: ['eager', 'lazy'],
  view: ['write', 'split', 'read'],
}

/** A boolean attribute is on whenever it is present, which an author who writes `compact="false"` does not expect. */
function isAllowed(element: LitElement, name: string, value: string): boolean {
  if (value === '') return true
  if (name in allowedValues) return allowedValues[name]!.includes(value)
  const isBoolean = ([property, { type, attribute }]: [PropertyKey, PropertyDeclaration]) =>
    type === Boolean && (attribute ?? String(property).toLowerCase()) === name
  return (
    !/^(false|no|off|0)$/.test(value) ||
    ![...(element.constructor as typeof LitElement).elementProperties].some(isBoolean)
  )
}

const isGlobalAttribute = (name: string): boolean =>
  /^(data-|aria-|item|on[a-z]{4}|(class|tabindex|exportparts|is)$)/.test(name) || name in HTMLElement.prototype

const connectedGuests = new Set<LitElement>()
const isGuest = (target: EventTarget | null): boolean => connectedGuests.has(target as LitElement)
const isInsideGuest = (element: Element): boolean => ancestorsOf(element).slice(1).some(isGuest)

export function asGuest(element: CustomElementConstructor): CustomElementConstructor {
  return class extends (element as typeof LitElement) {
    readonly #states = this.attachInternals().states
    readonly #groundSheet = new CSSStyleSheet()
    #connection: AbortController | null = null
    #ink: string | null = null
    #suspectsKey = '[]'

    protected static override finalizeStyles(styles?: CSSResultGroup): CSSStyleSheet[] {
      // biome-ignore lint/complexity/noThisInStatic: the base class is a parameter, and this method is protected.
      return super.finalizeStyles(styles).map(one => styleSheetOf(one as CSSResult))
    }

    override connectedCallback(): void {
      super.connectedCallback()
      connectedGuests.add(this)
      // Only the outermost element deals with the page. The others inherit its theme, and their keys bubble up to it.
      if (isInsideGuest(this)) return
      this.#connection = new AbortController()
      const { signal } = this.#connection
      for (const type of ['keydown', 'keypress', 'keyup'] as const) {
        // Listeners run in the order they were added, and this one must come after any that the element has by now.
        const listenLast = () => {
          this.removeEventListener(type, keepOwnKey)
          this.addEventListener(type, keepOwnKey, { once: true })
        }
        this.addEventListener(type, listenLast, { capture: true, signal })
      }
      for (const type of ['wheel', 'touchstart', 'touchmove', 'touchend'])
        this.addEventListener(type, keepOwnGesture, { passive: true, signal })
      // reveal.js swipes with pointer events, which our own menus need to see on the document.
      if (this.closest(slideSelector)) this.setAttribute('data-prevent-swipe', '')
      if (window !== top || origin === 'null')
        void import('./sandbox.ts').then(({ workAroundSandbox }) => workAroundSandbox(this, signal))
      const onChange = () => {
        this.#followBackground()
        this.#followTheme()
        this.#checkAttributes()
        this.#closeDialogsIfHidden()
      }
      watchSurroundings(this, onChange, signal)
    }

    override disconnectedCallback(): void {
      super.disconnectedCallback()
      connectedGuests.delete(this)
      this.#connection?.abort()
      this.#states.clear()
    }

    /** A modal dialog on a hidden slide would block the whole deck. */
    #closeDialogsIfHidden(): void {
      for (const guest of connectedGuests) {
        const dialog = guest.shadowRoot?.querySelector<HTMLDialogElement>('dialog:modal')
        if (dialog && ancestorsOf(guest).includes(this) && isHidden(this)) dialog.close()
      }
    }

    #checkAttributes(): void {
      const { observedAttributes } = this.constructor as typeof LitElement
      const known = [...observedAttributes, 'theme', 'slide', 'loading']
      const suspects = [...this.attributes]
        .filter(({ name, value }) => (known.includes(name) ? !isAllowed(this, name, value) : !isGlobalAttribute(name)))
        .map(({ name, value }) => ({ name, value, allowed: allowedValues[name] }))
      const key = JSON.stringify(suspects)
      if (key === this.#suspectsKey) return
      this.#suspectsKey = key
      void import('./author-errors.ts').then(({ showAttributeErrors }) => showAttributeErrors(this, suspects, known))
    }

    /** A compact figure has no background of its own, so its halos and hollow shapes need the page's. Printing omits that. */
    #followBackground(): void {
      const color = this.matches('[compact]') && !this.getAttribute('theme') ? backgroundBehind(this) : null
      const sheets = this.shadowRoot?.adoptedStyleSheets
      if (color !== null && !sheets?.includes(this.#groundSheet)) sheets?.push(this.#groundSheet)
      this.#groundSheet.replaceSync(color === null ? '' : `@media screen { :host { --page-ground: ${color} } }`)
    }

    #followTheme(): void {
      const theme = themeToImpose(this)
      for (const state of ['light', 'dark'])
        if (state === theme) this.#states.add(state)
        else this.#states.delete(state)
      const { color } = getComputedStyle(this)
      // A canvas keeps its old colors until it is drawn again.
      if (this.#ink !== null && color !== this.#ink)
        for (const guest of connectedGuests) if (ancestorsOf(guest).includes(this)) guest.requestUpdate()
      this.#ink = color
    }
  }
}

/**
 * The page sees our element as a key's target, not the field inside it, so it cannot tell typing from its own
 * shortcuts. Controls that the page has slotted into the element are the page's business.
 */
function keepOwnKey(event: KeyboardEvent): void {
  // An element can be defined before the one around it, such as a choice before its question, which still needs its keys.
  if (isInsideGuest(event.currentTarget as Element)) return
  if (event.defaultPrevented || (isGuest(event.target) && isUsedByControl(event))) event.stopPropagation()
}

/** Some decks change slides on any wheel or swipe, even one that scrolls a panel or drags a slider. */
function keepOwnGesture(event: Event): void {
  const path = event.composedPath()
  const usesGesture = (target: EventTarget): boolean => {
    if (!(target instanceof Element)) return false
    const { overflowX, overflowY, touchAction } = getComputedStyle(target)
    if (event.type !== 'wheel' && (touchAction !== 'auto' || target.matches('[type=range]'))) return true
    const canScroll = target.scrollHeight > target.clientHeight || target.scrollWidth > target.clientWidth
    return target.matches('dialog') || (canScroll && /auto|scroll/.test(overflowX + overflowY))
  }
  if (path.slice(0, path.indexOf(event.currentTarget!) + 1).some(usesGesture)) event.stopPropagation()
}

const activationKeys = /^( |Enter)$/
const movementKeys = /^(Arrow\w+|Home|End)$/
const editingKeys = /^(.|Enter|Backspace|Delete|Insert|Dead|Process|Unidentified|Arrow\w+|Home|End)$/u
const editingShortcuts = /^([acvxyz]|Backspace|Delete|Insert|Arrow\w+|Home|End)$/i
const buttons =
  'button, summary, [role=button], input:is([type=button], [type=submit], [type=reset], [type=checkbox], [type=radio], [type=file], [type=color])'

/** Page Up and Page Down are missing on purpose: a presenter's clicker sends them, wherever the focus is. */
function isUsedByControl(event: KeyboardEvent): boolean {
  const { key, ctrlKey, metaKey, altKey, isComposing } = event
  const path = event.composedPath()
  const [control] = path
  if (isComposing) return true
  if (key === 'Escape') return path.some(one => one instanceof ShadowRoot && isGuest(one.host) && hasOpenPopup(one))
  if (!(control instanceof HTMLElement)) return false
  if (control.matches('[type=range], [type=radio]') && movementKeys.test(key)) return true
  if (control.matches(buttons)) return activationKeys.test(key)
  if (control.matches('a[href]')) return key === 'Enter'
  if (!control.isContentEditable && !control.matches('input:not([type=range]), textarea, select, option')) return false
  const isShortcut = metaKey || (ctrlKey && !altKey) // Windows reports AltGr as Ctrl+Alt.
  return (isShortcut ? editingShortcuts : editingKeys).test(key)
}

const hasOpenPopup = (root: ShadowRoot): boolean => root.querySelector('dialog[open], :popover-open') !== null
