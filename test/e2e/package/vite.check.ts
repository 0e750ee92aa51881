// `tabswarm/vite` and the hot reload patterns of its guide work in a project that has installed the packed package.

import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Page } from 'playwright'
import { afterAll, expect, inject, onTestFinished, test } from 'vitest'
import { insecureHost } from '../network/test-page-server.ts'
import { closeBrowser, newPage, Project } from './project.ts'
import { snippetsUnder } from './snippets.ts'

afterAll(closeBrowser)

const vite = 'node_modules/vite/bin/vite.js'
const poll = <Value>(read: () => Value | Promise<Value>) => expect.poll(read, { timeout: 60_000 })
const guide = (heading: string) => snippetsUnder('vite', heading)[0]!
const pageWith = (script: string) => `<!doctype html><body><script type="module" src="./${script}"></script></body>`

async function createProject(files: Readonly<Record<string, string>>): Promise<Project> {
  const project = await Project.createOffline(inject('tarball'), ['vite', 'react', 'react-dom'])
  onTestFinished(() => project.remove())
  project.write({ 'vite.config.js': guide('Add the plugin'), ...files })
  return project
}

/** Resolves with the dev server's URL. */
async function startVite(project: Project, ...args: readonly string[]): Promise<string> {
  const output = project.start(vite, '--host', '127.0.0.1', ...args)
  await poll(output).toMatch(/Local: +\S+\n/)
  return /Local: +(\S+)/.exec(output())![1]!
}

/** Pages share no browser context, so they can only meet through the relay. */
async function open(url: string): Promise<Page> {
  const page = await newPage()
  const errors: string[] = []
  page.on('pageerror', ({ message }) => errors.push(message))
  onTestFinished(async () => {
    await page.close()
    expect(errors).toEqual([])
  })
  await page.goto(url)
  return page
}

test("the quick start's chat connects localhost and another address, under a base path", async () => {
  const project = await createProject({
    'index.html': snippetsUnder('quick-start', 'Create a project')[1]!,
    'main.ts': snippetsUnder('quick-start', 'Write the chat')[0]!,
    'vite.config.js': snippetsUnder('quick-start', 'Try it on your phone')[0]!,
    // Vite accepts every IP address, but the test's stand-in for the network address is a name.
    'test.config.js': `
      import config from './vite.config.js'
      export default { ...config, base: '/chat/', server: { allowedHosts: ['${insecureHost}'] } }`,
  })
  const url = await startVite(project, '--config', 'test.config.js')
  const [laptop, phone] = [await open(url), await open(url.replace('127.0.0.1', insecureHost))]
  expect(await phone.evaluate('isSecureContext')).toBe(false)
  await phone.getByText('Online: Guest').waitFor()
  await phone.getByLabel('Message').fill('Hello')
  await phone.getByRole('button', { name: 'Send' }).click()
  await laptop.getByText(/Guest \d+: Hello/).waitFor()
})

async function expectLazyPartsToLoad(project: Project): Promise<void> {
  const main = `
    import { joinRoom, openDocument } from 'tabswarm'
    import 'tabswarm/elements'
    import * as Y from 'yjs'

    // A hidden tab runs its timers in a worker.
    Object.defineProperty(document, 'hidden', { value: true })
    window.Worker = class extends Worker {
      constructor(...args) {
        super(...args)
        this.addEventListener('message', () => (window.workerState = 'running'))
        this.addEventListener('error', () => (window.workerState = 'failed'))
      }
    }
    const { doc } = openDocument(await joinRoom({ room: 'lazy' }), 'notes')
    window.isYjsShared = doc instanceof Y.Doc
    document.body.innerHTML = '<swarm-lab protocol="ping"></swarm-lab>'`
  project.write({ 'index.html': pageWith('main.js'), 'main.js': main })
  const page = await open(await startVite(project))
  await page.locator('swarm-lab .node').first().waitFor()
  await poll(() => page.evaluate('window.workerState')).toBeDefined()
  expect(await page.evaluate('[workerState, isYjsShared]')).toEqual(['running', true])
}

test("the library's workers and lazy chunks load, and it shares the app's yjs", async () => {
  await expectLazyPartsToLoad(await createProject({}))
})

