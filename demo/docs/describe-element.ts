// Writes reference tables as Markdown: an element's API from its entry in the custom elements manifest, and the settings of
// a lesson step from the activities' definitions.

import type { ClassField, ClassMethod, CustomElement, Event } from 'custom-elements-manifest/schema.js'
import { activities } from '../../src/services/activities/catalog.ts'
import {
  type ActivityDefinition,
  defaultOf,
  formatSetting,
  type Setting,
  settingsIn,
} from '../../src/services/activities/definition.ts'

type Element = Omit<CustomElement, 'members'> & { readonly members?: readonly (ClassField | ClassMethod)[] }
type Field = Pick<ClassField, 'name' | 'type' | 'default' | 'description'>

export function describeElement(element: Element): string {
  const { attributes = [], members = [], events = [], slots = [], cssParts = [] } = element
  const hasAttribute = ({ name }: Field) => attributes.some(({ fieldName }) => fieldName === name)
  const fields = members.filter(member => member.kind === 'field')
  const methods = members.filter(member => member.kind === 'method')
  const mirrored = fields.filter(hasAttribute)
  const { roles = {} } =
    Object.values<ActivityDefinition>(activities).find(({ kind }) => `swarm-${kind}` === element.tagName) ?? {}
  const sections = {
    Attributes: [table(['Attribute', 'Type', 'Description'], attributes.map(fieldRow))],
    Properties: [
      table(['Property', 'Type', 'Description'], fields.filter(field => !hasAttribute(field)).map(fieldRow)),
      mirrored.length > 0 && `You can also set these attributes as properties: ${list(mirrored)}.`,
    ],
    Methods: [
      table(['Method', 'Command', 'Options', 'Description'], methods.map(methodRow)),
      methods.length > 0 &&
        'Each method waits until the element is ready, and returns a promise. A [button](steering.md#buttons) performs the same action by its command. Refer to a peer by [name, number or role](steering.md#refer-to-peers).',
    ],
    Roles: [
      table(
        ['Role', 'Peers'],
        Object.entries(roles).map(([role, description]) => [code(role), description]),
      ),
    ],
    Events: [table(['Event', 'Description'], events.map(eventRow))],
    Slots: [table(['Slot', 'Description'], slots.map(describedRow))],
    'CSS parts': [
      cssParts.length > 0 && `Style these parts with \`${element.tagName}::part(name)\`: ${list(cssParts)}.`,
      'Colors and fonts come from the custom properties that all elements share. See [Theming](theming.md).',
    ],
  }
  return Object.entries(sections)
    .flatMap(([title, blocks]) => (blocks.some(Boolean) ? [`## ${title}`, ...blocks.filter(Boolean)] : []))
    .join('\n\n')
}

export function describeLessonSettings(): string {
  const rows = Object.values(activities).flatMap((definition: ActivityDefinition) =>
    [
      ...settingsIn(definition, 'class').map(([name, setting]) => [code(name), describeSetting(setting)]),
      ...Object.entries(definition.classActions).map(([name, { description }]) => [code(`${name}: yes`), description]),
    ].map(row => [code(definition.kind), ...row]),
  )
  return table(['Activity', 'Setting', 'Meaning'], rows)
}

function describeSetting(setting: Setting): string {
  const { domain, name } = setting.schema
  const initial = formatSetting(defaultOf(setting, 'class'))
  const sentences = [
    setting.description,
    domain?.type === 'integer' && `From ${name}.`,
    domain?.type === 'choice' && `One of ${domain.choices.join(', ')}.`,
    initial !== '' && `Default: ${initial}.`,
  ]
  return sentences.filter(Boolean).join(' ')
}

const code = (text: string): string => `\`${text}\``
const list = (items: readonly Field[]): string => items.map(({ name }) => code(name)).join(', ')

const describedRow = ({ name, description = '' }: Field) => [name ? code(name) : '(default)', description]

function methodRow({ name, parameters: [options] = [], description = '', return: result }: ClassMethod): string[] {
  const [, value] = /^Promise<(\{.*\})>$/.exec(result?.type?.text ?? '') ?? []
  return [
    code(`${name}()`),
    code(`--${name.replace(/[A-Z]/g, letter => `-${letter.toLowerCase()}`)}`),
    options?.type ? code(options.type.text) : '',
    value === undefined ? description : `${description} Resolves to ${code(value)}.`,
  ]
}

function eventRow({ name, type, description = '' }: Event): string[] {
  const [, detail] = /^CustomEvent<(\{.*\})>$/.exec(type?.text ?? '') ?? []
  return [code(name), detail === undefined ? description : `${description} The detail is ${code(detail)}.`]
}

function fieldRow({ name, type, default: initial, description = '' }: Field): string[] {
  const isUnset = initial === undefined || /^(''|null|undefined|false|\[\])$/.test(initial)
  return [code(name), type ? code(type.text) : '', isUnset ? description : `${description} Default: ${code(initial)}.`]
}

function table(columns: readonly string[], rows: readonly (readonly string[])[]): string {
  if (rows.length === 0) return ''
  return [columns, columns.map(() => '---'), ...rows].map(row => `| ${row.map(escapeCell).join(' | ')} |`).join('\n')
}

/** A tag that a description mentions outside a code span must not become an element. */
const escapeCell = (text: string): string =>
  text
    .replace(/\s+/g, ' ')
    .replace(/`[^`]*`|</g, match => (match === '<' ? '&lt;' : match))
    .replaceAll('|', '\\|')
