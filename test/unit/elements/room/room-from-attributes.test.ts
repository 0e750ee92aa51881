// Parsing of the `relays` attribute.

import { expect, it } from 'vitest'
import { parseRelaysAttribute, relaysMax } from '../../../../src/elements/room/room-from-attributes.ts'

it('addresses are separated by spaces or commas, and an empty attribute is null', () => {
  expect(parseRelaysAttribute('wss://a.example/relay, ws://b.example:4040/relay\n./relay')).toEqual([
    'wss://a.example/relay',
    'ws://b.example:4040/relay',
    './relay',
  ])
  expect(parseRelaysAttribute('  ')).toBeNull()
})

it.each(['javascript:alert(1)', 'file:///etc/passwd', 'http://[', `wss://${'a'.repeat(300)}`])(
  'an invalid address is an error that names the attribute: %s',
  odd => {
    expect(() => parseRelaysAttribute(`wss://a.example ${odd}`)).toThrow(`relays: expected addresses such as`)
  },
)

it('the number of relays is limited', () => {
  expect(() => parseRelaysAttribute('./a '.repeat(relaysMax + 1))).toThrow('relays: expected')
})
