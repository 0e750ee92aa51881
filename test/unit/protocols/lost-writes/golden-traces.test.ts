// Compares a trace with its golden file in test/unit/stories, so that behavior changes show up in review. Update it
// with `npx vitest run test/unit/protocols/lost-writes/golden-traces -u`.

import { expect, test } from 'vitest'
import { formatTraceTitle, TracePrinter } from '../../../../src/engine/trace/printer.ts'
import lab from '../../../../src/protocols/lost-writes/lab.ts'
import { recordExperiment } from '../../engine/trace/record-trace.ts'

test('the trace of a lost acknowledged write matches the golden file', async () => {
  const { trace } = recordExperiment({ lab, seed: 1, scenario: 'clock-ahead', durationMs: 1_510 })
  const printer = new TracePrinter(trace.header, lab.protocol({}))
  const text = [formatTraceTitle(trace.header), ...trace.events.map(event => printer.formatLine(event)), ''].join('\n')
  await expect(text).toMatchFileSnapshot('../../stories/lost-writes-clock-ahead.txt')
})
