// The `peers` attribute.

import { expect, it } from 'vitest'
import { parsePeers, problemWithPeers, siteSwarm } from '../../../../src/elements/activities/frame/requested-swarm.ts'
import { english } from '../../../../src/locales/translator.ts'

const namesOf = (count: number) => Array.from({ length: count }, (_, index) => `n${index}`)

it('reads a count or a list of names', () => {
  expect(parsePeers('12')).toEqual({ count: 12, names: [] })
  expect(parsePeers('Ana,  Ben Li ,Émile')).toEqual({ count: 3, names: ['Ana', 'Ben Li', 'Émile'] })
  expect(parsePeers(namesOf(12).join())?.count).toBe(12)
  expect(parsePeers('a'.repeat(24))?.count).toBe(1)
})

it.each(['0', '13', '-1', '2.5', '1, 2', 'Ana, ana', 'Ana,,Ben', 'a'.repeat(25), namesOf(13).join()])(
  'rejects %s',
  text => expect(english(problemWithPeers(text, siteSwarm)!)).toContain('is invalid'),
)

it('reports peers that differ from those of a shared swarm, however they are spaced', () => {
  const request = { ...siteSwarm, scope: 'page', name: 'team', peers: 'Ana, Ben' } as const
  for (const peers of ['', 'Ana,Ben']) expect(problemWithPeers(peers, request)).toBeNull()
  expect(english(problemWithPeers('2', request)!)).toBe(
    'peers="2" is ignored, because an earlier activity in the swarm “team” has peers="Ana, Ben".',
  )
})
