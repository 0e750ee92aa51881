// Joins the room that the attributes of an element describe. Loads the network code.

import type { CommonJoinOptions } from '../../network/join-room.ts'
import type { OwnerKey } from '../../network/roster/owner-key.ts'
import type { RoomWithServices } from '../../services/join-room.ts'
import { trackConnectionStatus } from './connection-status.ts'
import { RoomSettingError } from './join-error.ts'
import { usePageRoomOptions } from './page-room-options.ts'
import { parsePageRoomOptions } from './page-room-options-parser.ts'

export interface RoomAttributes {
  readonly room: string
  readonly name: string
  /** Empty for a room without one. */
  readonly password: string
  /** Null for the relay that serves the page. */
  readonly relays: readonly string[] | null
  /** `anywhere`, or empty. */
  readonly meet: string
  /** No attribute sets it. The `owner` attribute of a document is unrelated. */
  readonly roomOwner?: OwnerKey | string
}

export async function joinRoomOfElement(
  { room, name, password, relays, meet, roomOwner }: RoomAttributes,
  options: Pick<CommonJoinOptions, 'identity' | 'storage'> = {},
): Promise<RoomWithServices> {
  const [{ joinRoom }, { roomNameLengthMax }] = await Promise.all([
    import('../../services/join-room.ts'),
    import('../../network/join-room.ts'),
  ])
  if (room === '' || room.length > roomNameLengthMax)
    throw new RoomSettingError(t =>
      t('the name of the room must have 1 to {lengthMax} characters.', { lengthMax: roomNameLengthMax }),
    )
  if (meet && meet !== 'anywhere')
    throw new RoomSettingError(t =>
      t('the setting “{option}” of this page is invalid. Tell its author.', { option: 'meet' }),
    )
  const joined = await joinRoom({
    ...parsePageRoomOptions(usePageRoomOptions()),
    ...options,
    room,
    name,
    ...(roomOwner !== undefined && { owner: roomOwner }),
    ...(password !== '' && { password }),
    ...(relays !== null && { relays }),
    ...(meet === 'anywhere' && { meet }),
  })
  trackConnectionStatus(joined, { meetsAnywhere: meet === 'anywhere' })
  return joined
}

/** Whether the room looks for peers outside of this browser. */
export async function usesServers({ relays, meet }: Pick<RoomAttributes, 'relays' | 'meet'>): Promise<boolean> {
  const { relayMetaName } = await import('../../network/room/site.ts')
  return meet === 'anywhere' || relays !== null || document.querySelector(`meta[name="${relayMetaName}"]`) !== null
}
