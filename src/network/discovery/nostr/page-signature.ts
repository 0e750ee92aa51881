// Proves that a page's Nostr key belongs to a peer. Without it, anyone could announce that peer's ID and receive its
// messages.

import type { PrivateKey } from '@libp2p/interface'
import type { PeerId } from '../../../engine/core/ids.ts'
import { type Infer, record, textOf } from '../../../engine/core/schema.ts'
import { isSignedBy } from '../../base/identity/ed25519-key-pair.ts'
import { signedFormat } from '../../base/identity/signed-format.ts'

export const signatureBytes = 64

/** `publicKey` is the page's Nostr key. */
const signedPage = record({ rendezvousId: textOf(64), publicKey: textOf(64) })
export type SignedPage = Infer<typeof signedPage>

const encodeSignedPage = signedFormat('nostr page', signedPage)

export const signPage = async (page: SignedPage, privateKey: PrivateKey): Promise<Uint8Array> =>
  await privateKey.sign(encodeSignedPage(page))

export const isPageOf = async (peer: PeerId, page: SignedPage, signature: Uint8Array): Promise<boolean> =>
  page.publicKey.length === 64 && (await isSignedBy(peer, encodeSignedPage(page), signature))
