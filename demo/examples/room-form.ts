// The form that enters a room and, if the user asks, copies their private documents into it. The request to copy travels
// in sessionStorage rather than in the URL, so that following a link can never publish private text.

import type { SharedDocument } from '../../src/services/documents/public-types.ts'

const copiedDocuments = ['notes', 'plan']
const copyRequestKey = 'tabswarm copy to room'

export function setUpRoomForm(form: HTMLFormElement, currentRoom: string): void {
  const roomInput = form.querySelector<HTMLInputElement>('input[name=room]')!
  const copyBox = form.querySelector<HTMLInputElement>('.copy input')!
  const isPrivate = currentRoom === ''
  roomInput.defaultValue = currentRoom // Setting the value would erase what the user typed before this script loaded.
  form.querySelector<HTMLElement>('.copy')!.hidden = !isPrivate
  form.querySelector<HTMLElement>('.private')!.hidden = isPrivate

  // A request is valid for one page load. If it lingered, it would publish what the user writes in private later.
  const requestedRoom = tabStorage()?.getItem(copyRequestKey)
  tabStorage()?.removeItem(copyRequestKey)
  if (!isPrivate && requestedRoom === currentRoom) void copyPrivateDocuments(currentRoom)

  const openDocuments = new Map<string, SharedDocument>()
  document.body.addEventListener('swarm-document-opened', ({ detail: { document: opened } }) => {
    openDocuments.set(opened.name, opened)
  })

  form.addEventListener('submit', async event => {
    event.preventDefault()
    const room = roomInput.value
    tabStorage()?.setItem(copyRequestKey, isPrivate && copyBox.checked ? room : '')
    await Promise.all([...openDocuments.values()].map(opened => opened.flush()))
    const lang = new URL(location.href).searchParams.get('lang')
    const search = `${new URLSearchParams(lang === null ? {} : { lang })}`
    location.assign(Object.assign(new URL(location.href), { search, hash: `${new URLSearchParams({ room })}` }))
  })

  // The Back button must not carry the choice over to another room. Without the back-forward cache, the box's
  // `autocomplete="off"` has the same effect.
  addEventListener('pageshow', ({ persisted }) => {
    if (!persisted) return
    copyBox.checked = false
    tabStorage()?.removeItem(copyRequestKey)
  })
}

async function copyPrivateDocuments(room: string): Promise<void> {
  const { copyPrivateDocument } = await import('./copy-private-document.ts')
  await Promise.all(copiedDocuments.map(name => copyPrivateDocument(name, room)))
}

/** Null if the browser blocks storage. */
function tabStorage(): Storage | null {
  try {
    return sessionStorage
  } catch {
    return null
  }
}
