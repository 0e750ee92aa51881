// Pairs each decision that a mutant replaces with the original, so that the Code panel can show a diff.

import type { ESTree } from 'rolldown/utils'
import { declaredName, walkSource } from './syntax-tree.ts'

interface ObjectLiteral {
  readonly path: string
  /** The variables and properties that contain it, such as `fallacies.reliable`. */
  readonly name: string
  readonly properties: ReadonlyMap<string | undefined, ESTree.ObjectProperty>
}

/** Returns the changes by mutant name, in the format of `MutantChange` in src/elements/lab/code/built-in-labs.ts. */
export function mutantChanges(lab: string, sources: Readonly<Record<string, string>>): Record<string, unknown> {
  const objects = Object.entries(sources)
    .filter(([, text]) => /Decisions\b[^\n]* = |\bbreaks: |satisfies .*Decisions/.test(text))
    .sort(([left], [right]) => Number(right.startsWith(`${lab}/`)) - Number(left.startsWith(`${lab}/`)))
    .flatMap(([path, text]) => objectLiteralsIn(path, text))
  const originals = objects.filter(({ name }) => /^\w+Decisions$/.test(name))
  const locate = ({ path, properties }: ObjectLiteral, key: string | undefined) => {
    const { start, end } = properties.get(key)!
    return { path, start, end }
  }

  const changes: Record<string, unknown> = {}
  for (const mutant of objects) {
    const { path, properties } = mutant
    const [name, decisions] = [properties.get('name')?.value, properties.get('decisions')?.value]
    if (!properties.has('breaks') || name?.type !== 'Literal') continue
    if (properties.has('afterRestart')) changes[String(name.value)] ??= [{ added: locate(mutant, 'afterRestart') }]
    if (decisions === undefined) continue
    const reference = sources[path]!.slice(decisions.start, decisions.end)
    const buggy =
      decisions.type === 'ObjectExpression'
        ? objectLiteral(path, '', decisions)
        : objects.find(object => object.name === reference)
    changes[String(name.value)] ??= [...(buggy?.properties.keys() ?? [])].flatMap(key => {
      const original = originals.find(object => object.properties.has(key))
      return original === undefined ? [] : [{ removed: locate(original, key), added: locate(buggy!, key) }]
    })
  }
  return changes
}

function objectLiteralsIn(path: string, text: string): ObjectLiteral[] {
  const objects: ObjectLiteral[] = []
  walkSource(path, text, (node, ancestors) => {
    if (node.type !== 'ObjectExpression') return
    const names = ancestors.flatMap(ancestor => declaredName(ancestor) ?? [])
    objects.push(objectLiteral(path, names.reverse().join('.'), node))
  })
  return objects
}

function objectLiteral(path: string, name: string, node: ESTree.ObjectExpression): ObjectLiteral {
  const properties = node.properties.filter(property => property.type === 'Property')
  return { path, name, properties: new Map(properties.map(property => [declaredName(property), property])) }
}
