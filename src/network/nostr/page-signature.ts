// Proves that a page's Nostr key belongs to a peer. Without it, anyone could announce that peer's ID and receive its
// messages.

import type { PrivateKey } from '@libp2p/interface'
import type { PeerId } from '../../engine/core/ids.ts'
import { record, textOf } from '../../engine/core/schema.ts'
import { encodeWithSchema } from '../encoding/schema-codec.ts'
import { isSignedBy } from '../identity/ed25519-key-pair.ts'

export const signatureBytes = 64

const signedPage = record({
  purpose: textOf(32),
  rendezvousId: textOf(64),
  publicKey: textOf(64),
})

export interface SignedPage {
  readonly rendezvousId: string
  /** The Nostr key of the page. */
  readonly publicKey: string
}

export const signPage = async (page: SignedPage, privateKey: PrivateKey): Promise<Uint8Array> =>
  await privateKey.sign(encodeSignedPage(page))

export const isPageOf = async (peer: PeerId, page: SignedPage, signature: Uint8Array): Promise<boolean> =>
  page.publicKey.length === 64 && (await isSignedBy(peer, encodeSignedPage(page), signature))

const encodeSignedPage = (page: SignedPage): Uint8Array =>
  encodeWithSchema(signedPage, { purpose: 'tabswarm nostr page 1', ...page })
