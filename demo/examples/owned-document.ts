// Document with an owner: separate links for the owner, for writers and for readers. Secret keys are fields of the room
// link, so they are never sent to a server.

import type { SwarmEditor } from '../../src/elements/documents/editor/swarm-editor.ts'
import { randomId } from '../../src/network/identity/random-id.ts'
import { linkFields, withLinkFields } from '../../src/network/room/link.ts'

const documentName = 'notice'

export function showOwnedDocument(section: HTMLElement): void {
  const owner = new URL(location.href).searchParams.get('owner')
  const shown = linkFields(location.href)
  const [secret, grant] = [shown.get('secret'), shown.get('grant')]
  section.querySelector('button')!.onclick = () => void createOwnedDocument()
  if (owner === null) return
  const editor = document.createElement('swarm-editor') as SwarmEditor
  editor.setAttribute('document', documentName)
  editor.setAttribute('owner', owner)
  editor.permit = secret === null ? null : { secretKey: secret, ...(grant !== null && { grant }) }
  section.append(editor)
  document.querySelector('form.room')!.after(section) // the URL asks for this document
  section.scrollIntoView()
  if (secret !== null && grant === null) void showAccessLinks(section, secret)
}

/** Creates a text that the user owns, in the room of this page or in a new one. */
async function createOwnedDocument(): Promise<void> {
  const { newDocumentKeys } = await import('../../src/services/documents/write-permission.ts')
  const { secretKey, publicKey } = newDocumentKeys()
  const room = linkFields(location.href).get('room') ?? randomId() + randomId()
  const address = linkWith({ room, secret: secretKey })
  address.searchParams.set('owner', publicKey)
  location.assign(address)
}

/** This page's link, with another write permit or none. */
function linkWith(changes: { readonly room?: string; readonly secret?: string; readonly grant?: string }): URL {
  const fields = linkFields(location.href)
  for (const name of ['secret', 'grant']) fields.delete(name)
  for (const [name, value] of Object.entries(changes)) fields.set(name, value)
  return withLinkFields(location.href, fields)
}

async function showAccessLinks(section: HTMLElement, secret: string): Promise<void> {
  const { grantWriting, newDocumentKeys } = await import('../../src/services/documents/write-permission.ts')
  const writer = newDocumentKeys()
  const linkOf = (kind: string) => section.querySelector<HTMLAnchorElement>(`a.${kind}`)!
  linkOf('reader').href = linkWith({}).href
  try {
    const grant = grantWriting({ name: documentName, secretKey: secret, writerKey: writer.publicKey })
    linkOf('writer').href = linkWith({ secret: writer.secretKey, grant }).href
  } catch {
    return // invalid secret: the editor shows the error
  }
  section.querySelector<HTMLElement>('.links')!.hidden = false
}
