// Compares Raft's traces with golden files in test/unit/stories, so that behavior changes show up in review. Update
// them with `npx vitest run test/unit/protocols/raft/golden-traces -u`.

import { expect, test } from 'vitest'
import { formatTraceTitle, TracePrinter } from '../../../../src/engine/trace/printer.ts'
import lab from '../../../../src/protocols/raft/lab.ts'
import { recordExperiment } from '../../engine/trace/record-trace.ts'

test.each([
  ['raft-calm', { scenario: 'calm', durationMs: 320 }],
  ['raft-figure-8', { scenario: 'figure-8', durationMs: 860 }],
])('the trace %s equals its golden file in test/unit/stories', async (name, experiment) => {
  const { trace } = recordExperiment({ lab, seed: 1, ...experiment })
  const printer = new TracePrinter(trace.header, lab.protocol({}))
  const text = [formatTraceTitle(trace.header), ...trace.events.map(event => printer.formatLine(event)), ''].join('\n')
  await expect(text).toMatchFileSnapshot(`../../stories/${name}.txt`)
})
