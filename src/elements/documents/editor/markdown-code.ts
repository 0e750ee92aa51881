// Highlights code in highlight.js's common languages. Lowlight returns a tree, so no HTML is parsed.

import { common, createLowlight } from 'lowlight'

const lowlight = createLowlight(common)

type TreeNode = ReturnType<typeof lowlight.highlight>['children'][number]

/** Template literals can nest without end, and thousands of levels of elements crash the tab. */
const depthMax = 50

/** Code in an unknown language, or that nests too deeply, is returned as it is. */
export function highlightCode(code: string, language: string): (Node | string)[] {
  try {
    return lowlight.highlight(language, code).children.map(node => toDom(node, 0))
  } catch {
    return [code]
  }
}

function toDom(node: TreeNode, depth: number): Node | string {
  if (node.type !== 'element') return node.type === 'text' ? node.value : ''
  if (depth === depthMax) throw new RangeError('The code nests too deeply.')
  const span = document.createElement('span')
  span.className = (node.properties.className as string[]).join(' ')
  span.append(...node.children.map(child => toDom(child, depth + 1)))
  return span
}
