// Rule that closes the gap in src/tooling/unknown-rejections.d.ts: a handler that declares another type for its parameter
// falls back to the standard overloads, and compiles whatever the type is.

import { type ESTree, parseSync, Visitor } from 'vite'
import type { SourceFile, TidyRule } from './source-tree.ts'
import { isTypeScript } from './typescript-parser.ts'

export const unknownRejections: TidyRule = {
  sentence: 'no handler declares a type other than unknown for a rejection',
  violations: files =>
    files.filter(file => isTypeScript(file) && /\.(catch|then)\(/.test(file.text)).flatMap(typedHandlersIn),
}

function typedHandlersIn({ path, text }: SourceFile): string[] {
  const violations: string[] = []
  new Visitor({
    CallExpression(call) {
      const handler = rejectionHandlerOf(call)
      if (handler?.type !== 'ArrowFunctionExpression' && handler?.type !== 'FunctionExpression') return
      const [parameter] = handler.params
      const declared = parameter && 'typeAnnotation' in parameter ? parameter.typeAnnotation : null
      if (declared && declared.typeAnnotation.type !== 'TSUnknownKeyword')
        violations.push(`${path} declares a rejection as ${text.slice(declared.typeAnnotation.start, declared.end)}`)
    },
  }).visit(parseSync(path, text).program)
  return violations
}

function rejectionHandlerOf({ callee, arguments: [first, second] }: ESTree.CallExpression) {
  if (callee.type !== 'MemberExpression' || callee.property.type !== 'Identifier') return undefined
  if (callee.property.name === 'catch') return first
  return callee.property.name === 'then' ? second : undefined
}
