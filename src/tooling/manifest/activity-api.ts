// Describes the attributes, methods and events that an activity's element gets from its definition.

import type { Attribute, ClassField, ClassMethod, Event } from 'custom-elements-manifest/schema.js'
import type { Fields } from '../../engine/core/schema.ts'
import { activities } from '../../services/activities/catalog.ts'
import { type ActivityDefinition, type Setting, settingsIn } from '../../services/activities/definition.ts'

interface ActivityApi {
  readonly attributes: readonly Attribute[]
  readonly members: readonly (ClassField | ClassMethod)[]
  readonly events: readonly Event[]
}

/** Empty unless the tag is an activity's. */
export function activityApiOf(tagName: string | undefined): ActivityApi {
  const definition: ActivityDefinition | undefined = Object.values(activities).find(
    ({ kind }) => `swarm-${kind}` === tagName,
  )
  if (definition === undefined) return { attributes: [], members: [], events: [] }
  const fields = settingsIn(definition, 'page').map(([name, setting]) => fieldOf(name, setting))
  const methods = Object.entries(definition.actions).map(
    ([name, { description, parameters }]): ClassMethod => ({
      kind: 'method',
      name,
      description,
      parameters: [
        {
          name: 'options',
          optional: Object.keys(parameters).length === 0,
          type: { text: `{ ${[...propertiesOf(parameters), 'peer?: string'].join('; ')} }` },
        },
      ],
      return: { type: { text: 'Promise<void>' } },
    }),
  )
  return {
    attributes: fields.map(({ kind: _, ...field }) => ({ ...field, fieldName: field.name })),
    members: [...fields, ...methods],
    events: Object.entries(definition.events).map(([name, { description, detail }]) => ({
      name: `swarm-${name}`,
      description,
      type: { text: `CustomEvent<{ ${propertiesOf(detail).join('; ')} }>` },
    })),
  }
}

function fieldOf(name: string, { schema, description, default: initial }: Setting): ClassField {
  const range = schema.domain?.type === 'integer' ? ` From ${schema.name}.` : ''
  return {
    kind: 'field',
    name,
    description: description + range,
    type: { text: typeOf(schema.name) },
    default: typeof initial === 'string' ? `'${initial}'` : `${initial}`,
  }
}

const propertiesOf = (fields: Fields): string[] =>
  Object.entries(fields).map(([name, schema]) => `${name}: ${typeOf(schema.name)}`)

/** The TypeScript type of a schema with this name. */
function typeOf(schema: string): string {
  const [, wrapper, inner = ''] = /^(nullable|list of) (.*)/.exec(schema) ?? []
  if (wrapper !== undefined) return wrapper === 'nullable' ? `${typeOf(inner)} | null` : `readonly ${typeOf(inner)}[]`
  if (schema.startsWith("'")) return schema.replaceAll(' or ', ' | ')
  if (/^(uint|\d+ to \d+)$/.test(schema)) return 'number'
  if (schema === 'text') return 'string'
  if (schema === 'bool') return 'boolean'
  throw new TypeError(`An element's API cannot have a value of type "${schema}".`)
}
