// The project that `tabswarm new` creates outside of this repository. `npm run test:full package` installs, builds and tests it.

import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { projectFiles } from '../../../src/cli/new-project.ts'
import template from '../../../src/cli/protocol-templates/messages/lab.ts'
import { readTemplate, renameTemplate } from '../../../src/cli/template-files.ts'
import { findCounterexample } from '../../../src/lab/find-counterexample.ts'

const messages = readTemplate('protocol-templates/messages')
const calls = { ...messages, ...readTemplate('protocol-templates/calls') }
const read = (path: string): string => readFileSync(new URL(`../../../${path}`, import.meta.url), 'utf8')
const exportedNames = {
  'tabswarm/protocol': new Set(read('src/protocol.ts').match(/\w+/g)),
  'tabswarm/elements': new Set(read('src/elements/autoloader.ts').match(/\w+/g)),
  'tabswarm/vite': new Set(read('src/server/vite.ts').match(/\w+/g)),
}

test.each([
  ['messages', messages],
  ['calls', calls],
])('a project with %s imports only its own files, its tools, and what the package exports', (_, protocol) => {
  const files = renameTemplate(projectFiles(protocol), 'my-protocol')
  for (const [path, text] of Object.entries(files)) {
    expect(text, path).not.toMatch(/template/i)
    for (const [, list, module] of text.matchAll(/^import (?:type )?(.*) from '(.*)'$/gm)) {
      const names = list!.replaceAll(/[{},]|\btype\b/g, ' ').match(/\w+/g)!
      if (module! in exportedNames)
        for (const name of names) expect(exportedNames[module as keyof typeof exportedNames], path).toContain(name)
      else if (module!.startsWith('.')) expect(files, path).toHaveProperty([`src/${module!.slice(2)}`])
      else expect(['vite', 'vitest']).toContain(module)
    }
  }
})

test('the project’s tools have valid version ranges', () => {
  const { devDependencies } = JSON.parse(projectFiles(messages)['package.json']!)
  for (const range of Object.values(devDependencies)) expect(range).toMatch(/^\^[\d.]+$/)
})

test('the generated protocol satisfies its properties, and its mutant violates one', () => {
  expect(findCounterexample(template, { seeds: 10 })).toBeNull()
  expect(findCounterexample(template, { mutant: 'takesEveryNumber' })?.property).toBe('monotonic')
})

test('the exports that the protocol reference lists exist', async () => {
  const [table] = read('demo/docs/pages/protocol-reference.md').match(/^\| Purpose \| Exports \|\n(\|.*\n)+/m)!
  const listed = table.match(/(?<=`)\w+(?=`)/g)!
  expect(Object.keys(await import('../../../src/protocol.ts'))).toEqual(expect.arrayContaining(listed))
})
