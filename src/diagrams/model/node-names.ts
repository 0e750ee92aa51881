// In a class, protocols store only node IDs, and every view replaces them with the students' current names. Renaming or
// removing a student therefore cleans every screen, whatever the nodes have replicated.

/** What to call each node, by its ID. */
export type NodeNames = ReadonlyMap<string, string>

/** The name that a node's student has as a client. It differs from the node's ID, since a diagram may show both. */
export const clientNameOf = (node: string): string => `@${node}`

const patterns = new WeakMap<NodeNames, RegExp>()

/** Replaces each node ID and each client name in a text. Doing that twice changes nothing more. */
export function withNames(text: string, names: NodeNames | undefined): string {
  if (names === undefined || names.size === 0) return text
  const pattern = patterns.get(names) ?? patternOf(names)
  patterns.set(names, pattern)
  return text.replace(pattern, (match, id?: string) => (id === undefined ? match : names.get(id)!))
}

/** A name can contain an ID, as "n4 (bot)" does. Such names are matched first, so that they stay as they are. */
function patternOf(names: NodeNames): RegExp {
  const anyOf = (texts: Iterable<string>) =>
    Array.from(texts, text => text.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&')).join('|')
  const word = (pattern: string) => `(?<![\\p{L}\\p{N}])${pattern}(?![\\p{L}\\p{N}])`
  const id = word(`@?(${anyOf(names.keys())})`)
  const idPattern = new RegExp(id, 'u')
  const kept = [...names.values()].filter(name => idPattern.test(name))
  return new RegExp(kept.length === 0 ? id : `${word(`(?:${anyOf(kept)})`)}|${id}`, 'gu')
}

/** For the inside of a node's symbol, which has room for only a few letters. */
export function withShortName(label: string, names: NodeNames | undefined): string {
  const name = withNames(label, names)
  if (name === label) return label
  const short = abbreviateName(name, 5)
  return Array.from(short).length > 4 ? abbreviateName(short, 3) : short
}

/** The beginning of a name's first word. A number such as the one in "Owl42" is kept whole or dropped. */
export function abbreviateName(name: string, lengthMax: number): string {
  const word = name.split(' ')[0]!
  const letters = Array.from(Array.from(word).length > lengthMax ? word.replace(/(?<=\D)\d+$/, '') : word)
  return letters.slice(0, lengthMax).join('')
}

/** The fields of a diagram that are displayed. The others identify nodes, and must keep their IDs. */
const textFields = new Set(
  'caption cells columns detail header mark partition previous shortText text title value'.split(' '),
)

/** Names the nodes in all of a diagram's text. */
export function withNamedTexts<T>(data: T, names: NodeNames | undefined, isText = false): T {
  if (typeof data === 'string') return (isText ? withNames(data, names) : data) as T
  if (typeof data !== 'object' || data === null || !names?.size) return data
  if (Array.isArray(data)) return data.map(item => withNamedTexts(item, names, isText)) as T
  return Object.fromEntries(
    Object.entries(data).map(([field, value]) => [field, withNamedTexts(value, names, textFields.has(field))]),
  ) as T
}
