// Compares the linearizability checker with brute force, on random histories that are larger than a test has time for.

import { linearizable } from '../../../src/engine/checkers/consistency/linearizable.ts'
import type { Model } from '../../../src/engine/checkers/models/model.ts'
import { models } from '../../../src/engine/checkers/models/models.ts'
import { verdictOf } from '../../../src/engine/checkers/time-slicing.ts'
import { SeededRandom } from '../../../src/engine/core/seeded-random.ts'
import { isLinearizable } from '../../unit/engine/checkers/brute-force.ts'
import { type RandomHistoryKind, randomHistory } from '../../unit/engine/checkers/random-history.ts'

const size = { processesMax: 6, eventsMax: 22 }

/** A sentence for each history on which they differ. */
export function findCheckerDisagreements(from: number, to: number): string[] {
  const sentences: string[] = []
  for (let seed = from; seed <= to; seed++) {
    for (const [kind, model] of models as ReadonlyMap<RandomHistoryKind, Model>) {
      const history = randomHistory(new SeededRandom(seed), kind, size)
      const { type } = verdictOf(linearizable(history, model))
      const expected = isLinearizable(history, model) ? 'holds' : 'violated'
      if (type !== expected) sentences.push(`${kind}, seed ${seed}: expected ${expected}, got ${type}`)
    }
  }
  return sentences
}
