// Checks the code against the conformance data next to the checkout. The tests are reported as skipped if the data is
// missing.

import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { checkFile, filesOf } from '../conformance/check-folder.ts'
import type { Topic } from '../conformance/topic.ts'

const folder = join(import.meta.dirname, '../../../shared/ground-truth')

const longChecks = /\/(automerge-paper|friendsforever|elections|queues|message-counts|demers)\.json/

/** One test for each file of the topic. `sample` selects some of its cases, where all would take too long. */
export function testGroundTruth<Case>(
  name: string,
  topic: Topic<Case>,
  sample: (cases: readonly Case[]) => readonly Case[] = cases => cases,
): void {
  describe(name, { timeout: 120_000 }, () => {
    const files = existsSync(folder) ? filesOf(folder).filter(path => topic.files.test(path)) : []
    // The reason is in the title, because Vitest's JSON report omits skip notes.
    if (files.length === 0) test.skip('(needs the conformance data in ../shared/ground-truth)', () => {})
    for (const path of files) {
      test(path, { tags: longChecks.test(path) ? ['full'] : [] }, async () => {
        const report = await checkFile({ ...topic, check: cases => topic.check(sample(cases)) }, folder, path)
        const results = report.type === 'checked' ? report.results : []
        expect(report).toMatchObject({ type: 'checked' })
        expect(results.filter(({ type }) => type === 'wrong')).toEqual([])
        expect(results.filter(({ type }) => type === 'right')).not.toEqual([])
      })
    }
  })
}
