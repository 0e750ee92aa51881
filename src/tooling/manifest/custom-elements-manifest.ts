// Describes the public elements for editors and other tools: a Custom Elements Manifest, and VS Code's custom HTML data.
// The standard analyzer reads each class's Lit properties and JSDoc tags (`@tag`, `@fires`, `@slot` and `@csspart`).
// An activity's definition adds to them.

import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import * as analyzer from '@custom-elements-manifest/analyzer'
import { litPlugin } from '@custom-elements-manifest/analyzer/src/features/framework-plugins/lit/lit.js'
import type { ClassField, ClassMethod, CustomElement, Package } from 'custom-elements-manifest/schema.js'
import { labNames } from '../lab-names.ts'
import { activityApiOf } from './activity-api.ts'

/** The package documents these two exports, but its type declarations omit them. */
const { create, ts } = analyzer as unknown as {
  create(options: { modules: unknown[]; plugins: analyzer.Plugin[] }): Package
  ts: analyzer.AnalyzePhaseParams['ts']
}

const source = join(import.meta.dirname, '../..')
const themes = ['light', 'dark']

export type ElementDeclaration = Omit<CustomElement, 'members'> & {
  kind: 'class'
  members?: (ClassField | ClassMethod)[]
}

export function analyzeElements(): ElementDeclaration[] {
  const modules = readdirSync(join(source, 'elements'), { recursive: true, encoding: 'utf8' })
    .filter(path => path.endsWith('.ts'))
    .sort()
    .map(path => ({ path, code: readFileSync(join(source, 'elements', path), 'utf8') }))
    .filter(({ code }) => /\bclass \w+.* extends /.test(code)) // The analyzer is slow, and every site build runs it.
    .map(({ path, code }) => ts.createSourceFile(path, code, ts.ScriptTarget.Latest, true))
  const cssProperties = readCssProperties()
  return create({ modules, plugins: [...litPlugin(), publicPropertiesOnly] })
    .modules.flatMap(module => module.declarations as ElementDeclaration[])
    .filter(declaration => declaration.tagName !== undefined)
    .map(element => {
      const { attributes, members, events } = activityApiOf(element.tagName)
      return {
        ...element,
        attributes: [...attributes, ...(element.attributes ?? []), themeAttribute],
        members: [...members, ...(element.members ?? [])],
        events: [...events, ...(element.events ?? [])],
        cssProperties,
      }
    })
}

/** Such as `spread(options: { text: string }): Promise<void>`. */
export function signatureOf({ name, parameters = [], return: result }: ClassMethod): string {
  const list = parameters.map(({ name, optional, type }) => `${name}${optional ? '?' : ''}: ${type?.text}`)
  return `${name}(${list.join(', ')}): ${result?.type?.text}`
}

const isInternal = (member: { getFullText(): string }): boolean => member.getFullText().includes('@internal')

/** An element's API is its reactive properties. The analyzer would also list helper members and Lit's internal state. */
const publicPropertiesOnly: analyzer.Plugin = {
  name: 'public-properties-only',
  analyzePhase({ ts, node, moduleDoc }) {
    if (!ts.isClassDeclaration(node)) return
    const element = (moduleDoc.declarations as ElementDeclaration[]).find(({ name }) => name === node.name?.text)
    if (element === undefined) return
    const reactive = node.members
      .filter(ts.isPropertyDeclaration)
      .find(({ name }) => name.getText() === 'properties')?.initializer
    const properties = reactive !== undefined && ts.isObjectLiteralExpression(reactive) ? [...reactive.properties] : []
    const names = properties
      .filter(property => !property.getText().includes('state: true'))
      .map(({ name }) => name?.getText())
      .filter(name => !node.members.some(member => member.name?.getText() === name && isInternal(member)))
    element.members = (element.members ?? []).filter(({ name }) => names.includes(name))
    element.attributes = (element.attributes ?? []).filter(({ fieldName }) => names.includes(fieldName))
    // For `dispatchEvent(new SomeEvent(detail))`, the analyzer mistakes the argument for the event's name.
    element.events = (element.events ?? []).filter(({ name }) => name?.startsWith('swarm-'))
  },
}

/** Every element supports this through the shared styles, without declaring a property. */
const themeAttribute = {
  name: 'theme',
  type: { text: themes.map(theme => `'${theme}'`).join(' | ') },
  description: 'Overrides the theme of the surrounding page.',
}

function readCssProperties() {
  const tokens = readFileSync(join(source, 'diagrams/tokens.ts'), 'utf8').matchAll(/var\((--swarm-[\w-]+), (.*)\);/g)
  // A compact element sets `--page-ground` for itself, so it is no part of the default that authors see.
  return [...tokens].map(([, name, value]) => ({
    name: name!,
    default: value!.replace(/^var\(--page-ground, (.*)\)$/, '$1'),
  }))
}

/** All elements ship in one module, so references to source files are left out. */
export function customElementsManifest(elements: readonly ElementDeclaration[]): Package {
  const path = 'elements.js'
  const declarations = JSON.parse(
    JSON.stringify(elements, (key, value) => (key === 'superclass' || key === 'inheritedFrom' ? undefined : value)),
  )
  const exports = elements.map(({ tagName, name }) => ({
    kind: 'custom-element-definition' as const,
    name: tagName!,
    declaration: { name, module: path },
  }))
  return { schemaVersion: '1.0.0', modules: [{ kind: 'javascript-module', path, declarations, exports }] }
}

export function vsCodeHtmlData(elements: readonly ElementDeclaration[]) {
  const suggestions: Readonly<Record<string, readonly string[]>> = { protocol: labNames(), theme: themes }
  return {
    version: 1.1,
    tags: elements.map(({ tagName, description, attributes = [] }) => ({
      name: tagName,
      description,
      attributes: attributes.map(({ name, description, type }) => ({
        name,
        description,
        values: suggestions[name]?.map(value => ({ name: value })),
        valueSet: type?.text === 'boolean' ? 'v' : undefined,
      })),
    })),
  }
}
