// Checks the files that `npm run release` builds, and what the package bundles.

import { createHash } from 'node:crypto'
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { unzipSync } from 'fflate'
import { afterAll, beforeAll, describe, expect, inject, onTestFinished, test } from 'vitest'
import manifest from '../../../package.json' with { type: 'json' }
import { isSkippedByHosts } from '../../../src/tooling/file-names-plugin.ts'
import { closeBrowser, Project, withPage } from './project.ts'

const tarball = inject('tarball')
const readReleased = (name: string) => readFileSync(join(dirname(tarball), name))
afterAll(closeBrowser)

function unzip(kind: 'site' | 'elements'): Project {
  const project = new Project()
  onTestFinished(() => project.remove())
  for (const [path, bytes] of Object.entries(unzipSync(readReleased(`tabswarm-${kind}-${manifest.version}.zip`)))) {
    if (path.endsWith('/')) continue
    mkdirSync(dirname(join(project.folder, path)), { recursive: true })
    writeFileSync(join(project.folder, path), bytes)
  }
  return project
}

test('the checksums match the three files', () => {
  const lines = `${readReleased('SHA256SUMS')}`.trim().split('\n')
  expect(lines).toHaveLength(3)
  for (const [checksum, name] of lines.map(line => line.split('  ')))
    expect(createHash('sha256').update(readReleased(name!)).digest('hex')).toBe(checksum)
})

test.each(['site', 'elements'] as const)('the %s download has no file whose name Jekyll skips', kind => {
  expect(readdirSync(unzip(kind).folder, { recursive: true, encoding: 'utf8' }).filter(isSkippedByHosts)).toEqual([])
})

test('the site works in a subfolder of a static host, and includes Python', async () => {
  const { folder } = unzip('site')
  expect(readdirSync(join(folder, 'tabswarm-site/pyodide'))).toContain('pyodide.asm.wasm')
  await withPage(folder, 'tabswarm-site/', async page => {
    await page.getByRole('link', { name: 'Labs', exact: true }).first().click()
    await page.getByRole('link', { name: /^Raft/ }).first().click()
    await page.locator('swarm-lab .node').nth(1).waitFor()
  })
})

test('the elements download shows a lab on another page', async () => {
  const project = unzip('elements')
  const script = '<script type="module" src="tabswarm/elements.js"></script>'
  project.write({ 'index.html': `<!doctype html>${script}<swarm-lab protocol="paxos"></swarm-lab>` })
  await withPage(project.folder, '', page => page.locator('swarm-lab .node').nth(1).waitFor())
})

describe('the package’s bundles', () => {
  let project: Project
  beforeAll(async () => {
    project = await Project.createOffline(tarball, [])
  })
  afterAll(() => project?.remove())

  const folderOf = (bundle: string) => join(project.folder, 'node_modules/tabswarm/dist', bundle)
  const licensedIn = (bundle: string) =>
    readFileSync(join(folderOf(bundle), 'licenses.txt'), 'utf8').match(/(?<=^## )\S+(?= \d\S* \(.+\)$)/gm) ?? []

  test.each([
    ['library', ['libp2p', '@libp2p/gossipsub', '@codemirror/view']],
    ['server', ['libp2p', '@libp2p/noise']],
  ])('the %s lists the packages that it contains, and contains no dependency', (bundle, expected) => {
    const bundled = licensedIn(bundle)
    expect(bundled).toEqual(expect.arrayContaining(expected))
    expect(bundled.filter(name => name in manifest.dependencies || name === 'yjs')).toEqual([])
  })

  test('the site also lists its workers’ packages and its typeface', () => {
    expect(licensedIn('pages')).toEqual(
      expect.arrayContaining(['lit', 'typescript', 'workbox-core', '@fontsource-variable/inter']),
    )
  })
})
