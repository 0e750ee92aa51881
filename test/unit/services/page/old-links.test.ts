// The links of earlier releases lead to the same rooms.

import { expect, it } from 'vitest'
import { convertOldLink } from '../../../../src/services/page/old-links.ts'

const page = 'https://school.example/page.html'

it.each([
  ['?room=cs%20101&protected=1&lang=es', '?lang=es#room=cs+101&protected=1'],
  ['?room=cs101#invitation=swarm1.abc', '#room=cs101&invitation=swarm1.abc'],
  ['?swarm=5f3a&meet=anywhere#dht', '#dht?room=5f3a&meet=anywhere'],
  ['?protocol=raft&run-on=tabs&room=5f3a', '?protocol=raft#room=5f3a&meet=tabs&lab=raft'],
  ['?lab=raft&run-on=devices&room=5f3a', '?lab=raft#room=5f3a&lab=raft'],
  ['?protocol=raft&run-on=anywhere&room=5f3a', '?protocol=raft#room=5f3a&meet=anywhere&lab=raft'],
  ['?meet=anywhere&lang=es&class=CODE', '?lang=es#room=class&meet=anywhere&owner=CODE'],
  ['?room=team&meet=evil.example', '#room=team'],
  ['?meet=anywhere', '#meet=anywhere'],
  ['?room=notice&owner=KEY#secret=s&grant=g', '?owner=KEY#room=notice&secret=s&grant=g'],
  ['?room=team#room=team&site=s&relay=%2Frelay', '#room=team&site=s&relay=%2Frelay'],
])('converts %s', (old, converted) => {
  expect(convertOldLink(page + old).href).toBe(page + converted)
})

it.each(['', '?protocol=raft&run-on=tabs', '#/3?room=team', '?room=team#swarm-lab=1&v=1'])(
  'leaves "%s" alone',
  rest => {
    expect(convertOldLink(page + rest).href).toBe(page + rest)
  },
)
