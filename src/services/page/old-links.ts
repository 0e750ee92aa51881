// Earlier releases put a room in the query string, in several formats. This is the only code that still knows them.

import { splitFragment, withLinkFields } from '../../network/room/link.ts'

const meetByRunOn = new Map([
  ['tabs', 'tabs'],
  ['anywhere', 'anywhere'],
])

/** Moves `?room=`, `?swarm=` or `?class=` and their companions into the fragment. Other URLs come back unchanged. */
export function convertOldLink(link: string | URL): URL {
  const url = new URL(link)
  const query = url.searchParams
  const { fields } = splitFragment(url)
  const [owner, runOn] = [query.get('class'), query.get('run-on')]
  const room = owner ? 'class' : query.get('swarm') || query.get('room')
  const meet = meetByRunOn.get(runOn ?? '') ?? (query.get('meet') === 'anywhere' ? 'anywhere' : null)
  // A share link opens a simulation, whatever room its page was in.
  if ((!room && meet !== 'anywhere') || fields.has('swarm-lab')) return url
  const lab = runOn === null ? null : (query.get('protocol') ?? query.get('lab'))
  const converted = Object.entries({ room, meet, owner, protected: query.has('protected') ? '1' : null, lab })
  const added = fields.has('room') ? [] : converted.filter((field): field is [string, string] => Boolean(field[1]))
  for (const name of ['room', 'swarm', 'class', 'run-on', 'meet', 'protected']) query.delete(name)
  return withLinkFields(url, new URLSearchParams([...added, ...fields]))
}
