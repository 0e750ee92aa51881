// The custom elements manifest comes from JSDoc tags, so these tests check that the tags match the code.

import { readFileSync } from 'node:fs'
import type { LitElement } from 'lit'
import { describe, expect, test } from 'vitest'
import { elementNames } from '../../../src/elements/element-loaders.ts'
import { activities } from '../../../src/services/activities/catalog.ts'
import {
  analyzeElements,
  customElementsManifest,
  vsCodeHtmlData,
} from '../../../src/tooling/manifest/custom-elements-manifest.ts'

const elements = analyzeElements()
const sources = import.meta.glob<string>('../../../src/elements/**/*.ts', {
  query: '?raw',
  import: 'default',
  eager: true,
})
const code = Object.values(sources).join('\n')
const modules = import.meta.glob<Record<string, unknown>>('../../../src/elements/**/swarm-*.ts')

const namesOf = (items: readonly { readonly name: string }[] = []) => items.map(({ name }) => name).sort()
const elementNamed = (tag: string) => elements.find(({ tagName }) => tagName === tag)!

test('the manifest defines exactly the elements that have loaders', () => {
  expect(namesOf(customElementsManifest(elements).modules[0]!.exports)).toEqual(elementNames.toSorted())
})

describe.each(elements)('<$tagName>', ({ tagName, name, description, attributes = [], members = [] }) => {
  test('lists the attributes that its class observes, and only methods that it has', async () => {
    const path = Object.keys(modules).find(path => path.endsWith(`/${tagName}.ts`))!
    const element = (await modules[path]!())[name] as typeof LitElement
    expect(namesOf(attributes)).toEqual([...element.observedAttributes, 'theme'].sort())
    expect(members.filter(({ kind, name }) => kind === 'method' && !(name in element.prototype))).toEqual([])
  })

  test('has a description, described attributes and typed properties', () => {
    expect(description).toMatch(/^[A-Z].{20,}\.$/s)
    expect(namesOf(attributes.filter(attribute => !attribute.description))).toEqual([])
    expect(namesOf(members.filter(member => member.kind === 'field' && !member.type?.text))).toEqual([])
  })
})

test('the documented parts are those in the templates', () => {
  const used = [...code.matchAll(/ part="([^"$]*)/g)].flatMap(([, parts]) => parts!.split(' ').filter(Boolean))
  expect(new Set(elements.flatMap(({ cssParts }) => namesOf(cssParts)))).toEqual(new Set(used))
})

test('every public event is documented, and every documented event exists', () => {
  const documented = elements.flatMap(({ events }) => namesOf(events))
  const declared = Object.entries(sources)
    .filter(([path]) => path.endsWith('/events.ts'))
    .flatMap(([, text]) => text.match(/swarm-[\w-]+(?=':)/g) ?? [])
  expect(declared).toContain('swarm-run')
  expect(declared.filter(name => !documented.includes(name))).toEqual([])
  const defined = Object.values(activities).flatMap(({ events }) => Object.keys(events).map(name => `swarm-${name}`))
  expect(defined.filter(name => declared.includes(name) || !documented.includes(name))).toEqual([])
  expect(documented.filter(name => !code.includes(`'${name}'`) && !defined.includes(name))).toEqual([])
})

test('default and inherited slots are listed', () => {
  expect(namesOf(elementNamed('swarm-lab').slots)).toEqual(['', 'caption'])
  expect(namesOf(elementNamed('swarm-editor').slots)).toEqual(['actions', 'footer', 'title'])
})

test('every CSS custom property is listed with its default', () => {
  const tokens = readFileSync(new URL('../../../src/diagrams/tokens.ts', import.meta.url), 'utf8')
  const { cssProperties } = elementNamed('swarm-lab')
  expect(new Set(namesOf(cssProperties))).toEqual(new Set(tokens.match(/--swarm-[\w-]+/g)))
  expect(cssProperties).toContainEqual({ name: '--swarm-ground', default: 'light-dark(#fff, #11151c)' })
})

test('the VS Code data suggests lab names and marks boolean attributes', () => {
  const { attributes } = vsCodeHtmlData(elements).tags.find(({ name }) => name === 'swarm-lab')!
  expect(attributes.find(({ name }) => name === 'protocol')!.values).toContainEqual({ name: 'raft' })
  expect(attributes.find(({ name }) => name === 'compact')!.valueSet).toBe('v')
})
