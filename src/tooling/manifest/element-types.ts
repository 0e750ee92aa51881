// The types of our elements for TypeScript, made from the manifest: of their DOM interfaces, and of their tags in JSX. The
// build of the package makes them part of `tabswarm/elements`.

import { activityApiOf } from './activity-api.ts'
import { analyzeElements, type ElementDeclaration, signatureOf } from './custom-elements-manifest.ts'

/** Where the types of properties are declared that no attribute can hold. Paths start in `src/elements`. */
const propertyTypes = {
  Lab: '../lab/define-lab.ts',
  LabSession: '../lab/interactive/session.ts',
  RoomWithServices: '../services/join-room.ts',
  WritePermit: '../services/documents/write-permission.ts',
} as const

/** The text of a declaration file in `src/elements`. */
export function elementTypes(): string {
  const elements = analyzeElements().sort((a, b) => (a.tagName! < b.tagName! ? -1 : 1))
  return `${Object.entries(propertyTypes)
    .map(([name, path]) => `import type { ${name} } from '${path}'`)
    .join('\n')}
import type { ClassroomEventMap } from './classroom/events.ts'
import type { DocumentEventMap } from './documents/events.ts'
import type { LabEventMap } from './lab/events.ts'
import type { QuestionEventMap } from './question/events.ts'
import type { RoomEventMap } from './room/events.ts'

export type { LabSession } from '../lab/interactive/session.ts'
export type { LabStep, ViolatedProperty } from './lab/events.ts'
export type { RoomStatus } from './room/events.ts'
export { registerLab } from '../lab/registered-labs.ts'
export { loadElement } from './element-loaders.ts'
export { configureRooms, type PageRoomOptions } from './room/page-room-options.ts'

interface ActivityEventMap {
${elements.flatMap(({ tagName }) => activityApiOf(tagName).events.map(({ name, type }) => `  readonly '${name}': ${type.text}`)).join('\n')}
}

/** The events of all elements, by name. */
export type SwarmEventMap = Omit<LabEventMap, keyof RoomEventMap> & DocumentEventMap & RoomEventMap & ClassroomEventMap & QuestionEventMap & ActivityEventMap

${elements.map(interfaceOf).join('\n\n')}

/** The tags, for the JSX types of a framework. */
export interface SwarmElements {
${elements.map(element => `  '${element.tagName}': JsxProperties<${interfaceName(element.name)}, ${eventNames(element)}> & ${extraAttributes(element)}`).join('\n')}
}

type JsxProperties<Element, EventName extends string> = Partial<Omit<Element, keyof HTMLElement>> & {
  readonly [Name in EventName as \`on\${Name}\`]?: (event: Name extends keyof SwarmEventMap ? SwarmEventMap[Name] : Event) => void
} & {
  readonly id?: string
  readonly class?: string
  readonly className?: string
  readonly style?: unknown
  readonly slot?: string
  readonly lang?: string
  readonly hidden?: boolean
  readonly children?: unknown
  readonly key?: unknown
  readonly ref?: unknown
}

declare global {
  interface HTMLElementTagNameMap {
${elements.map(({ tagName, name }) => `    '${tagName}': ${interfaceName(name)}`).join('\n')}
  }
  /** Of elements, and of the document, to which the events bubble. */
  interface GlobalEventHandlersEventMap extends SwarmEventMap {}
}
`
}

const interfaceName = (className: string): string => `${className}Element`

const eventNames = ({ events = [] }: ElementDeclaration): string =>
  events.map(({ name }) => `'${name}'`).join(' | ') || 'never'

const interfaceOf = ({ name, description, members = [] }: ElementDeclaration): string =>
  `/** ${description} */
export interface ${interfaceName(name)} extends HTMLElement {
${members.map(memberOf).join('\n')}
}`

function memberOf(member: NonNullable<ElementDeclaration['members']>[number]): string {
  const comment = member.description ? `  /** ${member.description} */\n` : ''
  return `${comment}  ${member.kind === 'method' ? signatureOf(member) : `${member.name}: ${member.type?.text}`}`
}

/** Attributes that have no property of the same name. */
function extraAttributes({ attributes = [] }: ElementDeclaration): string {
  const extra = attributes.filter(({ name, fieldName }) => name !== fieldName)
  return `{ ${extra.map(({ name, type }) => `readonly '${name}'?: ${type!.text}`).join('; ')} }`
}
