// Checks each protocol's Byzantine actions, so that random faults corrupt only nodes that the properties exempt.

import { expect, test } from 'vitest'
import hotstuff from '../../../src/protocols/hotstuff/lab.ts'
import pbft from '../../../src/protocols/pbft/lab.ts'

test.each([pbft, hotstuff])(
  '$name: a Byzantine node stays Byzantine and never replays its own client’s requests',
  lab => {
    const { byzantineActions = [] } = lab.faultSchedule!
    expect(byzantineActions).not.toEqual([])
    expect(byzantineActions.filter(actions => actions.length === 0)).toEqual([])
    const repeated = byzantineActions.flat().flatMap(({ type, message }) => (type === 'replay' ? [message] : []))
    expect(repeated).not.toEqual([])
    expect(repeated.filter(message => message === null || message === 'request')).toEqual([])
  },
)
