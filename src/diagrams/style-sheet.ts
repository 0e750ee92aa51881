// Turns styles into a sheet for a shadow root. A shadow tree does not shield `rem` from the page's root font size, which
// site generators set to anything from 10 to 20 px. In these sheets, `rem` means what it does in a media query: the
// reader's default font size. Unlike a custom property, this also works in container queries.

import type { CSSResult } from 'lit'

const sheets = new WeakMap<CSSResult, CSSStyleSheet>()
let defaultFontSizePx: number | undefined

export function styleSheetOf(styles: CSSResult): CSSStyleSheet {
  const known = sheets.get(styles)
  if (known !== undefined) return known
  const remPx = (defaultFontSizePx ??= measureDefaultFontSize())
  const sheet = new CSSStyleSheet()
  sheet.replaceSync(styles.cssText.replace(/(\d*\.?\d+)rem\b/g, (_, count) => `${count * remPx}px`))
  sheets.set(styles, sheet)
  return sheet
}

function measureDefaultFontSize(): number {
  const probe = document.documentElement.appendChild(document.createElement('div'))
  probe.style.setProperty('font', 'medium serif', 'important')
  const sizePx = Number.parseFloat(getComputedStyle(probe).fontSize)
  probe.remove()
  return sizePx || 16 // A hidden frame may have no computed styles.
}
