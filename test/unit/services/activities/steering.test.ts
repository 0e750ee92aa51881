// Requests actions as a page's author does, on real swarms without a DOM.

// @module-tag ci

import { describe, expect, it } from 'vitest'
import { activities } from '../../../../src/services/activities/catalog.ts'
import { type ActivityDefinition, checkParameters } from '../../../../src/services/activities/definition.ts'
import { gossipActivity } from '../../../../src/services/activities/gossip/definition.ts'
import { GossipTour } from '../../../../src/services/activities/gossip/tour.ts'
import { faultActions, publicActionsOf } from '../../../../src/services/activities/public-actions.ts'
import { steer } from '../../../../src/services/activities/steering.ts'
import { settle, swarmPages, until } from './swarm-pages.ts'

const openPage = swarmPages(gossipActivity, GossipTour)
const actions = publicActionsOf(gossipActivity)

const request = (tour: GossipTour, action: string, parameters = {}) =>
  steer(tour, action, checkParameters(action, actions[action]!, parameters))
const perform = (tour: GossipTour, action: string, parameters = {}) => settle(request(tour, action, parameters))
const faultsOf = (tour: GossipTour) => tour.injectedFaults.map(({ label }) => label)
const informed = ({ session }: GossipTour, text: string) =>
  [...session.models].filter(([, { rumors }]) => rumors.some(rumor => rumor.text === text)).map(([{ name }]) => name)

describe('faults', () => {
  it('keep a rumor on its side of a partition that was requested before the peers had connected', async () => {
    const tour = openPage({ fanout: 3 })
    void request(tour, 'partition', { peers: 'owl, 4' })
    await perform(tour, 'spread', { text: 'Split', peer: 'Yak' })
    await until(() => informed(tour, 'Split').length > 1)
    expect(informed(tour, 'Split')).toEqual(['Owl', 'Yak'])
    await perform(tour, 'heal')
    await until(() => informed(tour, 'Split').length === 4)
  })

  it('stop a crashed peer from acting until it has restarted', async () => {
    const tour = openPage()
    await perform(tour, 'crash', { peer: 2 })
    await expect(perform(tour, 'spread', { text: 'Boo', peer: 'Fox' })).rejects.toThrow('Fox is not running.')
    await perform(tour, 'heal')
    expect(faultsOf(tour)).toEqual(['Fox is offline'])
    void request(tour, 'restart', { peer: 'Fox' })
    await perform(tour, 'spread', { text: 'Back', peer: 'Fox' })
    await until(() => informed(tour, 'Back').length === 4)
  })

  it('apply to both directions of a link, or to every link', async () => {
    const tour = openPage()
    await perform(tour, 'cut', { from: 'Elk', to: 'Fox' })
    await perform(tour, 'delay', { ms: '300', from: 'Owl', to: 'Yak' })
    await perform(tour, 'drop', { percent: 10 })
    expect(faultsOf(tour)).toEqual(['Elk ↔ Fox cut', 'Owl ↔ Yak delayed by 300 ms', 'all ↔ all loses 10%'])
    const [owl, yak] = tour.session.peersNamed('Owl, Yak')
    expect(tour.swarm.faults.active.impairmentOf(yak!, owl!).highMs).toBe(300)
  })

  it('are undone by reconnecting a disconnected peer', async () => {
    const tour = openPage()
    await perform(tour, 'disconnect', { peer: 'Fox, Owl' })
    await perform(tour, 'reconnect', { peer: 'Fox' })
    expect(faultsOf(tour)).toEqual(['Owl is offline'])
  })

  it('change nothing if they make no sense, and do not hold up the next action', async () => {
    const tour = openPage()
    await expect(perform(tour, 'partition', { peers: 'all' })).rejects.toThrow('at least one peer on each side')
    await expect(perform(tour, 'cut', { from: 'Elk', to: 1 })).rejects.toThrow('A link needs two different peers.')
    await expect(perform(tour, 'crash', { peer: 'Fox, 5' })).rejects.toThrow('No peer is named “5”.')
    await perform(tour, 'crash', { peer: 'Yak' })
    expect(faultsOf(tour)).toEqual(['Yak is offline'])
  })
})

it('changes only the settings that it is given', async () => {
  const tour = openPage({ fanout: 3 })
  await perform(tour, 'configure', { router: 'gossipsub' })
  expect(tour.session.settings).toMatchObject({ fanout: 3, router: 'gossipsub' })
})

it.each([
  [{ ms: 'soon' }, '“ms” must be a whole number from 0 to 10000.'],
  [{}, '“delay” needs the parameter “ms”.'],
  [{ ms: 5, form: 'Elk' }, '“delay” has no parameter named “form”. It takes these: ms, from, to.'],
  [300, '“delay” takes one object, such as { ms: … }.'],
])('explains what is wrong with the parameters %j', (given, message) => {
  expect(() => checkParameters('delay', faultActions.delay, given)).toThrow(message)
})

it.each<ActivityDefinition>(Object.values(activities))('gives $kind no name twice', definition => {
  const own = [definition.actions, definition.settings].flatMap(Object.keys)
  const names = [...own, ...Object.keys(faultActions), 'configure', 'reset']
  expect(names).toEqual([...new Set(names)])
})
