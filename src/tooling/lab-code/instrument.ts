// Adds probes to a protocol's source file, so that the Code panel can tell which statements and branches ran.

import { posix } from 'node:path'
import type { ESTree } from 'rolldown/utils'
import { declaredName, walkSource } from './syntax-tree.ts'

/** Marks the instrumented copy of a module. */
export const instrumentedQuery = '?instrumented'

/** Returns TypeScript with the same line numbers. The probes have the format that src/elements/lab/code/coverage.ts reads. */
export function instrument(path: string, text: string, coverageModule: string): string {
  const probes: (readonly (number | string)[])[] = []
  const insertions: { readonly at: number; readonly code: string; readonly order: number }[] = []
  // At the same offset, probes close before others open, and outer probes enclose inner ones.
  const open = (at: number, code: string) => insertions.push({ at, code, order: probes.length })
  const close = (at: number, code: string) => insertions.push({ at, code, order: -probes.length })

  walkSource(path, text, (node, ancestors) => {
    if ('source' in node && node.source?.type === 'Literal' && isProtocolFile(path, String(node.source.value)))
      open(node.source.end - 1, instrumentedQuery)
    if (!ancestors.some(isFunction)) return // Top-level code runs on import, not in a step.
    const parent = ancestors[0]!
    const isBody = isFunction(parent) && parent.body === node
    const probe = () => `$ran(${probes.push([node.start, node.end, ...(isBody ? signatureOf(ancestors) : [])]) - 1})`
    if (node.type === 'BlockStatement') open(node.start + 1, `${probe()};`)
    else if (node.type === 'SwitchCase') open(node.consequent[0]?.start ?? node.end, `${probe()};`)
    else if (isBody || isBranch(node, parent)) {
      open(node.start, `(${probe()},`)
      close(node.end, ')')
    } else if (parent.type === 'BlockStatement' || (parent.type === 'SwitchCase' && parent.test !== node))
      open(node.start, `${probe()};`)
    else if (node.type.endsWith('Statement') && parent.type !== 'LabeledStatement') {
      open(node.start, `{${probe()};`) // The body of an `if` or a loop, without braces.
      close(node.end, '}')
    }
  })

  let code = `import { probesFor } from ${JSON.stringify(coverageModule)};`
  code += `const $ran = /* @__PURE__ */ probesFor(${JSON.stringify(path)}, ${JSON.stringify(probes)});`
  let offset = 0
  for (const insertion of insertions.sort((left, right) => left.at - right.at || left.order - right.order)) {
    code += text.slice(offset, insertion.at) + insertion.code
    offset = insertion.at
  }
  return code + text.slice(offset)
}

/** Paths are relative to src/protocols. The framework and packages lie outside, and stay uninstrumented. */
const isProtocolFile = (importer: string, specifier: string): boolean =>
  specifier.startsWith('.') && !posix.join(posix.dirname(importer), specifier).startsWith('..')

const isFunction = (node: ESTree.Node): node is ESTree.Function | ESTree.ArrowFunctionExpression =>
  node.type === 'FunctionDeclaration' || node.type === 'FunctionExpression' || node.type === 'ArrowFunctionExpression'

const isBranch = (node: ESTree.Node, parent: ESTree.Node): boolean =>
  (parent.type === 'ConditionalExpression' && parent.test !== node) ||
  (parent.type === 'LogicalExpression' && parent.right === node)

/** Where a function's definition starts, and its name. An anonymous function takes both from what it is assigned to. */
function signatureOf(functionAndAncestors: readonly ESTree.Node[]): readonly [start: number, name: string] {
  const named = functionAndAncestors.find(node => declaredName(node) !== undefined)
  return named === undefined ? [functionAndAncestors[0]!.start, ''] : [named.start, declaredName(named)!]
}
