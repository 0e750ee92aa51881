// Validation of the options that a page sets for the rooms of its elements.

import { expect, test } from 'vitest'
import { parsePageRoomOptions, serversMax } from '../../../../src/elements/room/page-room-options-parser.ts'

test.each([
  {},
  { nostrRelays: ['wss://school.example'], iceServers: [] },
  { iceServers: [{ urls: 'stun:school.example' }, { urls: ['turns:school.example'] }] },
  { iceServers: async () => [], iceTransportPolicy: 'relay' },
])('%j is valid', options => {
  expect(parsePageRoomOptions(options)).toEqual(options)
})

test.each([
  ['configureRooms', null],
  ['configureRooms', Promise.resolve({})],
  ['meet', { meet: 'anywhere' }],
  ['nostrRelays', { nostrRelays: undefined }],
  ['nostrRelays', { nostrRelays: [] }],
  ['nostrRelays', { nostrRelays: ['https://school.example'] }],
  ['nostrRelays', { nostrRelays: Array(serversMax + 1).fill('wss://school.example') }],
  ['iceServers', { iceServers: ['stun:school.example'] }],
  ['iceServers', { iceServers: [null] }],
  ['iceTransportPolicy', { iceTransportPolicy: 'turn' }],
])('an invalid value for %s is rejected with its name (%#)', (name, options) => {
  expect(() => parsePageRoomOptions(options)).toThrow(`${name}: expected`)
})
