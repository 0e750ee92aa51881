// Compares the public API with its checked-in report, so that every change to it is deliberate and shows up in review.

// @module-tag ci

import { expect, test } from 'vitest'
import { apiReport } from '../../support/api-report/report.ts'

test('the public API matches its report', { timeout: 180_000 }, async () => {
  const hint = 'The public API has changed. If you meant that, run `npm run api-report` and update the changelog'
  await expect(await apiReport(), hint).toMatchFileSnapshot('../../support/api-report/report.md')
})
