// Makes an element a good guest on any page: it takes the page's theme, ignores the page's root font size, and keeps
// the keys that it handles to itself. `loadElement` applies this to every element.

import type { CSSResult, CSSResultGroup, LitElement } from 'lit'
import { styleSheetOf } from '../../diagrams/style-sheet.ts'
import { ancestorsOf } from './ancestors.ts'
import { themeToImpose, watchPageTheme } from './page-theme.ts'

const connectedGuests = new Set<LitElement>()
const isGuest = (target: EventTarget | null): boolean => connectedGuests.has(target as LitElement)

export function asGuest(element: CustomElementConstructor): CustomElementConstructor {
  return class extends (element as typeof LitElement) {
    readonly #states = this.attachInternals().states
    #connection: AbortController | null = null
    #ink: string | null = null

    protected static override finalizeStyles(styles?: CSSResultGroup): CSSStyleSheet[] {
      // biome-ignore lint/complexity/noThisInStatic: the base class is a parameter, and this method is protected.
      return super.finalizeStyles(styles).map(one => styleSheetOf(one as CSSResult))
    }

    override connectedCallback(): void {
      super.connectedCallback()
      connectedGuests.add(this)
      // Only the outermost element deals with the page. The others inherit its theme, and their keys bubble up to it.
      if (ancestorsOf(this).slice(1).some(isGuest)) return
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
      watchPageTheme(this, () => this.#followTheme(), signal)
    }

    override disconnectedCallback(): void {
      super.disconnectedCallback()
      connectedGuests.delete(this)
      this.#connection?.abort()
      this.#states.clear()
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
  if (event.defaultPrevented || (isGuest(event.target) && isUsedByControl(event))) event.stopPropagation()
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
