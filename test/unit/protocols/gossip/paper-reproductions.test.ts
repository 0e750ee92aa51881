// Checks that simulated runs reproduce the tables in Demers et al. 1987, to within three standard errors and half of
// the last printed digit.

// @module-tag full

import { describe, expect, test } from 'vitest'
import lab from '../../../../src/protocols/gossip/lab.ts'
import { type DemersFigures, demers } from '../../../../src/protocols/gossip/paper-reproductions.ts'
import {
  type RumorMongeringVariant,
  rumorMongeringVariants,
} from '../../../../src/protocols/gossip/rumor-mongering-variants.ts'
import { checkEpidemics, epidemics } from '../../../conformance/epidemics.ts'
import { testGroundTruth } from '../../../support/ground-truth.ts'

const n = 1_000
const limitMs = 60_000

type Figure = keyof DemersFigures

/** One row of each table; the others: `npm run conformance`. */
const published: readonly (readonly [RumorMongeringVariant, k: number, agrees: readonly Figure[]])[] = [
  ['push-feedback-counter', 3, ['residue', 'traffic', 'lastArrival']],
  ['push-blind-coin', 1, ['residue', 'traffic', 'lastArrival']],
  ['pull-feedback-counter', 1, ['residue', 'traffic', 'lastArrival', 'meanArrival']],
]

describe('the tables of the paper', { timeout: limitMs }, () => {
  for (const [variant, k, figures] of published) {
    const settings = { variant, k, n, fanout: 1 }
    test(`${variant} with k = ${k}: ${figures.join(', ')} (tables 1 to 3)`, () => {
      const paper = demers.published(settings) as DemersFigures
      const published = Object.fromEntries(figures.map(figure => [figure, paper[figure]]))
      expect(checkEpidemics([{ settings, published }]).filter(({ type }) => type !== 'right')).toEqual([])
    })
  }

  test('the comparison detects a difference of one cycle, or of one contact in ten', () => {
    const settings = { variant: 'push-feedback-counter', k: 3, n, fanout: 1 } as const
    const published = { lastArrival: 18.4, traffic: 4.1, residue: 0.0036 }
    expect(checkEpidemics([{ settings, published }]).map(({ type }) => type)).toEqual(['wrong', 'wrong', 'wrong'])
  })

  test('there are no published figures for other sizes, fan-outs, k and variants', () => {
    const { variant, k } = { variant: 'push-feedback-counter', k: 3 } as const
    expect(demers.published({ variant, k, n: 999, fanout: 1 })).toEqual({})
    expect(demers.published({ variant, k, n, fanout: 2 })).toEqual({})
    expect(demers.published({ variant, k: 6, n, fanout: 1 })).toEqual({})
    expect(demers.published({ variant: 'pull-blind-coin', k, n, fanout: 1 })).toEqual({})
  })

  test('are available in the lab', async () => {
    expect((await lab.papers!()).papers.map(({ name }) => name)).toEqual(['demers'])
  })
})

testGroundTruth('table 1, as others wrote it down', epidemics, cases => cases.slice(0, 1))

describe('every variant', { timeout: limitMs }, () => {
  const few = (variant: RumorMongeringVariant, k: number, fanout = 1): DemersFigures => {
    const all = [1, 2, 3].map(seed => demers.measure({ variant, k, n: 300, fanout }, seed))
    return { ...all[0]!, residue: mean(all, 'residue'), traffic: mean(all, 'traffic') }
  }

  test('leaves less residue for more traffic as k grows', () => {
    for (const variant of rumorMongeringVariants) {
      const [less, more] = [few(variant, 1), few(variant, 4)]
      expect(more.residue, variant).toBeLessThanOrEqual(less.residue)
      expect(more.traffic, variant).toBeGreaterThan(less.traffic)
    }
  })

  test('is faster with a larger fan-out', () => {
    expect(few('push-feedback-counter', 3, 3).meanArrival).toBeLessThan(few('push-feedback-counter', 3).meanArrival - 2)
  })
})

function mean(all: readonly DemersFigures[], figure: Figure): number {
  return all.reduce((sum, run) => sum + run[figure], 0) / all.length
}
