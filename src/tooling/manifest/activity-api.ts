// Describes the attributes, methods and events that an activity's element gets from its definition.

import type { Attribute, ClassField, ClassMethod, Event } from 'custom-elements-manifest/schema.js'
import type { Fields } from '../../engine/core/schema.ts'
import { activities } from '../../services/activities/catalog.ts'
import { type Action, type ActivityDefinition, type Setting, settingsIn } from '../../services/activities/definition.ts'
import { anyValue, labActions } from '../../services/activities/lab-actions.ts'
import { peerReference, publicActionsOf } from '../../services/activities/public-actions.ts'

interface ActivityApi {
  readonly attributes: readonly Attribute[]
  readonly members: readonly (ClassField | ClassMethod)[]
  readonly events: readonly Event[]
}

/** Empty unless the tag is an activity's or the lab's. */
export function activityApiOf(tagName: string | undefined): ActivityApi {
  if (tagName === 'swarm-lab') return { attributes: [], members: methodsOf(labActions), events: [] }
  const definition: ActivityDefinition | undefined = Object.values(activities).find(
    ({ kind }) => `swarm-${kind}` === tagName,
  )
  if (definition === undefined) return { attributes: [], members: [], events: [] }
  const fields = settingsIn(definition, 'page').map(([name, setting]) => fieldOf(name, setting))
  const methods = methodsOf(publicActionsOf(definition))
  return {
    attributes: fields.map(({ kind: _, ...field }) => ({ ...field, fieldName: field.name })),
    members: [...fields, ...methods],
    events: Object.entries(definition.events).map(([name, { description, detail }]) => ({
      name: `swarm-${name}`,
      description,
      type: { text: `CustomEvent<${objectTypeOf(detail)}>` },
    })),
  }
}

const methodsOf = (actions: Readonly<Record<string, Action>>): ClassMethod[] =>
  Object.entries(actions).map(([name, { description, parameters, defaults = {}, result }]) => ({
    kind: 'method',
    name,
    description,
    parameters:
      Object.keys(parameters).length === 0
        ? []
        : [
            {
              name: 'options',
              optional: Object.keys(parameters).every(key => key in defaults),
              type: { text: objectTypeOf(parameters, defaults) },
            },
          ],
    return: { type: { text: `Promise<${result === undefined ? 'void' : objectTypeOf(result)}>` } },
  }))

function fieldOf(name: string, { schema, description, default: initial }: Setting): ClassField {
  const range = schema.domain?.type === 'integer' ? ` From ${schema.name}.` : ''
  return {
    kind: 'field',
    name,
    description: description + range,
    type: { text: typeOf(schema.name) },
    default: typeof initial === 'string' ? `'${initial}'` : JSON.stringify(initial),
  }
}

function objectTypeOf(fields: Fields, defaults: object = {}): string {
  const properties = Object.entries(fields).map(
    ([name, schema]) => `${name}${name in defaults ? '?' : ''}: ${typeOf(schema.name)}`,
  )
  return `{ ${properties.join('; ')} }`
}

/** The TypeScript type of a schema with this name. */
function typeOf(schema: string): string {
  const [, wrapper, inner = ''] = /^(nullable|list of) (.*)/.exec(schema) ?? []
  if (wrapper !== undefined) return wrapper === 'nullable' ? `${typeOf(inner)} | null` : `readonly ${typeOf(inner)}[]`
  if (schema.startsWith("'")) return schema.replaceAll(' or ', ' | ')
  if (/^(uint|\d+ to \d+)$/.test(schema)) return 'number'
  if (schema === 'text') return 'string'
  if (schema === 'map of text') return 'Readonly<Record<string, string>>'
  if (schema === peerReference.name) return 'string | number'
  if (schema === anyValue.name) return 'unknown'
  if (schema === 'bool') return 'boolean'
  throw new TypeError(`An element's API cannot have a value of type "${schema}".`)
}
