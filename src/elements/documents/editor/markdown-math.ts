// Renders TeX as MathML, which browsers lay out without a web font.

import temml from 'temml'

const formulaLengthMax = 4000
/** Thousands of levels of elements crash the tab. */
const depthMax = 40

const refusedCommands = [
  // A macro can double its argument in every expansion, so counting expansions does not bound the work.
  /\\([egx]?def|(future)?let|(new|renew|provide)command)(?![a-zA-Z])/,
  // Temml allocates as many columns as `alignat` asks for, so environments must be spelled out and that number small.
  /\\begin(?![a-zA-Z]|\s*\{[a-zA-Z]+\*?\})|\\begin\s*\{align(ed)?at\*?\}(?!\s*\{\d\d?\})/,
  // These could assemble a refused command from its parts.
  /\\([a-zA-Z]*@|expandafter|TextOrMath)/,
  // References would be links into the embedding page, and \sideset needs a style attribute.
  /\\(ref|eqref|sideset)(?![a-zA-Z])/,
]

/** Returns null if the formula is invalid or too costly. Commands that link to or load a URL count as invalid. */
export function renderMath(tex: string, displayMode: boolean): Element | null {
  if (tex.length > formulaLengthMax || refusedCommands.some(pattern => pattern.test(tex))) return null
  const container = document.createElement('span')
  try {
    temml.render(tex, container, {
      displayMode,
      throwOnError: true,
      trust: false,
      maxExpand: 1000,
      maxSize: [20, 200], // in em and pt
      macros: { '\\pmb': '\\boldsymbol' }, // \pmb needs a style attribute too
    })
  } catch {
    return null
  }
  return nestsDeeperThan(container, depthMax) ? null : container.firstElementChild
}

const nestsDeeperThan = (element: Element, depth: number): boolean =>
  depth < 0 || [...element.children].some(child => nestsDeeperThan(child, depth - 1))
