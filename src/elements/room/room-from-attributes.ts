// Turns the attributes of an element into a room of the page service. Loads the network code.

import type { Translator } from '../../locales/translator.ts'
import { isRoomKey } from '../../network/room/room-key.ts'
import type { RoomWithServices } from '../../services/join-room.ts'
import type { JoinAttempt } from '../../services/page/joiner.ts'
import { PageRoom, type PageRoomSettings } from '../../services/page/page-room.ts'
import { profileIn, showNameIn } from '../../services/page/person.ts'
import { animalsIn } from '../shared/animal-names.ts'
import { RoomSettingError } from './join-error.ts'
import { usePageRoomOptions } from './page-room-options.ts'
import { parsePageRoomOptions } from './page-room-options-parser.ts'

export const relaysMax = 8
const addressLengthMax = 200
const shownLengthMax = 60

export interface RoomAttributes
  extends Pick<
    PageRoomSettings,
    'purpose' | 'room' | 'roomKey' | 'owner' | 'ignoresLink' | 'startsPrivate' | 'site' | 'isTemporary'
  > {
  readonly password?: string
  readonly relays?: string
  /** `anywhere`, or empty. */
  readonly meet?: string
  /** With `meet`, the user is asked before the page contacts public servers. */
  readonly asksForConsent?: boolean
}

const invalidSetting = (option: string) =>
  new RoomSettingError(t => t('the setting “{option}” of this page is invalid. Tell its author.', { option }))

export async function openPageRoom(attributes: RoomAttributes): Promise<PageRoom> {
  const { password = '', relays = '', meet = '', asksForConsent, ...named } = attributes
  const [{ roomNameLengthMax }] = await Promise.all([
    import('../../network/app/join/join-room.ts'),
    import('../../services/join-room.ts'), // The room needs it next.
  ])
  // Only the activities and the labs have a room of their own to fall back on.
  if ((named.room === '' && named.purpose === 'room') || named.room.length > roomNameLengthMax)
    throw new RoomSettingError(t =>
      t('the name of the room must have 1 to {lengthMax} characters.', { lengthMax: roomNameLengthMax }),
    )
  if (meet && meet !== 'anywhere') throw invalidSetting('meet')
  if (named.roomKey && (!isRoomKey(named.roomKey) || password !== '')) throw invalidSetting('room-key')
  return await PageRoom.open({
    ...named,
    password,
    relays: parseRelaysAttribute(relays),
    publicServers: meet === '' ? null : asksForConsent ? 'ask' : 'use',
    joinOptions: parsePageRoomOptions(usePageRoomOptions()),
  })
}

/** Joins without asking the user first. The room is left when the attempt ends. */
export const joinRoomOfElement = async (attempt: JoinAttempt, attributes: RoomAttributes): Promise<RoomWithServices> =>
  await attempt.enter(await attempt.open(openPageRoom(attributes)))

/** An element's `name` attribute takes precedence over the user's own name. */
export const showUserIn = (room: RoomWithServices, element: { readonly name: string }, t: Translator): void =>
  showNameIn(room, () => element.name || profileIn(room, animalsIn(t)).name)

/** Null if the attribute is empty. URLs may be relative to the page. */
export function parseRelaysAttribute(attribute: string): string[] | null {
  const relays = attribute.split(/[\s,]+/).filter(relay => relay !== '')
  const odd = relays.find(relay => relay.length > addressLengthMax || !isRelayUrl(relay))
  if (odd !== undefined || relays.length > relaysMax)
    throw new RoomSettingError(t =>
      t('relays: expected addresses such as wss://school.example/relay, got {value}', {
        value: (odd ?? attribute).slice(0, shownLengthMax),
      }),
    )
  return relays.length === 0 ? null : relays
}

function isRelayUrl(relay: string): boolean {
  try {
    return /^(wss?|https?):$/.test(new URL(relay, 'http://page.invalid/').protocol)
  } catch {
    return false
  }
}
