// Packs the npm package, installs it into new projects, and uses it as the docs describe. This needs the npm registry:
// `npm run test:full package`.

// @module-tag full

import { execFileSync } from 'node:child_process'
import { cpSync, existsSync, readdirSync, readFileSync, statSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { gzipSync } from 'node:zlib'
import type { Page } from 'playwright'
import { afterAll, beforeAll, describe, expect, inject, test } from 'vitest'
import { toError } from '../../../src/engine/core/to-error.ts'
import { isSkippedByHosts } from '../../../src/tooling/file-names-plugin.ts'
import { findBrokenLinks } from '../../support/broken-links.ts'
import { closeBrowser, Project, withPage } from './project.ts'
import { embeddingSnippet, typeScriptSnippets } from './snippets.ts'
import { stockLibp2pPackages } from './stock-libp2p.ts'

const root = join(import.meta.dirname, '../../..')
const { dependencies, devDependencies } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'))
const pinned = (name: string) => `${name}@${dependencies[name] ?? devDependencies[name]}`
const tools = ['vite', 'typescript'].map(pinned)
const strictTypes = {
  target: 'ES2023',
  lib: ['ES2023', 'DOM', 'DOM.Iterable'],
  module: 'ESNext',
  moduleResolution: 'Bundler',
  jsx: 'react-jsx',
  strict: true,
  noUncheckedIndexedAccess: true,
  exactOptionalPropertyTypes: true,
  skipLibCheck: false,
  noEmit: true,
}

const tarball = inject('tarball')
afterAll(closeBrowser)

async function inProject(
  options: { readonly packages?: readonly string[]; readonly files?: Readonly<Record<string, string>> },
  use: (project: Project) => Promise<void>,
): Promise<void> {
  const project = await Project.create({ tarball, ...options })
  try {
    await use(project)
  } finally {
    project.remove()
  }
}

test.each([
  ['publint', 'publint@0.3.25', ['run', '--strict']],
  ['arethetypeswrong', '@arethetypeswrong/cli@0.18.5', ['--profile', 'esm-only']],
])('%s reports no problem', async (_, tool, words) => {
  const project = new Project()
  await project.run('npx', ['--yes', tool, ...words, tarball])
  project.remove()
})

test('the tarball has no build tooling, source maps or Pyodide, and stays within its size guard', () => {
  const files = execFileSync('tar', ['-tzf', tarball], { encoding: 'utf8' }).split('\n')
  expect(files).toContain('package/dist/pages/custom-elements.json')
  expect(files.filter(path => /\/tooling\/|\/pages\/pyodide\/|\.map$/.test(path))).toEqual([])
  expect(statSync(tarball).size).toBeLessThan(tarballBytesMax)
})

test('no built file in the tarball has a name that Jekyll skips', () => {
  const files = execFileSync('tar', ['-tzf', tarball], { encoding: 'utf8' }).split('\n')
  expect(files.filter(path => path.startsWith('package/dist/') && isSkippedByHosts(path))).toEqual([])
})

test('the tarball has no solution to an assignment', () => {
  const packed = execFileSync('tar', ['-xzOf', tarball], { maxBuffer: 2 ** 30 })
  const folder = join(root, 'test/unit/assignments/solutions')
  const solutions = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter(path => /\.(ts|py)$/.test(path))
  expect(solutions).not.toEqual([])
  const isPacked = (path: string) => {
    // A starter may share some lines with a solution. Lines with quotes could have been escaped by a bundler.
    const lines = readFileSync(join(folder, path), 'utf8').match(/^[^'"`\\\n]{40,}$/gm)!
    return lines.every(line => packed.includes(line))
  }
  expect(solutions.filter(isPacked)).toEqual([])
})

test('without its optional packages, `tabswarm grade` says what to install', async () => {
  await inProject({ files: { 'solution.ts': '', 'solution.py': '' } }, async project => {
    const grade = (file: string) => project.run('npx', ['--offline', 'tabswarm', 'grade', 'exactly-once-rpc', file])
    await expect(grade('solution.ts')).rejects.toThrow('npm install typescript@6')
    await expect(grade('solution.py')).rejects.toThrow('npm install pyodide@314')
  })
})

test('installs without warnings, and with few dependencies', async () => {
  await inProject({}, async project => {
    expect(await project.install(tarball)).not.toMatch(/warn/i)
    const lock = JSON.parse(readFileSync(join(project.folder, 'package-lock.json'), 'utf8'))
    expect(Object.keys(lock.packages).length - 1).toBeLessThanOrEqual(packagesMax)
  })
})

test('links in the packed README and docs point to files in the package', async () => {
  await inProject({}, async project => {
    const folder = join(project.folder, 'node_modules/tabswarm')
    const linksIn = (document: string) =>
      [...readFileSync(join(folder, document), 'utf8').matchAll(/\]\((?!https?:|#)([^)#]+)/g)].map(([, path]) =>
        join(folder, dirname(document), path!),
      )
    const documents = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter(
      path => path.endsWith('.md') && !path.startsWith('dist'),
    )
    const links = [...linksIn('README.md'), ...documents.flatMap(linksIn).filter(path => path.endsWith('.md'))]
    expect(links.length).toBeGreaterThan(50)
    expect(links.filter(path => !existsSync(path))).toEqual([])
  })
})

test('the packed site has the docs and the API reference, with working links, old URLs and search', async () => {
  await inProject({}, async project => {
    const site = join(project.folder, 'node_modules/tabswarm/dist/pages')
    const pages = readdirSync(site, { recursive: true, encoding: 'utf8' }).filter(path =>
      /^(demo\/docs|reference)\/.*\.html$/.test(path),
    )
    const read = (path: string) => (existsSync(join(site, path)) ? readFileSync(join(site, path), 'utf8') : null)
    expect(findBrokenLinks(pages, read)).toEqual([])

    await withPage(site, 'reference/documents/Rooms.html', async page => {
      await page.waitForURL(/docs\/pages\/rooms\.html$/)
      await page.getByRole('link', { name: 'tabswarm/relay', exact: true }).first().click()
      await page.waitForURL(/tabswarm_relay/)
      await page.getByRole('button', { name: 'Search' }).click()
      await page.getByRole('combobox', { name: 'Search' }).fill('joinRoom')
      await page.getByRole('group', { name: 'Docs' }).waitFor()
      await page.getByRole('group', { name: 'API reference' }).getByRole('option').first().click()
      await page.getByRole('heading', { level: 1, name: 'joinRoom' }).waitFor()
    })
  })
})

test('`tabswarm new` creates a project that installs, passes its tests, and shows its lab', async () => {
  await inProject({}, async project => {
    await project.run('npx', ['--yes', '--package', tarball, 'tabswarm', 'new', 'hello'])
    const folder = join(project.folder, 'hello')
    await project.run('npm', ['install', '--prefer-offline'], folder)
    await project.run('npm', ['test'], folder)
    await project.run('npm', ['run', 'build'], folder)
    await withPage(join(folder, 'dist'), '', async page => {
      await expectLab(page)
      expect(await page.locator('swarm-lab h2').textContent()).toBe('The highest number')
    })
  })
})

describe('the TypeScript snippets in the docs', () => {
  const snippets = typeScriptSnippets()
  const inBrowser = snippets.filter(({ runsIn }) => runsIn === 'browser')
  const inNode = snippets.filter(({ runsIn }) => runsIn === 'node')
  const compilerOptions = { ...strictTypes, types: [], moduleDetection: 'force', noEmit: false, outDir: 'compiled' }
  let project: Project
  /** Resolves to the compiler's output. */
  let compiled: Promise<string>

  beforeAll(async () => {
    const loaders = inBrowser.map(({ file }) => `'${file}': () => import('./${file}')`)
    const files = {
      'tsconfig.json': JSON.stringify({ compilerOptions }),
      'index.html': pageWith('main.js'),
      'main.js': `const snippets = { ${loaders} }\nwindow.runSnippet = async file => void (await snippets[file]())`,
      ...Object.fromEntries(snippets.map(({ file, code }) => [file, code])),
    }
    const packages = [
      ...tools,
      ...stockLibp2pPackages,
      ...['@types/react-dom', 'react', 'react-dom', 'valibot', 'zod'].map(pinned),
    ]
    project = await Project.create({ tarball, packages, files })
    compiled = project.run('npx', ['tsc']).catch(error => {
      const { message } = toError(error)
      if (!/error TS\d/.test(message)) throw error
      return message
    })
    await project.run('npx', ['vite', 'build'])
  })
  afterAll(() => project?.remove())

  test('compile under the strictest settings', async () => {
    expect(inBrowser.length).toBeGreaterThan(30)
    // The declarations of libp2p itself do not pass a library check, but ours must.
    expect((await compiled).match(/^(?!node_modules\/(?!tabswarm\/)).*error TS.*/gm) ?? []).toEqual([])
  })

  test.each(inBrowser)('$file runs to completion in a page', { timeout: 90_000 }, async ({ file, code }) => {
    expect(code, 'This would contact public servers, so mark it no-run.').not.toContain("'anywhere'")
    await withPage(join(project.folder, 'dist'), '', page => page.evaluate(`runSnippet('${file}')`))
  })

  test.each(inNode)('$file runs to completion in Node', async ({ file }) => {
    await compiled
    await project.run('node', [`compiled/${file.replace(/\.ts$/, '.js')}`])
  })
})

describe('the snippets of the embedding guide', () => {
  test.each([
    ['Vue', ['vue@3.5.48', '@vitejs/plugin-vue@6.1.2'], vueProject],
    ['Svelte', ['svelte@5.64.0', '@sveltejs/vite-plugin-svelte@7.4.0'], svelteProject],
    ['React', ['react', 'react-dom'].map(pinned), reactProject],
  ])('show a lab in %s', async (_, packages, files) => {
    await inProject({ packages: [...packages, ...tools], files: files() }, async project => {
      await project.run('npx', ['vite', 'build'])
      await withPage(join(project.folder, 'dist'), '', async page => {
        await expectLab(page)
        await page.getByRole('button', { name: 'Another run' }).click()
        await page.locator('swarm-lab[seed="2"]').waitFor()
        await page.locator('swarm-lab').evaluate(lab => lab.setAttribute('nodes', 'many'))
        await page.getByText('nodes: expected a whole number').first().waitFor()
      })
    })
  })
})

test('a lab uses the app’s own Lit, and its lists leak no nodes even if that version’s do', async () => {
  const files = {
    'index.html': pageWith('main.js'),
    'main.js': `import { LitElement } from 'lit'
      import 'tabswarm/elements'
      window.isLitElement = element => element instanceof LitElement
      document.body.innerHTML = '<swarm-lab id="lab" protocol="raft"></swarm-lab><swarm-network for="lab"></swarm-network>'`,
  }
  await inProject({ packages: [...tools, 'lit@3.3.3', 'lit-html@3.3.3'], files }, async project => {
    await project.run('npx', ['vite', 'build'])
    await withPage(join(project.folder, 'dist'), '', async page => {
      await expectLab(page)
      expect(await page.evaluate(`isLitElement(document.querySelector('swarm-lab'))`)).toBe(true)
      const countNodesAfterReplay = async () => {
        for (const key of [...Array(20).fill('ArrowRight'), 'Home']) await page.getByRole('slider').first().press(key)
        return await page
          .locator('swarm-network .node')
          .first()
          .evaluate(node => {
            const comments = document.createTreeWalker(node.getRootNode(), NodeFilter.SHOW_COMMENT)
            let count = 0
            while (comments.nextNode()) count++
            return count
          })
      }
      expect(await countNodesAfterReplay()).toBe(await countNodesAfterReplay())
    })
  })
})

test('a script tag shows a lab, under any path', async () => {
  await inProject({}, async project => {
    const site = join(project.folder, 'site')
    cpSync(join(project.folder, 'node_modules/tabswarm/dist/pages'), join(site, 'courses/tabswarm'), {
      recursive: true,
    })
    const snippet = embeddingSnippet('One script tag').replaceAll('https://example.org/', './')
    project.write({ 'site/courses/index.html': `<!doctype html><html lang="en">${snippet}</html>` })
    await withPage(site, 'courses/', expectLab)
  })
})

test('on a server, all modules can be imported, and a relay runs', async () => {
  const code = `
    import 'tabswarm/elements'
    import { joinRoom } from 'tabswarm'
    import { runExperiment } from 'tabswarm/protocol'
    import raft from 'tabswarm/protocols/raft'
    import { startRelay } from 'tabswarm/relay'

    const { properties } = runExperiment({ lab: raft, seed: 1 })
    if (properties.some(({ verdict }) => verdict.type === 'violated')) throw new Error('a property is violated')
    const relay = await startRelay({ port: 0, host: '127.0.0.1' })
    const { status } = await (await fetch('http://127.0.0.1:' + relay.port + '/health')).json()
    await relay.stop()
    console.log(typeof joinRoom, status)`
  await inProject({ files: { 'server.js': code } }, async project => {
    expect(await project.run('node', ['server.js'])).toBe('function ok\n')
  })
})

test('two Node processes exchange messages through a relay', async () => {
  // Separate processes, because peers in one process would find each other over BroadcastChannel.
  const peer = `
    import { rejects } from 'node:assert'
    import WebSocket from 'ws'

    // Later versions of Node define these globals, but Node 20 does not.
    delete globalThis.navigator
    delete globalThis.WebSocket
    const { joinRoom } = await import('tabswarm')
    const [name, relay] = process.argv.slice(2)
    const options = { room: 'cs101', name, relays: [relay] }
    const room = await joinRoom({ ...options, openWebSocket: url => new WebSocket(url) })
    room.on('peer-join', ({ id }) => room.send(id, 'hello from ' + name))
    const { from, message } = await new Promise(resolve => room.on('message', resolve))
    console.log(message, 'via', room.peers.get(from).route)
    await room.leave()
    await rejects(joinRoom(options), /pass openWebSocket/)`
  const main = `
    import { execFile } from 'node:child_process'
    import { promisify } from 'node:util'
    import { startRelay } from 'tabswarm/relay'

    const relay = await startRelay({ port: 0, host: '127.0.0.1' })
    const url = 'ws://127.0.0.1:' + relay.port + '/relay'
    const run = name => promisify(execFile)(process.execPath, ['peer.js', name, url], { timeout: 60_000 })
    for (const { stdout, stderr } of await Promise.all(['Ann', 'Bob'].map(run))) process.stdout.write(stdout + stderr)
    await relay.stop()`
  const files = { 'peer.js': peer, 'main.js': main }
  await inProject({ packages: [pinned('ws')], files }, async project => {
    expect(await project.run('node', ['main.js'])).toBe('hello from Bob via relay\nhello from Ann via relay\n')
  })
})

test('a chat page stays within its size budget', async () => {
  const files = {
    'index.html': '<!doctype html><script type="module" src="./chat.js"></script>',
    'chat.js': `import { joinRoom } from 'tabswarm'\njoinRoom({ room: 'chat' }).then(room => (document.title = room.self))`,
  }
  await inProject({ packages: tools, files }, async project => {
    await project.run('npx', ['vite', 'build'])
    let bytes = 0
    const folder = join(project.folder, 'dist')
    await withPage(folder, '', async page => {
      page.on('response', response => {
        const file = join(folder, new URL(response.url()).pathname)
        if (file.endsWith('.js')) bytes += gzipSync(readFileSync(file)).length
      })
      await page.reload()
      await page.waitForFunction(() => document.title !== '')
    })
    console.log(`a page with a chat: ${bytes} bytes`)
    expect(bytes).toBeGreaterThan(1_000)
    expect(bytes).toBeLessThan(chatBytesMax)
  })
})

// These are regression guards with generous headroom. Raise them when the growth is intended.
const packagesMax = 30
const tarballBytesMax = 20_000_000
/** Gzipped. */
const chatBytesMax = 160_000

async function expectLab(page: Page): Promise<void> {
  await page.locator('swarm-lab .player').waitFor()
  // The diagram's parts load after the player does.
  await page.locator('swarm-lab .node').nth(1).waitFor()
}

const pageWith = (script: string): string =>
  `<!doctype html><html lang="en"><main id="lesson"></main><script type="module" src="./${script}"></script></html>`

const reactProject = () => ({ 'index.html': pageWith('main.tsx'), 'main.tsx': embeddingSnippet('In React') })

const vueProject = () => ({
  'index.html': pageWith('main.js'),
  'main.js': `import { createApp } from 'vue'\nimport Lesson from './Lesson.vue'\ncreateApp(Lesson).mount('#lesson')`,
  'Lesson.vue': embeddingSnippet('A Vue component'),
  'vite.config.js': embeddingSnippet('In Vue'),
})

const svelteProject = () => ({
  'index.html': pageWith('main.js'),
  'main.js': `import { mount } from 'svelte'\nimport Lesson from './Lesson.svelte'\nmount(Lesson, { target: document.querySelector('#lesson') })`,
  'Lesson.svelte': embeddingSnippet('In Svelte'),
  'vite.config.js': `import { svelte } from '@sveltejs/vite-plugin-svelte'\nexport default { plugins: [svelte()] }`,
})
