// Each Byzantine behavior that a reader can choose must do what its name says. These tests apply it to one of four
// replicas that are selling a seat.

import { describe, expect, test } from 'vitest'
import { adversaryActions } from '../../../../../src/elements/lab/faults/node-fault-actions.ts'
import { peerId } from '../../../../../src/engine/core/ids.ts'
import type { Lab } from '../../../../../src/lab/define-lab.ts'
import { injectFaults } from '../../../../../src/lab/interactive/inject-faults.ts'
import { LabSession } from '../../../../../src/lab/interactive/session.ts'
import { LocalizedFormatter } from '../../../../../src/lab/localized-formatter.ts'
import { SimulatedRun } from '../../../../../src/lab/simulated-run.ts'
import { english } from '../../../../../src/locales/translator.ts'
import hotstuff from '../../../../../src/protocols/hotstuff/lab.ts'
import pbft from '../../../../../src/protocols/pbft/lab.ts'
import { replicaDisplayNames } from '../../../../../src/protocols/shared/byzantine-replicas/display-names.ts'

const [n1, n2] = [peerId('n1'), peerId('n2')]
const formatter = new LocalizedFormatter(replicaDisplayNames, english)
const prefix = 'adversary.'
const names = Object.keys(replicaDisplayNames).flatMap(key => (key.startsWith(prefix) ? key.slice(prefix.length) : []))

/** With `isLeaderReplaced`, two replicas miss the commits and ask for the second leader, which is the traitor. */
function sellSeat(lab: Lab, adversary: string | null, isLeaderReplaced = false) {
  const session = new LabSession(new SimulatedRun({ lab, seed: 1, scenario: 'one-seat', nodeCount: 4 }))
  session.play(1)
  const offered = adversaryActions(session, isLeaderReplaced ? n2 : n1, formatter)
  if (adversary !== null)
    injectFaults(session, offered.find(({ label }) => label === formatter.name(prefix + adversary))!)
  if (isLeaderReplaced) {
    session.play(230)
    injectFaults(session, {
      faults: [
        { type: 'cut', from: null, to: peerId('n3') },
        { type: 'cut', from: null, to: peerId('n4') },
      ],
    })
    session.play(2_500)
    injectFaults(session, { faults: [{ type: 'heal' }] })
  }
  session.play(8_000)
  const steps = session.history.events.filter(event => event.type === 'step')
  const effects = steps.flatMap(({ atMs, effects }) => effects.map(effect => ({ atMs, ...effect })))
  return {
    session,
    sent: effects.filter(({ type }) => type === 'send'),
    answeredAtMs: effects.find(({ type }) => type === 'respond')?.atMs,
    isLeaderGivenUp: effects.some(effect => effect.type === 'emit' && effect.event.type === 'leftView'),
    violated: session.propertyReports.flatMap(({ id, verdict }) => (verdict.type === 'violated' ? id : [])),
  }
}

describe.each<Lab>([pbft, hotstuff])('$name', lab => {
  test('offers every behavior for an honest node, and none for a traitor', () => {
    const { session } = sellSeat(lab, 'silence')
    const labels = adversaryActions(session, n2, formatter).map(({ label }) => label)
    expect(labels).toEqual(names.map(name => formatter.name(prefix + name)))
    expect(adversaryActions(session, n1, formatter)).toEqual([])
  })

  test.each(names.filter(name => name !== 'collusion'))('%s changes the run without violating a property', name => {
    const isAboutViewChanges = lab === pbft && (name.endsWith('Certificates') || name === 'replays')
    const { sent, violated, answeredAtMs } = sellSeat(lab, name, isAboutViewChanges)
    expect(sent).not.toEqual(sellSeat(lab, null, isAboutViewChanges).sent)
    expect(answeredAtMs).toBeDefined()
    expect(violated).toEqual([])
  })

  test('a slightly slow leader delays the client without being replaced', () => {
    const { answeredAtMs, isLeaderGivenUp } = sellSeat(lab, 'slowLeader')
    expect(answeredAtMs).toBeGreaterThan(sellSeat(lab, null).answeredAtMs! + 600)
    expect(isLeaderGivenUp).toBe(false)
  })
})

test('two of four PBFT replicas that collude make the others disagree', () => {
  expect(sellSeat(pbft, 'collusion').violated).toContain('agreement')
})