test('they also load in Vite 7, whose dependency optimizer loses track of workers', { tags: ['full'] }, async () => {
  const files = { 'vite.config.js': guide('Add the plugin') }
  const project = await Project.create({ tarball: inject('tarball'), packages: ['vite@7.3.8'], files })
  onTestFinished(() => project.remove())
  await expectLazyPartsToLoad(project)
})

test('a build is the same with and without the plugin', async () => {
  const project = await createProject({
    'index.html': pageWith('main.js'),
    'main.js': guide('Leave the previous room'),
  })
  const build = async () => {
    await project.run('node', [vite, 'build'])
    return readFileSync(join(project.folder, 'dist/index.html'), 'utf8') // It names the script by its hash.
  }
  const withPlugin = await build()
  project.write({ 'vite.config.js': 'export default {}' })
  expect(await build()).toBe(withPlugin)
})

/** A page that is never edited. Each version of the app names its peer after itself, so a ghost keeps an old name. */
const observerFiles = {
  'observer.html': pageWith('observer.js'),
  'observer.js': `import { joinRoom } from 'tabswarm'\nwindow.room = await joinRoom({ room: 'chat' })`,
}
const namesSeenBy = (observer: Page) =>
  poll(() => observer.evaluate('[...(window.room?.peers.values() ?? [])].map(peer => peer.name).sort()'))

async function startHotApp(files: Readonly<Record<string, string>>) {
  const project = await createProject({ ...observerFiles, 'index.html': pageWith('main.js'), ...files })
  const url = await startVite(project)
  const [observer, app] = [await open(`${url}observer.html`), await open(url)]
  await namesSeenBy(observer).toEqual(['v1'])
  await app.evaluate('window.isSamePage = true')
  return { project, observer, app }
}

const importsRoom = `import './room.ts'\nimport.meta.hot.accept()`

test('without cleanup, a hot update leaves a ghost peer', { tags: ['full'] }, async () => {
  const room = (name: string) =>
    `import { joinRoom } from 'tabswarm'\nawait joinRoom({ room: 'chat', name: '${name}' })`
  const { project, observer } = await startHotApp({ 'main.js': importsRoom, 'room.ts': room('v1') })
  project.write({ 'room.ts': room('v2') })
  await namesSeenBy(observer).toEqual(['v1', 'v2'])
})

test("the guide's modules leave no ghost peer and no old listener, and keep the peer ID", async () => {
  const room = (name: string) => `${guide('Leave the previous room')}\nroom.setName('${name}')`
  const main = (name: string) =>
    `${guide('Remove your listeners').replace('console.log(', `console.log('${name}', `)}\nwindow.version = '${name}'`
  const { project, observer, app } = await startHotApp({ 'main.js': main('first'), 'room.ts': room('v1') })
  const ids = await observer.evaluate('[...room.peers.keys()]')

  project.write({ 'room.ts': room('v2') })
  await namesSeenBy(observer).toEqual(['v2'])
  expect(await observer.evaluate('[...room.peers.keys()]')).toEqual(ids)

  project.write({ 'main.js': main('second') })
  await poll(() => app.evaluate('version')).toBe('second')
  const logged = app.waitForEvent('console', message => message.text().endsWith('hello'))
  await observer.evaluate(`room.channel('chat').broadcast('hello')`)
  expect((await logged).text()).toBe('second hello') // An old listener would have been called first.
  expect(await app.evaluate('window.isSamePage')).toBe(true)
})

test("the guide's React hook leaves no ghost peer in StrictMode or after a hot update", {
  tags: ['full'],
}, async () => {
  const main = `
    import { createElement, StrictMode } from 'react'
    import { createRoot } from 'react-dom/client'
    import { App } from './app.js'

    const root = createRoot(document.body.appendChild(document.createElement('main')))
    const render = App => root.render(createElement(StrictMode, null, createElement(App)))
    render(App)
    import.meta.hot.accept('./app.js', ({ App }) => render(App))`
  const component = (name: string) => `
    import { useEffect } from 'react'
    import { useRoom } from './use-room.ts'

    export function App() {
      const room = useRoom('chat')
      useEffect(() => room?.setName('${name}'), [room])
    }`
  const files = { 'main.js': main, 'app.js': component('v1'), 'use-room.ts': guide('Join from a React component') }
  const { project, observer, app } = await startHotApp(files)
  project.write({ 'app.js': component('v2') })
  await namesSeenBy(observer).toEqual(['v2'])
  expect(await app.evaluate('window.isSamePage')).toBe(true)
})
