// The packed package works next to stock libp2p packages, whose copies of shared modules differ from the bundled ones.

import { join } from 'node:path'
import { afterAll, expect, inject, onTestFinished, test } from 'vitest'
import { startRelay } from '../../../src/server/server.ts'
import { closeBrowser, Project, withPage } from './project.ts'
import { snippetsUnder } from './snippets.ts'
import { stockLibp2pNames } from './stock-libp2p.ts'

afterAll(closeBrowser)

const main = `
  import { generateKeyPair } from '@libp2p/crypto/keys'
  import { gossipsub } from '@chainsafe/libp2p-gossipsub'
  import { identify } from '@libp2p/identify'
  import { noise } from '@libp2p/noise'
  import { peerIdFromString } from '@libp2p/peer-id'
  import { ping } from '@libp2p/ping'
  import { webSockets } from '@libp2p/websockets'
  import { yamux } from '@libp2p/yamux'
  import { multiaddr } from '@multiformats/multiaddr'
  import { createLibp2p } from 'libp2p'
  import { joinRoom } from 'tabswarm'
  import { libp2pNode } from 'tabswarm/libp2p'
  import { startRelay } from 'tabswarm/relay'
  import WebSocket from 'ws'

  globalThis.WebSocket ??= WebSocket
  const options = () => ({
    transports: [webSockets()],
    connectionEncrypters: [noise()],
    streamMuxers: [yamux()],
    services: { identify: identify(), ping: ping(), pubsub: gossipsub() },
  })
  const nextEvent = (target, type) => new Promise(resolve => target.addEventListener(type, ({ detail }) => resolve(detail)))

  const ann = await joinRoom({ room: 'libp2p', storage: 'memory', libp2p: libp2pNode(options()) })
  await ann.libp2p.handle('/greet/1.0.0', async stream => {
    stream.send(new TextEncoder().encode('hello from a member'))
    await stream.close()
  })
  const bob = await joinRoom({ room: 'libp2p', storage: 'memory', libp2p: libp2pNode() })
  const { id } = await new Promise(resolve => bob.on('peer-join', resolve))
  for await (const bytes of await bob.libp2p.dialProtocol(peerIdFromString(id), '/greet/1.0.0'))
    console.log(new TextDecoder().decode(bytes.subarray()))

  // The bundled libp2p has neither this key type nor the peer store that identify and gossipsub need.
  const privateKey = await generateKeyPair('secp256k1')
  const stock = await createLibp2p({ ...options(), privateKey, addresses: { listen: ['/ip4/127.0.0.1/tcp/0/ws'] } })
  const { pubsub } = ann.libp2p.services
  const pubsubs = [pubsub, stock.services.pubsub]
  const subscribed = pubsubs.map(each => nextEvent(each, 'subscription-change'))
  const message = nextEvent(pubsub, 'message')
  for (const each of pubsubs) each.subscribe('news')
  await ann.libp2p.dial(stock.getMultiaddrs())
  await Promise.all(subscribed)
  await stock.services.pubsub.publish('news', new TextEncoder().encode('hello from outside'))
  console.log(new TextDecoder().decode((await message).data))

  const relay = await startRelay({ port: 0, host: '127.0.0.1' })
  const visitor = await createLibp2p(options())
  console.log(typeof (await visitor.services.ping.ping(multiaddr(relay.multiaddr))))
  await Promise.all([ann.leave(), bob.leave(), stock.stop(), visitor.stop(), relay.stop()])`

const types = `
  import { ping } from '@libp2p/ping'
  import type { Libp2p } from 'libp2p'
  import { joinRoom, type Room } from 'tabswarm'
  import { libp2pNode } from 'tabswarm/libp2p'

  const room = await joinRoom({ room: 'types', libp2p: libp2pNode({ services: { ping: ping() } }) })
  export const node: Libp2p = room.libp2p
  export const anyRoom: Room = room
  export const roundTripMs: number = await room.libp2p.services.ping.ping(room.libp2p.peerId)
  // @ts-expect-error The service was not added.
  room.libp2p.services.pubsub
  // @ts-expect-error The room has not opted in.
  ;(await joinRoom({ room: 'types' })).libp2p.handle`

test('`tabswarm/libp2p` and the relay work with stock packages, and their types are inferred', async () => {
  // The declarations of libp2p itself do not pass a library check.
  const compilerOptions = { target: 'ES2023', module: 'NodeNext', strict: true, noEmit: true, skipLibCheck: true }
  const files = { 'main.js': main, 'types.ts': types, 'tsconfig.json': JSON.stringify({ compilerOptions }) }
  const project = await Project.createOffline(inject('tarball'), [...stockLibp2pNames, '@typescript/native'])
  onTestFinished(() => project.remove())
  project.write(files)
  await project.run('node', ['node_modules/@typescript/native/bin/tsc'])
  expect(await project.run('node', ['main.js'])).toBe('hello from a member\nhello from outside\nnumber\n')
})

// The guide's programs get processes of their own, because Tabswarm's polyfill would hide what they lack on Node 20.

/** A project with the packages that the guide tells its reader to install. */
async function projectFor(installCommand: string, otherNames: readonly string[] = []): Promise<Project> {
  const project = await Project.createOffline(inject('tarball'), otherNames)
  onTestFinished(() => project.remove())
  for (const name of installCommand.trim().split(' ').slice(2))
    project.link(name, name === '@libp2p/gossipsub' ? '@chainsafe/libp2p-gossipsub' : name)
  return project
}

test("the guide's gossipsub server and tab exchange messages", async () => {
  const [install, server, tab] = snippetsUnder('libp2p', 'Exchange messages with a gossipsub node')
  const project = await projectFor(install!, ['vite', '@multiformats/multiaddr'])
  const html = `<script type="module">window.run = async () => void (await import('./tab.ts'))</script>`
  project.write({ 'server.mjs': server!, 'tab.ts': tab!, 'index.html': html })
  await project.run('node', ['node_modules/vite/bin/vite.js', 'build'])
  const output = project.start('server.mjs')
  await expect.poll(output, { timeout: 60_000 }).toContain('Listening on')
  await withPage(join(project.folder, 'dist'), '', async page => {
    const answered = page.waitForEvent('console', message => message.text() === 'hello from the server')
    await Promise.all([answered, page.evaluate('run()')])
  })
  await expect.poll(output).toContain('hello from a tab')
})

test("the guide's program pings a relay", async () => {
  const [install, program] = snippetsUnder('libp2p', 'Dial the relay')
  const project = await projectFor(install!)
  project.write({ 'ping.mjs': program! })
  const relay = await startRelay({ port: 0, host: '127.0.0.1' })
  onTestFinished(() => relay.stop())
  expect(await project.run('node', ['ping.mjs', relay.multiaddr])).toMatch(/^\d+ ms$/m)
})
