// The link that invites to a room. It says whether the room has a password, but never contains it.

import { sharedPageUrl } from './shared-page-url.ts'

export interface LinkedRoom {
  readonly name: string
  readonly hasPassword: boolean
}

export function roomLink({ name, hasPassword }: LinkedRoom): string {
  const url = sharedPageUrl()
  url.search = location.search
  url.searchParams.set('room', name)
  if (hasPassword) url.searchParams.set('protected', '1')
  else url.searchParams.delete('protected')
  url.hash = ''
  return url.href
}

export function parseRoomLink(link: string): LinkedRoom {
  const { searchParams } = new URL(link)
  return { name: searchParams.get('room') ?? '', hasPassword: searchParams.has('protected') }
}
