// The view of one server, as text.

import { expect, test } from 'vitest'
import { english } from '../../../../src/locales/translator.ts'
import { view } from '../../../../src/protocols/raft/view.ts'
import { entries, n1, n2, RaftServerHarness } from './node-harness.ts'

test('shows the log as compacted up to the last discarded entry, not the snapshot index', () => {
  const options = { preVote: false, checkQuorum: false, snapshotThreshold: 4, trailingEntries: 2 }
  const { node } = new RaftServerHarness(n1, { log: entries(1, 1, 1, 1) }, options).lead(n2).acknowledge(n2)
  expect(node).toMatchObject({ snapshot: { index: 5 }, log: { compactedIndex: 3 } })
  const unused = { peer: n1, members: [], timers: [], atMs: 0, changedPaths: new Set<string>(), request: () => {} }
  const template = JSON.stringify(view.render({ ...unused, node, t: english, nameOf: String }))
  expect(template).toContain('committed up to 5')
  expect(template).toContain('compacted up to 3')
})
