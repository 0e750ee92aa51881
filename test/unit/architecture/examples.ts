// Examples for each architecture rule: files that break it, and similar files that keep it.

import { headerComment, kebabCase, noVagueNames } from './file-conventions.ts'
import { lockWithoutAddresses, noMachinePaths, noRegistryHosts } from './forbidden-text.ts'
import { importBoundaries } from './import-boundaries.ts'
import { networkLayers } from './network-layers.ts'
import { requiredProtocolFiles, uniformProtocolFolders } from './protocol-folders.ts'
import { deterministicModules } from './purity.ts'
import type { TidyRule } from './source-tree.ts'
import { unknownRejections } from './unknown-rejections.ts'
import { unpatchedProtocols } from './unpatched-protocols.ts'
import { viewsOnly } from './views-only.ts'

export interface TidyRuleExamples {
  readonly rule: TidyRule
  /** Path and text of one file, and a part of the expected message. */
  readonly breaks: readonly (readonly [path: string, text: string, expectedError: string])[]
  /** Similar files that are allowed. */
  readonly keeps: readonly (readonly [path: string, text: string])[]
}

/** Joins texts that this file itself must not contain. */
const joined = (...pieces: readonly string[]): string => pieces.join('')

export const tidyRuleExamples: readonly TidyRuleExamples[] = [
  {
    rule: unpatchedProtocols,
    breaks: [
      ['src/services/a.ts', 'const patched = { ...inner, onMessage: { vote } }', 'replacing or calling its handlers'],
      ['src/services/a.ts', 'wrap(inner.onRequest)', 'replacing or calling its handlers'],
      ['src/services/a.ts', 'inner.onTimer.cycle(node, timer, ctx)', 'replacing or calling its handlers'],
      ['src/services/a.ts', 'run({ ...protocol, options })', 'copying it or its decisions'],
      ['src/services/a.ts', 'files({}, { ...filesDecisions, mayRequest })', 'copying it or its decisions'],
      ['src/services/a.ts', 'new StepContext(self, members)', 'only the node host'],
    ],
    keeps: [
      ['src/services/a.ts', 'channel.onMessage(receive)'],
      ['src/services/a.ts', 'raft({ ...replicatedStateOptions, machine })'],
      ['src/protocols/raft/a.ts', 'defineProtocol({ onMessage: { vote } })'],
    ],
  },
  {
    rule: networkLayers,
    breaks: [
      ['src/network/transport/a.ts', `import '../room/room.ts'`, 'transport is below room'],
      ['src/network/messaging/a.ts', `import type { Room } from '../room/room.ts'`, 'messaging is below room'],
      ['src/network/room/a.ts', `const load = () => import('../app/subroom/b.ts')`, 'room is below app/subroom'],
      ['src/network/room/records/a.ts', `import '../room.ts'`, 'room/records is below room'],
      ['src/network/transport/libp2p/internals/a.ts', `import '../../../discovery/relay.ts'`, 'is below discovery'],
      ['src/network/media/a.ts', '', 'is in no layer'],
    ],
    keeps: [
      ['src/network/room/a.ts', `import './records/store.ts'\nimport '../transport/network-adapter.ts'`],
      ['src/network/transport/libp2p/internals/a.ts', `import '../node.ts'\nimport '../../../../engine/core/ids.ts'`],
      ['src/services/a.ts', `import '../network/app/join/join-room.ts'`],
    ],
  },
  {
    rule: importBoundaries,
    breaks: [
      ['src/engine/core/a.ts', `import { run } from '../simulator/run.ts'`, 'core may not import simulator'],
      ['src/engine/core/a.ts', `import type { Run } from '../simulator/run.ts'`, 'core may not import simulator'],
      ['src/engine/core/a.ts', `type Run = import('../simulator/run.ts').Run`, 'core may not import simulator'],
      ['src/engine/core/a.ts', `export * from '../faults/fault.ts'`, 'core may not import faults'],
      ['src/engine/core/a.ts', `export { fault } from '../faults/fault.ts'`, 'core may not import faults'],
      ['src/engine/core/a.ts', `const lazy = () => import('../trace/trace.ts')`, 'core may not import trace'],
      ['src/engine/core/a.ts', `import '../../algorithms/quorum.ts'`, 'core may not import algorithms'],
      ['src/engine/core/a.ts', `import fs from 'node:fs'`, 'core may not import platform packages'],
      ['src/engine/core/a.ts', `import { z } from 'zod'`, 'core is pure and imports no packages'],
      [
        'src/engine/simulator/a.ts',
        `import { sha256 } from '@noble/hashes/sha2.js'`,
        'simulator may not import arithmetic',
      ],
      ['src/engine/simulator/a.ts', `import '../checkers/rule.ts'`, 'simulator may not import checkers'],
      ['src/engine/checkers/a.ts', `import '../simulator/simulator.ts'`, 'checkers may not import simulator'],
      ['src/engine/simulator/a.ts', `import '../../network/host.ts'`, 'simulator may not import network'],
      ['src/network/a.ts', `import '../engine/simulator/simulator.ts'`, 'network may not import simulator'],
      ['src/network/a.ts', `import '../services/files/room-files.ts'`, 'network may not import services'],
      ['src/network/a.ts', `import '../protocols/raft/protocol.ts'`, 'network may not import state machine'],
      ['src/services/dht/a.ts', `import '../../lab/define-lab.ts'`, 'services may not import lab'],
      ['src/services/a.ts', `import './live-lab/lab-cluster.ts'`, 'services may not import lab services'],
      [
        'src/services/classroom/a.ts',
        `import '../../elements/lab/swarm-lab.ts'`,
        'lab services may not import elements',
      ],
      [
        'src/services/live-lab/a.ts',
        `import type { LitElement } from 'lit'`,
        'lab services may not import elements packages',
      ],
      ['src/lab/a.ts', `import '../network/room.ts'`, 'lab may not import network'],
      ['src/lab/a.ts', `new Worker(new URL('../network/clock.ts', import.meta.url))`, 'lab may not import network'],
      ['src/lab/a.ts', `const labs = import.meta.glob('../protocols/*/lab.ts')`, 'lab may not import lab content'],
      ['src/lab/a.ts', `import { html } from 'lit'`, 'lab may not import elements packages'],
      ['src/lab/a.ts', `import { createLibp2p } from 'libp2p'`, 'lab may not import platform packages'],
      ['src/elements/a.ts', `import { WebSocket } from 'ws'`, 'elements may not import platform packages'],
      ['src/elements/a.ts', `import '../server/relay.ts'`, 'elements may not import server'],
      ['src/network/a.ts', `import { css } from 'lit/decorators.js'`, 'network may not import elements packages'],
      ['demo/a.ts', `import '../src/cli/main.ts'`, 'demo may not import cli'],
      ['demo/examples/cursors/a.tsx', `import '../../../src/index.ts'`, 'example app may not import index'],
      ['demo/examples/shared/a.ts', `import '../../shared/page-language.ts'`, 'example kit may not import demo'],
      ['src/engine/core/a.ts', `import '../../../test/vectors.ts'`, 'is in no module'],
      ['src/odds/a.ts', '', 'is in no module'],
      ['src/protocols/raft/protocol.ts', `import '../ping/protocol.ts'`, 'no protocol imports another'],
      ['src/protocols/raft/lab.ts', `import '../ping/properties.ts'`, 'no protocol imports another'],
      ['src/protocols/lease-lock/properties.ts', `import '../raft/properties.ts'`, 'no protocol imports another'],
      ['src/protocols/raft/protocol.ts', `import '../../engine/core/ids.ts'`, 'state machine may not import core'],
      [
        'src/protocols/raft/protocol.ts',
        `import '../../algorithms/quorum.ts'`,
        'state machine may not import algorithms',
      ],
      ['src/protocols/raft/protocol.ts', `import './mutants.ts'`, 'state machine may not import lab content'],
      [
        'src/protocols/raft/extensions/snapshots.ts',
        `import '../scenarios/elections.ts'`,
        'state machine may not import lab content',
      ],
      ['src/protocols/raft/lab.ts', `import '../../lab/define-lab.ts'`, 'lab content may not import lab'],
      ['src/protocols/raft/view.ts', `import '../../network/room.ts'`, 'view may not import network'],
    ],
    keeps: [
      ['src/algorithms/a.ts', `import { sha256 } from '@noble/hashes/sha2.js'\nimport { b } from './b.ts'`],
      ['src/engine/core/a.ts', `// import '../simulator/run.ts'\nconst text = "import '../simulator/run.ts'"`],
      ['src/lab/a.ts', `import '../engine/simulator/simulator.ts'\nimport '../engine/checkers/rule.ts'`],
      ['src/services/classroom/a.ts', `import '../../lab/define-lab.ts'\nimport '../live-lab/lab-cluster.ts'`],
      ['src/network/a.ts', `import { createLibp2p } from 'libp2p'\nimport '../engine/core/step.ts'`],
      [
        'src/protocols/raft/protocol.ts',
        `import './schemas.ts'\nimport './server/membership.ts'\nimport '../../algorithms.ts'`,
      ],
      ['src/protocols/raft/paper-reproductions.ts', `import '../../protocol.ts'\nimport './protocol.ts'`],
      ['src/protocols/raft/view.ts', `import { html } from 'lit'\nimport './schemas.ts'`],
      ['demo/examples/cursors/a.tsx', `import 'tabswarm'\nimport '../shared/room.ts'\nconst a = <p />`],
      ['demo/gallery.ts', `const labs = import.meta.glob('../src/protocols/*/lab.ts')`],
      ['test/a.ts', `import '../src/cli/main.ts'`],
    ],
  },
  {
    rule: deterministicModules,
    breaks: [
      [
        'src/engine/core/a.ts',
        '// Fine.\nconst now = Date.now()',
        'src/engine/core/a.ts:2 Date.: time must be an input',
      ],
      ['src/engine/core/a.ts', 'const day = new Date()', 'time must be an input'],
      ['src/engine/core/a.ts', 'performance.mark()', 'time must be an input'],
      ['src/engine/faults/a.ts', 'setTimeout(() => {}, 5)', 'timers must be effects'],
      ['src/engine/trace/a.ts', 'const chance = Math.random()', 'random numbers must come from the seed'],
      [
        'src/engine/checkers/a.ts',
        joined('const text = `$', '{Math.random()}`'),
        'random numbers must come from the seed',
      ],
      ...['exp', 'log', 'log2', 'pow', 'sin', 'cos', 'tan', 'atan2', 'hypot', 'cbrt', 'sinh'].map(
        name =>
          [
            'src/engine/simulator/a.ts',
            `const x = Math.${name}(1)`,
            `Math.${name}: results differ between engines`,
          ] as const,
      ),
      ['src/engine/simulator/a.ts', 'const x = 2 ** y', 'results differ between engines'],
      ['src/engine/simulator/a.ts', 'x **= 2', 'results differ between engines'],
      ['src/engine/core/a.ts', 'export async function late() {}', 'steps must be synchronous'],
      ['src/engine/core/a.ts', 'const wait = async () => await promise', 'await: steps must be synchronous'],
      ['src/engine/core/a.ts', 'names.sort((a, b) => a.localeCompare(b))', 'depend on the locale'],
      ['src/engine/core/a.ts', 'new WeakRef(node)', 'garbage collection'],
      ['src/engine/core/a.ts', 'globalThis.x', 'gives access to platform APIs'],
      ['src/protocols/raft/protocol.ts', 'Date.now()', 'time must be an input'],
      ['src/protocols/raft/paper-reproductions.ts', 'Date.now()', 'time must be an input'],
      ['src/protocols/raft/extensions/membership.ts', 'Date.now()', 'time must be an input'],
    ],
    keeps: [
      ['src/engine/core/a.ts', '// Date.now() is banned, and so is await.\nconst text = "Math.random()"'],
      ['src/engine/core/a.ts', 'const pattern = /Date.now()/\nconst text = `await`'],
      ['src/engine/core/a.ts', 'const a = Math.floor(Math.sqrt(2)) + Math.PI\nconst b = 2 ** 32\nconst c = 2n ** 64n'],
      ['src/engine/core/a.ts', 'const asynchronous = 1\nconst update = 2\nfunction setTimer() {}'],
      ['src/network/a.ts', 'const now = Date.now()'],
      ['src/protocols/raft/view.ts', 'const now = Date.now()'],
    ],
  },
  {
    rule: viewsOnly,
    breaks: [
      ['src/elements/room/a.ts', `room.channel('chat', schemas)`, 'a.ts:1 .channel: channels belong in a service'],
      ['src/elements/room/a.ts', `this.#room?.channel<Request>('chat')`, 'channels belong in a service'],
      ['src/elements/room/a.ts', `new BroadcastChannel('tabs')`, 'channels belong in a service'],
      ['src/elements/room/a.ts', `room.records('names', text)`, 'records belong in a service'],
      ['src/elements/lab/a.ts', 'room.createCluster(raft)', 'clusters are opened by a service'],
      [
        'src/elements/lab/a.ts',
        `import { joinOrCreateCluster as open } from './b.ts'`,
        'clusters are opened by a service',
      ],
      ['src/elements/lab/a.ts', 'new RoomCluster(options)', 'clusters are opened by a service'],
    ],
    keeps: [
      ['src/services/a.ts', `room.channel('chat', schemas)\nroom.records('names', text)\ncreateCluster(room)`],
      ['src/elements/room/a.ts', `new Chat(room, options).send('room.channel()') // Not room.records().`],
      ['src/elements/classroom/a.ts', 'joined.records.isProjecting\nconst shown: RoomCluster = run.cluster'],
    ],
  },
  {
    rule: uniformProtocolFolders,
    breaks: [
      ...requiredProtocolFiles.map(
        name => ['src/protocols/ping/log.ts', '', `src/protocols/ping lacks ${name}`] as const,
      ),
      ['src/protocols/ping/rules/notes.txt', '', 'expected TypeScript or README.md'],
      ['src/protocols/ping/notes.txt', '', 'expected TypeScript or README.md'],
      ['src/protocols/index.ts', '', 'belongs into the folder of a protocol'],
    ],
    keeps: [['src/protocols/README.md', '']],
  },
  {
    rule: headerComment,
    breaks: [
      ['src/engine/core/a.ts', 'export const a = 1\n', 'has no header comment'],
      ['test/a.ts', '// no capital, no end\n\nexport {}\n', 'has no header comment'],
      ['src/engine/core/a.ts', '\n// A sentence, but not first.\n', 'has no header comment'],
      ['src/engine/core/a.ts', '', 'has no header comment'],
    ],
    keeps: [
      ['src/engine/core/a.ts', '// Parses one message.\n\nexport {}\n'],
      ['src/engine/core/a.ts', '// A sentence may go on\n// for two lines (see §2).\n\nexport {}\n'],
      ['src/engine/core/a.ts', '/** A sentence in the other kind of comment. */\nexport {}\n'],
      ['src/cli/main.ts', '#!/usr/bin/env node\n// The command line.\n\nexport {}\n'],
    ],
  },
  {
    rule: kebabCase,
    breaks: [
      ['src/engine/core/twoWords.ts', '', 'is not kebab-case'],
      ['src/engine/core/two_words.ts', '', 'is not kebab-case'],
      ['src/Core/words.ts', '', 'is not kebab-case'],
    ],
    keeps: [
      ['src/engine/core/two-words.ts', ''],
      ['test/browser/two-words.browser.test.ts', ''],
      ['src/protocols/ping/README.md', ''],
    ],
  },
  {
    rule: noVagueNames,
    breaks: ['utils', 'helpers', 'peer-manager', 'peer-data', 'info'].flatMap(name => [
      [`src/engine/core/${name}.ts`, '', 'has a vague name'],
      [`src/${name}/thing.ts`, '', 'has a vague name'],
    ]),
    keeps: [
      ['src/network/data-channel-port.ts', ''],
      ['src/network/connection-manager.ts', ''],
    ],
  },
  {
    rule: noRegistryHosts,
    breaks: [
      ['README.md', joined('from https://', 'registry', '.example.org/a'), 'README.md:1 contains'],
      ['README.md', joined('registry', '.internal'), 'README.md:1 contains'],
      ['README.md', joined('registry', '.somewhere:4873'), 'README.md:1 contains'],
      ['README.md', joined('see www.', 'npm', 'js.com'), 'README.md:1 contains'],
      ['README.md', joined('registry', '.example.org'), 'README.md:1 contains'],
    ],
    keeps: [
      ['README.md', 'npm install tabswarm'],
      ['src/server/a.ts', `import './room-registry.ts'\nregistry.join(client)`],
    ],
  },
  {
    rule: noMachinePaths,
    breaks: [
      ['test/a.ts', joined('cd /', 'work/main'), 'test/a.ts:1 contains'],
      ['test/a.ts', joined("in ('/", "work')"), 'test/a.ts:1 contains'],
      ['test/a.ts', joined('"/', 'root/.cache"'), 'test/a.ts:1 contains'],
    ],
    keeps: [['src/engine/core/a.ts', 'ctx.work, net/work, https://host.example/work/page, /worker']],
  },
  {
    rule: unknownRejections,
    breaks: [
      ['src/a.ts', 'save().catch((error: any) => error.reason)', 'declares a rejection as any'],
      ['demo/a.ts', 'save()?.catch(async ({ message }: Error) => message)', 'declares a rejection as Error'],
      ['test/a.ts', 'save().then(show, (error: Error) => error)', 'declares a rejection as Error'],
    ],
    keeps: [
      ['src/a.ts', 'save().catch(error => error).catch((error: unknown) => error).catch(() => {})'],
      ['src/a.ts', 'save().then((count: number) => count)'],
    ],
  },
  {
    rule: lockWithoutAddresses,
    breaks: [['package-lock.json', '"resolved": "somewhere"', 'contains "resolved":']],
    keeps: [['test/a.json', '"resolved": 1']],
  },
]
