// Document with an owner: separate links for the owner, for writers and for readers. Secret keys are in the URL hash, which
// is never sent to a server.

import type { SwarmEditor } from '../../src/elements/documents/editor/swarm-editor.ts'

const documentName = 'notice'

export function showOwnedDocument(section: HTMLElement): void {
  const { searchParams, hash } = new URL(location.href)
  const owner = searchParams.get('owner')
  const shown = new URLSearchParams(hash.slice(1))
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
  addEventListener('hashchange', () => location.reload()) // another link has other permissions
}

/** Creates a text that the user owns, in the room of this page or in a new one. */
async function createOwnedDocument(): Promise<void> {
  const { newDocumentKeys } = await import('../../src/services/documents/write-permission.ts')
  const { secretKey, publicKey } = newDocumentKeys()
  const address = new URL(location.href)
  if (!address.searchParams.has('room')) address.searchParams.set('room', `notice ${publicKey.slice(0, 8)}`)
  address.searchParams.set('owner', publicKey)
  address.hash = `${new URLSearchParams({ secret: secretKey })}`
  location.assign(address)
}

async function showAccessLinks(section: HTMLElement, secret: string): Promise<void> {
  const { grantWriting, newDocumentKeys } = await import('../../src/services/documents/write-permission.ts')
  const writer = newDocumentKeys()
  const link = (kind: string, hash: string) => {
    const address = new URL(location.href)
    address.hash = hash
    section.querySelector<HTMLAnchorElement>(`a.${kind}`)!.href = address.href
  }
  link('reader', '')
  try {
    const grant = grantWriting({ name: documentName, secretKey: secret, writerKey: writer.publicKey })
    link('writer', `${new URLSearchParams({ secret: writer.secretKey, grant })}`)
  } catch {
    return // invalid secret: the editor shows the error
  }
  section.querySelector<HTMLElement>('.links')!.hidden = false
}
