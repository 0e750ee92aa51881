// Joins the room in the page's link, or creates one. The link holds everything, so it serves as an invitation and
// survives a reload.

import { type CommonJoinOptions, joinRoom, linkFields, type Room, roomLink } from 'tabswarm'
import { ask } from './dialogs.ts'
import { text } from './messages.ts'

const names = ['Ana', 'Ben', 'Cleo', 'Davi', 'Eva', 'Finn', 'Gia', 'Hugo', 'Iris', 'Jo', 'Kai', 'Lia', 'Mia', 'Noa']
const randomName = () => `${names[Math.floor(Math.random() * names.length)]} ${10 + Math.floor(Math.random() * 90)}`

/** `crypto.randomUUID` is missing on plain HTTP, which is how a relay on your network serves the page. */
const randomId = () => crypto.getRandomValues(new BigUint64Array(2)).reduce((id, part) => id + part.toString(36), '')

export async function openRoom<Presence>(options: CommonJoinOptions<Presence> = {}): Promise<Room<Presence>> {
  // Pasting another invitation into the address bar changes only the fragment, which does not load the page again.
  addEventListener('hashchange', () => location.reload())
  const isNew = location.hash === ''
  const needsConsent = linkField('meet') === 'anywhere'
  const room = await joinRoom({
    ...options,
    ...(isNew ? { room: randomId() } : { link: location.href }), // A damaged link throws a RoomLinkError.
    // Without consent, this tab still meets the browser's other tabs.
    ...(needsConsent && ((await mayUsePublicServers()) ? { meet: 'anywhere' } : { relays: [] })),
    name: sessionStorage.getItem('example name') ?? randomName(),
  })
  if (isNew) history.replaceState(null, '', new URL(roomLink(room)).hash)
  rename(room, room.name)
  return room
}

export function rename(room: Room, name: string): void {
  room.setName(name)
  sessionStorage.setItem('example name', name)
}

export const linkField = (name: string) => linkFields(location.href).get(name)

export function setLinkField(name: string, value: string): void {
  const fields = linkFields(location.href)
  fields.set(name, value)
  history.replaceState(null, '', `#${fields}`)
}

/** On `localhost`, `roomLink` switches to the address that other devices can reach. We add the app's own fields. */
export const invitationLink = (room: Room): URL =>
  Object.assign(new URL(roomLink(room)), { search: '', hash: location.hash })

export const hasRelay = (room: Room) => Boolean(room.address?.relays.length)

const consentKey = () => `example public servers ${linkField('room')}`

/** Public servers belong to third parties, so a link alone must not make the page contact them. */
export async function mayUsePublicServers(): Promise<boolean> {
  if (localStorage.getItem(consentKey()) !== null) return true
  if (!(await ask(text.publicServersTitle, text.publicServers, text.usePublicServers))) return false
  localStorage.setItem(consentKey(), 'yes')
  return true
}
