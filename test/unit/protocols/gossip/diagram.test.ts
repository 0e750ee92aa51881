// Checks that each key moment's diagram matches its caption, with several seeds.

// @module-tag ci

import { describe, expect, test } from 'vitest'
import type { Diagram } from '../../../../src/diagrams/model/parts.ts'
import lab from '../../../../src/protocols/gossip/lab.ts'
import { isEndurance } from '../../../support/tiers.ts'
import { drawKeyMoment } from '../../elements/lab/diagram/draw-session.ts'

function drawnAt(scenario: string, moment: string, seed: number) {
  const { nodes, diagram } = drawKeyMoment(lab, scenario, moment, seed)
  const parts = partsOf(diagram)
  const partOfType = <Type extends Diagram['type']>(type: Type) =>
    parts.find((part): part is Extract<Diagram, { type: Type }> => part.type === type)!
  const idsOf = (isCounted: (node: (typeof nodes)[number]) => boolean) => nodes.filter(isCounted).map(({ id }) => id)
  return {
    informed: idsOf(({ hue }) => hue === 'blue'),
    susceptible: idsOf(({ hue }) => hue === undefined),
    silent: idsOf(({ fill }) => fill === 'light'),
    justInformed: idsOf(({ isChanged }) => isChanged === true),
    contacts: partOfType('network').messages!,
    metric: partOfType('metric'),
    states: parts.findLast(part => part.type === 'metric')!.text,
    curve: partOfType('chart').series[0]!.points,
  }
}

const partsOf = (diagram: Diagram): readonly Diagram[] =>
  diagram.type === 'row' || diagram.type === 'column' ? diagram.parts.flatMap(partsOf) : [diagram]

describe.each(isEndurance ? [1, 2, 3, 4, 5] : [1])('with seed %i', seed => {
  test('one of fifty nodes is informed', () => {
    const { informed, metric, curve } = drawnAt('fifty-people', 'one-knows', seed)
    expect(informed).toEqual(['n1'])
    expect(metric).toMatchObject({ value: 1, text: 'of 50 informed, round 0' })
    expect(curve).toEqual([[0, 1]])
  })

  test('half the nodes are informed, with a line to each one reached in this round', () => {
    const { informed, justInformed, contacts, metric, curve } = drawnAt('fifty-people', 'half-know', seed)
    expect(informed).toHaveLength(26)
    expect(metric.value).toBe(26)
    expect(curve.at(-1)).toEqual([curve.length - 1.5, 26])
    const news = contacts.filter(({ hue }) => hue === 'blue')
    expect(justInformed.length).toBeGreaterThan(0)
    expect(news.map(({ to }) => to).toSorted()).toEqual(justInformed.toSorted())
    for (const { from } of news) expect(informed).toContain(from)
  })

  test('one node remains uninformed, and most contacts are redundant', () => {
    const { susceptible, contacts } = drawnAt('fifty-people', 'one-is-left', seed)
    expect(susceptible).toHaveLength(1)
    const useless = contacts.filter(({ hue }) => hue === undefined)
    expect(useless.length).toBeGreaterThan(contacts.length / 2)
  })

  test('all informed nodes are dimmed once the rumor dies', () => {
    const { informed, silent } = drawnAt('fifty-people', 'talk-dies', seed)
    expect(silent).toEqual(informed)
  })

  test('the nodes are counted as susceptible, infective and removed', () => {
    expect(drawnAt('fifty-people', 'one-knows', seed).states).toBe('49 susceptible, 1 infective, 0 removed')
    expect(drawnAt('fifty-people', 'talk-dies', seed).states).toMatch(/, 0 infective, [1-9]\d removed$/)
  })

  test('the curve never changes for completed rounds', () => {
    const [during, after] = ['half-know', 'one-is-left'].map(moment => drawnAt('fifty-people', moment, seed).curve)
    expect(after!.slice(0, during!.length - 1)).toEqual(during!.slice(0, -1))
    expect(after!.map(([round]) => round)).not.toContain(during!.at(-1)![0])
  })

  test('500 nodes take only a few more rounds, and the rumor dies before reaching them all', () => {
    const roundsUntilHalf = (scenario: string, moment: string) => drawnAt(scenario, moment, seed).curve.length - 1
    const difference =
      roundsUntilHalf('five-hundred-people', 'half-of-many-know') - roundsUntilHalf('fifty-people', 'half-know')
    expect(difference).toBeGreaterThan(0)
    expect(difference).toBeLessThanOrEqual(5)
    const { informed, susceptible, silent } = drawnAt('five-hundred-people', 'few-never-hear', seed)
    expect(susceptible.length).toBeGreaterThan(0)
    expect(susceptible.length).toBeLessThan(25)
    expect(silent).toEqual(informed)
  })

  test('the rumor reaches every node when nodes also pull', () => {
    expect(drawnAt('push-and-pull', 'all-have-heard', seed).susceptible).toEqual([])
  })

  test('some nodes miss the rumor if senders stop after one redundant contact', () => {
    const { informed, susceptible, silent } = drawnAt('residue', 'some-never-hear', seed)
    expect(susceptible.length).toBeGreaterThan(0)
    expect(silent).toEqual(informed)
  })
})
