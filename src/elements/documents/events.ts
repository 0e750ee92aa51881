// DOM events of elements that show a shared document.

import type { Room } from '../../network/room/room.ts'
import type { DocumentStatus, DocumentWarning, SharedDocument } from '../../services/documents/public-types.ts'

export interface DocumentEventDetails {
  /** The document is open: `document` can be bound to other components; `room` is null without a room. */
  'swarm-document-opened': { readonly document: SharedDocument; readonly room: Room | null }
  'swarm-document-status': DocumentStatus
  /** A full disk, a malicious peer, or an edit without permission. */
  'swarm-document-warning': DocumentWarning
  'swarm-document-closed': { readonly document: string }
}

export function dispatchDocumentEvent<Name extends keyof DocumentEventDetails>(
  from: HTMLElement,
  name: Name,
  detail: DocumentEventDetails[Name],
): void {
  from.dispatchEvent(new CustomEvent(name, { detail, bubbles: true, composed: true }))
}

declare global {
  interface HTMLElementEventMap extends DocumentEventMap {}
}

/** @public The generated types of `tabswarm/elements` import this. */
export type DocumentEventMap = {
  readonly [Name in keyof DocumentEventDetails]: CustomEvent<DocumentEventDetails[Name]>
}
