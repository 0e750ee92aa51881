// The command line and the modules of the package work without the checkout: it is unpacked in a temporary folder.

import { existsSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { beforeAll, describe, expect, inject, onTestFinished, test } from 'vitest'
import { readPackageManifest } from '../../../src/cli/package-manifest.ts'
import { startRelay } from '../../../src/server/server.ts'
import { PeerProcess } from '../../support/peer-process.ts'
import { call, root } from '../../unit/cli/call-program.ts'
import { uniqueIdsInPython, uniqueIdsInTypeScript, uniqueIdsModule } from '../../unit/cli/grading-guide.ts'
import { runCommand, temporaryFolder } from '../../unit/cli/run-command.ts'

const files = temporaryFolder()

describe('installed from a package', () => {
  const elsewhere = files.path('elsewhere')
  const main = join(elsewhere, 'package/src/cli/bin.js')

  beforeAll(async () => {
    mkdirSync(elsewhere)
    expect(await call('tar', ['-xzf', inject('tarball')], elsewhere)).toMatchObject({ code: 0 })
    symlinkSync(join(root, 'node_modules'), join(elsewhere, 'package/node_modules'))
  })

  test('an external project imports rooms, protocols and their runtimes without side effects', async () => {
    const project = files.path('project')
    mkdirSync(join(project, 'node_modules'), { recursive: true })
    symlinkSync(join(elsewhere, 'package'), join(project, 'node_modules/tabswarm'))
    writeFileSync(
      join(project, 'main.mjs'),
      `import { joinRoom } from 'tabswarm'
      import { runExperiment } from 'tabswarm/protocol'
      import raft from 'tabswarm/protocols/raft'
      const { properties } = runExperiment({ lab: raft, seed: 7, scenario: 'calm' })
      console.log(typeof joinRoom, properties.every(({ verdict }) => verdict.type !== 'violated'), properties.length === raft.properties.length)`,
    )
    const ran = await call(process.execPath, [join(project, 'main.mjs')], project)
    expect(ran).toEqual({ code: 0, err: '', out: 'function true true\n' })
    writeFileSync(
      join(project, 'main.ts'),
      `import { joinRoom, type Room } from 'tabswarm'
      import 'tabswarm/elements'
      import { type Lab, protocolOptions } from 'tabswarm/protocol'
      import raft from 'tabswarm/protocols/raft'
      import 'tabswarm/relay'
      import { startPeer } from 'tabswarm/peer'
      export const peerRoom: Promise<Room> = startPeer({ link: '', dataDirectory: '' }).then(peer => peer.room)
      export const withoutOptions: Lab['optionSchemas'] = protocolOptions({}).optionSchemas
      export const room: Promise<Room> = joinRoom({ room: 'cs101' })
      export const title: string = raft.title`,
    )
    const options = ['--noEmit', '--strict', '--module', 'nodenext', '--target', 'es2023', '--types', '']
    const checked = await call(join(root, 'node_modules/.bin/tsc'), [...options, 'main.ts'], project)
    expect(checked).toMatchObject({ code: 0, out: '' })
  })

  test('the CLI runs without a compiler, in one process or several', async () => {
    const { bin } = JSON.parse(readFileSync(join(elsewhere, 'package/package.json'), 'utf8'))
    expect(join(elsewhere, 'package', bin.tabswarm)).toBe(main)
    expect(readFileSync(main, 'utf8')).toMatch(/^#!\/usr\/bin\/env node\n/)
    const typed = ['simulate', 'ping', '--seeds', '12', '--faults', 'random', '--json']
    expect(await call(process.execPath, [main, ...typed], elsewhere)).toEqual(await runCommand(...typed))
  })

  test('`tabswarm peer` saves an edit from the library and serves it after a restart', async () => {
    const relay = await startRelay({ host: '127.0.0.1', port: 0 })
    onTestFinished(() => relay.stop())
    const link = `http://127.0.0.1:${relay.port}/#room=team&site=test&relay=/relay`
    const startCommand = () =>
      new PeerProcess([link, '--data', files.path('peer')], { command: [process.execPath, main] })
    const script = join(elsewhere, 'package/append.mjs')
    writeFileSync(
      script,
      `import { joinRoom, openDocument } from 'tabswarm'
      import 'tabswarm/peer'
      import WebSocket from 'ws'
      const room = await joinRoom({ link: process.argv[2], openWebSocket: url => new WebSocket(url) })
      const notes = openDocument(room, 'notes', { storage: 'memory' })
      const saved = () => new Promise(resolve => notes.on('status-change', ({ sync, alwaysOn }) => sync === 'synced' && alwaysOn === 'saved' && resolve()))
      await saved()
      notes.doc.getText('text').insert(0, 'ha')
      await saved()
      console.log(notes.doc.getText('text').toString())
      await notes.close()
      await room.leave()`,
    )
    for (const out of ['ha\n', 'haha\n']) {
      const peer = startCommand()
      onTestFinished(async () => void (await peer.stop('SIGKILL')))
      await peer.waitFor(/Connected to the relay/)
      expect(await call(process.execPath, [script, link], elsewhere)).toEqual({ code: 0, err: '', out })
      expect(await peer.stop('SIGTERM')).toBe(0)
    }
  })

  test("`tabswarm grade` runs both languages against an instructor's own assignment", async () => {
    const project = files.path('course')
    mkdirSync(join(project, 'node_modules'), { recursive: true })
    symlinkSync(join(elsewhere, 'package'), join(project, 'node_modules/tabswarm'))
    writeFileSync(join(project, 'unique-ids.mjs'), uniqueIdsModule)
    const grade = (file: string, source: string) => {
      writeFileSync(join(project, file), source)
      return call(process.execPath, [main, 'grade', './unique-ids.mjs', file], project)
    }
    const passed = { code: 0, err: '', out: expect.stringContaining('Score: 100/100') }
    expect(await grade('solution.py', uniqueIdsInPython)).toEqual(passed)
    // The module's schemas come from the library, which has a different copy of the engine than the command line.
    const { out } = await grade('solution.ts', uniqueIdsInTypeScript('this.respond(id, 1)'))
    expect(out).toContain('Line 5: Invalid value: the response to generate')
  })

  test('`tabswarm starter` prints code that `tabswarm grade` runs', async () => {
    const run = (...typed: readonly string[]) => call(process.execPath, [main, ...typed], elsewhere)
    const python = ['starter', 'exactly-once-rpc', '--language', 'python']
    expect(await run(...python)).toEqual(await runCommand(...python))
    const file = files.write('starter.ts', (await run('starter', 'exactly-once-rpc')).out)
    const { code, out } = await run('grade', 'exactly-once-rpc', file)
    expect(out).toMatch(/Violated property (?!no-errors)/)
    expect(code).toBe(1)
  })

  test('a new protocol is scaffolded as a standalone project', async () => {
    expect(await call(process.execPath, [main, 'new', 'hello'], elsewhere)).toMatchObject({ code: 0, err: '' })
    const { name, dependencies } = JSON.parse(readFileSync(join(elsewhere, 'hello/package.json'), 'utf8'))
    expect(name).toBe('hello')
    const { version, private: isUnpublished } = readPackageManifest()
    expect(dependencies).toEqual({ tabswarm: isUnpublished ? `file:tabswarm-${version}.tgz` : `^${version}` })
    expect(existsSync(join(elsewhere, `hello/tabswarm-${version}.tgz`))).toBe(isUnpublished === true)
  })
})
