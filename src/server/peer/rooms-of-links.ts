// Turns an always-on peer's links into the rooms that it has to join. Links hold secrets, so no error quotes one.

import { roomNameLengthMax } from '../../network/app/join/join-room.ts'
import { parseOwner } from '../../network/app/join/ownership.ts'
import { joinOptionsOfLink, linkFields, parseRoomLink, RoomLinkError } from '../../network/room/link.ts'
import type { WritePermit } from '../../services/documents/write-permission.ts'

/** A `RoomLinkError` that says which of the peer's links cannot work. */
export class PeerLinkError extends RoomLinkError {
  /** The link's position in the list, starting at 0. */
  readonly linkIndex: number

  constructor(linkIndex: number, cause: Error) {
    super(cause instanceof RoomLinkError ? cause.code : 'invalid', cause.message)
    this.linkIndex = linkIndex
  }
}

export interface LinkedRoom {
  /** The position of the first link to this room. */
  readonly linkIndex: number
  readonly address: ReturnType<typeof joinOptionsOfLink>
  readonly relays: Set<string>
  readonly permits: WritePermit[]
  hasViewLink: boolean
}

/** Links to the same room are merged. The rooms are in the order of their first links. */
export function roomsOfLinks(links: readonly string[], password: string | undefined): LinkedRoom[] {
  const rooms = new Map<string, LinkedRoom>()
  function add(link: string, linkIndex: number): void {
    const named = parseRoomLink(link)
    // One password cannot be meant for all of several rooms, so it goes only to the links that ask for one.
    const takesPassword =
      links.length === 1 ? named?.key === undefined : named?.hasPassword && named.password === undefined
    const access = takesPassword && password !== undefined ? { password } : {}
    const address = { ...joinOptionsOfLink({ link, ...access }), ...access }
    if (address.room.length > roomNameLengthMax) throw new Error('The room’s name in the link is too long.')

    const place = meetingPlaceOf(address)
    const room = rooms.get(place) ?? { linkIndex, address, relays: new Set(), permits: [], hasViewLink: false }
    rooms.set(place, room)
    if (room.address.password !== address.password)
      throw new Error('An earlier link names the same room with another password. Keep only one of them.')
    for (const relay of named!.relays) room.relays.add(relay)
    room.permits.push(...permitsIn(link))
    room.hasViewLink ||= linkFields(link).has('key')
  }
  links.forEach((link, linkIndex) => {
    try {
      add(link, linkIndex)
    } catch (error) {
      throw new PeerLinkError(linkIndex, error as Error)
    }
  })
  return [...rooms.values()]
}

/** A relay cannot tell rooms apart by their passwords, and it admits an identity to a room only once. */
const meetingPlaceOf = ({ site, room, key, password, owner }: LinkedRoom['address']): string =>
  JSON.stringify([site, room.normalize('NFC'), key ?? password !== undefined, owner && parseOwner(owner).shortId])

/** A note's edit link holds its owner's secret key. Another writer's key comes with a grant. */
function permitsIn(link: string): WritePermit[] {
  const fields = linkFields(link)
  const [secretKey, grant] = [fields.get('secret'), fields.get('grant')]
  if (secretKey === null) return []
  if (/^[0-9a-f]{64}$/.test(secretKey) && (grant === null || /^[0-9a-f]{128}$/.test(grant)))
    return [{ secretKey, ...(grant !== null && { grant }) }]
  throw new Error('The key in the link is damaged. Check that you copied the whole link.')
}
