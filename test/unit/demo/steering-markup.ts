// Checks a page's activities, command buttons and predictions against the activities' declarations, without a browser.

import { parsePeers } from '../../../src/elements/activities/frame/requested-swarm.ts'
import { activities } from '../../../src/services/activities/catalog.ts'
import {
  type ActivityDefinition,
  checkParameters,
  parseSetting,
  settingsIn,
} from '../../../src/services/activities/definition.ts'
import { peerReference, publicActionsOf } from '../../../src/services/activities/public-actions.ts'

interface Tag {
  readonly source: string
  readonly name: string
  readonly attributes: Readonly<Record<string, string>>
}

/** The attributes that make sense in a page of prose, apart from settings. */
const frameAttributes = ['id', 'class', 'peers', 'compact', 'challenge', 'no-embed', 'no-invite']
const defaultPeerCount = 4

const camelCase = (name: string) => name.replace(/-(\w)/g, (_, letter: string) => letter.toUpperCase())

const tagsIn = (markup: string): Tag[] =>
  [...markup.matchAll(/<([a-z][\w-]*)((?:\s+[\w-]+(?:="[^"]*"|='[^']*')?)*)\s*>/g)].map(
    ([source, name = '', rest = '']) => ({
      source,
      name,
      attributes: Object.fromEntries(
        [...rest.matchAll(/([\w-]+)(?:="([^"]*)"|='([^']*)')?/g)].map(([, key, a, b]) => [key, a ?? b ?? '']),
      ),
    }),
  )

const definitionOf = ({ name }: Tag): ActivityDefinition | undefined =>
  Object.values(activities).find(({ kind }) => `swarm-${kind}` === name)

/** Each mistake, after the tag that has it. Commands for labs are not checked. */
export function mistakesIn(markup: string): string[] {
  const tags = tagsIn(markup)
  return tags.flatMap(tag => {
    try {
      checkActivity(tag)
      const id = tag.name === 'swarm-question' ? tag.attributes.for : tag.attributes.commandfor
      if (id === undefined) return []
      const [target, ...others] = tags.filter(({ attributes }) => attributes.id === id)
      if (target === undefined || others.length > 0) throw new Error(`Exactly one element must have the ID "${id}".`)
      if (target.name !== 'swarm-lab') checkRequest(tag, target)
      return []
    } catch (error) {
      return `${tag.source}: ${(error as Error).message}`
    }
  })
}

function checkActivity(tag: Tag): void {
  const definition = definitionOf(tag)
  if (definition === undefined) return
  if (parsePeers(tag.attributes.peers ?? '') === null) throw new Error('The peers are invalid.')
  const settings = new Map(settingsIn(definition, 'page'))
  for (const [name, text] of Object.entries(tag.attributes)) {
    const setting = settings.get(name)
    if (setting === undefined && !frameAttributes.includes(name)) throw new Error(`Unknown attribute "${name}".`)
    if (setting !== undefined) parseSetting(name, setting, setting.schema.domain?.type === 'boolean' ? 'yes' : text)
  }
}

function checkRequest({ name, attributes }: Tag, target: Tag): void {
  const definition = definitionOf(target)
  if (definition === undefined) throw new Error(`<${target.name}> has no actions.`)
  const { command = '', value, event = '', field = '' } = attributes
  if (name === 'swarm-question') {
    if (definition.events[event]?.detail[field] === undefined) throw new Error(`Unknown field "${event}.${field}".`)
    if (command === '') return
  }
  const action = command.startsWith('--') ? publicActionsOf(definition)[camelCase(command.slice(2))] : undefined
  if (action === undefined) throw new Error(`Unknown command "${command}".`)
  const [first = 'value'] = Object.keys(action.parameters)
  const data = Object.entries(attributes).flatMap(([key, text]) =>
    key.startsWith('data-') ? [[camelCase(key.slice('data-'.length)), text]] : [],
  )
  const given = Object.fromEntries(value === undefined ? data : [[first, value], ...data])
  for (const [key, text] of Object.entries(checkParameters(command, action, given)))
    if (action.parameters[key] === peerReference && text !== '') checkPeers(text, target, definition)
}

function checkPeers(references: string, { attributes }: Tag, { roles = {} }: ActivityDefinition): void {
  const { count = defaultPeerCount, names = [] } = parsePeers(attributes.peers ?? '') ?? {}
  const numbers = Array.from({ length: count }, (_, index) => `${index + 1}`)
  const known = [...names, ...numbers, ...Object.keys(roles), 'all']
  const unknown = references.split(',').find(reference => !known.includes(reference.trim()))
  if (unknown !== undefined) throw new Error(`Unknown peer "${unknown.trim()}".`)
}
