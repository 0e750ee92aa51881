// Validates a diagram that comes from another peer. The schemas of src/engine have neither optional fields nor
// fractions, which diagrams are full of. The compiler checks that every field of the model has a parser here.

import { type DiagramCell, type DiagramMessage, type DiagramNode, hues, type IconName } from './model/marks.ts'
import type { CellRow, ChartAxis, Diagram, DiagramHeader } from './model/parts.ts'

type Parser<T> = (value: unknown) => T
type Fields<T> = { readonly [Key in keyof Required<T>]: Parser<T[Key]> }
type Part<Type> = Extract<Diagram, { type: Type }>

/** Returns null unless the text is the JSON of a valid diagram. Unknown fields are dropped. */
export function parseDiagram(json: string): Diagram | null {
  try {
    return diagram(JSON.parse(json))
  } catch {
    return null
  }
}

function fail(): never {
  throw new TypeError('invalid diagram')
}

const text: Parser<string> = value => (typeof value === 'string' ? value : fail())
const flag: Parser<boolean> = value => (typeof value === 'boolean' ? value : fail())
const number: Parser<number> = value => (Number.isFinite(value) ? (value as number) : fail())
/** For numbers that decide how many elements are drawn. */
const count: Parser<number> = value =>
  Number.isInteger(value) && Math.abs(number(value)) <= 1e5 ? number(value) : fail()
const oneOf =
  <const T>(...options: readonly T[]): Parser<T> =>
  value =>
    options.includes(value as T) ? (value as T) : fail()
const optional =
  <T>(parse: Parser<T>): Parser<T | undefined> =>
  value =>
    value === undefined ? undefined : parse(value)
const listOf =
  <T>(parse: Parser<T>): Parser<T[]> =>
  value =>
    Array.isArray(value) ? value.map(item => parse(item)) : fail()
const fieldOf = (value: unknown, key: string): unknown =>
  typeof value === 'object' && value !== null ? Reflect.get(value, key) : fail()
const object =
  <T>(fields: NoInfer<Fields<T>>): Parser<T> =>
  value => {
    const entries = Object.entries<Parser<unknown>>(fields).map(([key, parse]) => [key, parse(fieldOf(value, key))])
    return Object.fromEntries(entries.filter(([, parsed]) => parsed !== undefined))
  }
const objects = <T>(fields: NoInfer<Fields<T>>): Parser<readonly T[]> => listOf(object<T>(fields))
const optionalObject = <T>(fields: NoInfer<Fields<T>>): Parser<T | undefined> => optional(object<T>(fields))
const optionalObjects = <T>(fields: NoInfer<Fields<T>>): Parser<readonly T[] | undefined> =>
  optional(objects<T>(fields))

const [optionalText, optionalFlag, optionalNumber] = [optional(text), optional(flag), optional(number)]
const texts = listOf(text)
const hue = optional(oneOf(...hues))
const fill = optional(oneOf('full', 'light'))
const things = ['arrow', 'bed', 'bicycle', 'car', 'flame', 'person', 'pizza', 'plane'] as const
const icon = oneOf<IconName>(...things, 'castle', 'room')

const nodeFields: Fields<DiagramNode> = {
  id: text,
  label: optionalText,
  icon: optional(icon),
  iconRotation: optionalNumber,
  role: optional(oneOf('member', 'leader', 'candidate', 'byzantine', 'client')),
  hue,
  fill: optional(oneOf('full', 'light', 'empty', 'absent')),
  badge: optional(oneOf('crashed', 'paused', 'slow', 'locked', 'isolated')),
  isChanged: optionalFlag,
  caption: optionalText,
  detail: optionalText,
}
const node = object<DiagramNode>(nodeFields)
const nodes = listOf(node)

const undoneStatuses = ['deleted', 'lost', 'unavailable', 'slashed'] as const
const cellFields: Fields<DiagramCell> = {
  text: optionalText,
  detail: optionalText,
  icon: optional(icon),
  mark: optionalText,
  previous: optionalText,
  hue,
  status: optional(oneOf('committed', 'pending', 'closed', 'missing', 'plain', ...undoneStatuses)),
  isChanged: optionalFlag,
}
const cell = object<DiagramCell>(cellFields)

const message = object<DiagramMessage>({
  from: text,
  to: text,
  id: optionalText,
  text: optionalText,
  shortText: optionalText,
  textAt: optionalNumber,
  hue,
  progress: optionalNumber,
  isLost: optionalFlag,
  isForged: optionalFlag,
})

const header: Parser<DiagramHeader> = value =>
  typeof value === 'string' ? value : Array.isArray(value) ? nodes(value) : node(value)
