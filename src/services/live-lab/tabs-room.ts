// The tabs of one browser find each other's live run through Web Locks. The room lasts only as long as a tab is in it,
// so the next visit starts a new run instead of resuming one whose tabs are long gone.

import { randomId } from '../../network/identity/random-id.ts'

const lockPrefixOf = (protocol: string): string => `tabswarm live lab ${protocol} `

/** The room in which another tab is running this lab, or else a new one. */
export async function findTabsRoom(protocol: string): Promise<string> {
  const prefix = lockPrefixOf(protocol)
  const locks = await navigator.locks?.query().catch(() => undefined)
  return locks?.held?.find(({ name }) => name?.startsWith(prefix))?.name?.slice(prefix.length) ?? randomId()
}

/** Lets other tabs find the room until the signal aborts. Without locks, they can still follow its link. */
export function announceTabsRoom(protocol: string, room: string, signal: AbortSignal): void {
  const untilAborted = () => signal.aborted || new Promise(resolve => signal.addEventListener('abort', resolve))
  navigator.locks?.request(lockPrefixOf(protocol) + room, { mode: 'shared' }, untilAborted).catch(() => {})
}
