// Renders a text as a QR code: one SVG path, always dark on light, because some scanners cannot read inverted codes.

import { html, nothing, type TemplateResult } from 'lit'
import { guard } from 'lit/directives/guard.js'
import { encode } from 'uqr'

/** The largest code holds 2953 bytes (ISO/IEC 18004, version 40, level L). */
const codeBytesMax = 2953

/** Encodes only when its arguments change: a long text is slow to encode, and peers can make an element render at any rate. */
export function qrCode(text: string, label: string): TemplateResult | typeof nothing {
  if (new TextEncoder().encode(text).length > codeBytesMax) return nothing
  return html`${guard([text, label], () => renderSvg(text, label))}`
}

function renderSvg(text: string, label: string): TemplateResult {
  const { size, data } = encode(text, { border: 2 })
  const squares = data.flatMap((row, y) => row.flatMap((isDark, x) => (isDark ? [`M${x} ${y}h1v1h-1z`] : [])))
  return html`<svg part="qr" role="img" aria-label=${label} viewBox="0 0 ${size} ${size}" shape-rendering="crispEdges">
    <rect width="100%" height="100%" fill="#fff"></rect>
    <path d=${squares.join('')} fill="#000"></path>
  </svg>`
}