const rowFields: Fields<CellRow> = {
  header,
  cells: listOf(value => (value === null || typeof value === 'string' ? value : cell(value))),
  commitIndex: optional(count),
}

function cellsRow(value: unknown): Part<'cells'>['rows'][number] {
  const partition = fieldOf(value, 'partition')
  if (partition !== undefined) return { partition: partition === null ? null : text(partition) }
  if (fieldOf(value, 'header') !== null) return object<CellRow>(rowFields)(value)
  return { ...object<CellRow>(rowFields)({ ...(value as object), header: '' }), header: null }
}

const axis = object<ChartAxis>({ text, ticks: optional(listOf(number)) })
const point: Parser<readonly [number, number]> = value => [number(fieldOf(value, '0')), number(fieldOf(value, '1'))]

const partFields: { readonly [Type in Diagram['type']]: Fields<Omit<Part<Type>, 'type' | 'label' | 'messages'>> } = {
  row: { parts: listOf(diagram) },
  column: { title: optionalText, parts: listOf(diagram) },
  metric: { value: optional(value => (typeof value === 'string' ? value : number(value))), text, hue },
  nodes: { title: optionalText, nodes, separator: optionalText },
  network: {
    nodes: objects({
      ...nodeFields,
      x: optionalNumber,
      y: optionalNumber,
      isCaptionAbove: optionalFlag,
      isCaptionBeside: optionalFlag,
    }),
    partitions: optional(listOf(texts)),
    icons: optionalObjects({ icon, x: number, y: number, width: number, label: text }),
    aspectRatio: optionalNumber,
  },
  cells: {
    columns: optional(listOf(header)),
    rows: listOf(cellsRow),
    collapsedColumns: optional(count),
    isCompact: optionalFlag,
  },
  matrix: { columns: listOf(header), rows: objects(rowFields) },
  quorum: { members: count, needed: optional(count), tallies: objects({ header: optionalText, votes: texts, hue }) },
  'quorum-overlap': {
    replicas: objects({ ...cellFields, node }),
    written: optionalObject({ text, shortText: optionalText, ids: texts }),
    read: optionalObject({ text, shortText: optionalText, ids: texts }),
  },
  'weighted-votes': {
    totalWeight: number,
    rows: objects({ header: text, needed: optionalNumber, votes: objects({ ...cellFields, weight: number }) }),
  },
  blockchain: {
    blocks: objects({
      ...cellFields,
      id: text,
      parent: optionalText,
      fields: optionalObjects({ name: text, value: text }),
      nodes: optional(nodes),
    }),
  },
  tree: {
    nodes: objects({ ...cellFields, id: text, parents: optional(texts), isOnPath: optionalFlag }),
    direction: optional(oneOf('down', 'right')),
  },
  'prefix-tree': {
    nodes: objects({ ...nodeFields, key: text }),
    prefix: optionalText,
    shownDigits: optionalNumber,
    buckets: optionalObjects({ size: count, text }),
  },
  ring: {
    size: number,
    nodes: objects({ ...nodeFields, position: number, rangeHue: hue, rangeFill: fill, isVirtual: optionalFlag }),
    keys: optionalObjects({
      position: number,
      text: optionalText,
      holder: optionalText,
      hue,
      fill,
      isChanged: optionalFlag,
    }),
    metric: optionalObject({ value: text, text }),
  },
  lanes: {
    end: number,
    now: optionalNumber,
    lanes: objects({
      header,
      spans: optionalObjects({ ...cellFields, start: number, end: number }),
      events: optionalObjects({ id: optionalText, time: number, hue, result: optional(oneOf('ok', 'failed')) }),
    }),
  },
  'space-time': {
    end: number,
    processes: objects({
      node,
      events: objects({
        ...nodeFields,
        time: number,
        vectorClock: optional(listOf(cell)),
        past: optional(texts),
        isFuture: optionalFlag,
      }),
    }),
  },
  swarm: { nodes },
  image: { columns: count, aspectRatio: number, tiles: objects({ ...cellFields, pixels: optional(texts) }) },
  chart: {
    x: axis,
    y: axis,
    series: objects({ text: optionalText, hue, points: listOf(point), isDashed: optionalFlag, isArea: optionalFlag }),
    now: optionalNumber,
    threshold: optionalNumber,
    thresholdOption: optionalObject({ name: text, text, perUnit: number, step: number }),
    bands: optionalObjects({ start: number, end: number, text }),
  },
}

function diagram(value: unknown): Diagram {
  const type = oneOf(...(Object.keys(partFields) as Diagram['type'][]))(fieldOf(value, 'type'))
  const fields = { type: text, label: optionalText, messages: optional(listOf(message)), ...partFields[type] }
  return object<Record<string, unknown>>(fields)(value) as unknown as Diagram
}
