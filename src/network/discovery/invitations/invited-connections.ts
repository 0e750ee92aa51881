// Creates and accepts invitations, and keeps the connections that result from them.

import type { PrivateKey } from '@libp2p/interface'
import { compareBytes, utf8Encode } from '../../../engine/core/bytes.ts'
import type { PeerId } from '../../../engine/core/ids.ts'
import { sleep } from '../../base/async/sleep.ts'
import { startTimeout } from '../../base/async/unthrottled-timers.ts'
import { randomInteger } from '../../base/identity/random-id.ts'
import { FramedPort } from '../../transport/message-ports/framed.ts'
import type { NetworkAdapterListener } from '../../transport/network-adapter.ts'
import type { IceOptions } from '../../transport/webrtc/prepared-peer-connection.ts'
import { MessageForwarder } from '../message-forwarder.ts'
import { InvitationError } from './invitation-error.ts'
import { createManualConnection, type ManualConnection } from './manual-signaling.ts'
import {
  clockSkewSMax,
  decodeInvitationOrAnswer,
  encodeInvitation,
  encodeInvitationAnswer,
  type Invitation,
  type InvitationAnswer,
  type InvitationTerms,
} from './text-format.ts'

/** An invitation that is not answered within this time expires, and its connection is closed. */
export const invitationLifetimeS = 600
/** Invitations without an answer, and answers whose connection is not open yet. */
export const pendingInvitationsMax = 16
/** Time limit for the connection to open once the answer is accepted. */
export const invitedConnectTimeoutMs = 15_000

export interface InvitationOptions {
  readonly self: PeerId
  readonly privateKey: PrivateKey
  readonly room: string
  readonly ice?: IceOptions
  /** Default: WebRTC. */
  readonly createConnection?: (ice: IceOptions) => ManualConnection
  readonly now?: () => number
}

interface PendingInvitation {
  readonly terms: InvitationTerms
  readonly connection: ManualConnection
  readonly cancelExpiry: () => void
}

export class InvitedConnections {
  readonly #options: InvitationOptions
  readonly #forwarder: MessageForwarder
  readonly #ports = new Map<PeerId, FramedPort>()
  readonly #pendingInvitations = new Map<number, PendingInvitation>()
  readonly #usedInvitations = new Set<number>()
  readonly #closed: AbortSignal

  constructor(options: InvitationOptions, listener: NetworkAdapterListener, closed: AbortSignal) {
    this.#options = options
    this.#forwarder = new MessageForwarder(options.self, listener)
    this.#closed = closed
    closed.addEventListener('abort', () => this.#close())
  }

  peers(): PeerId[] {
    return this.#forwarder.peers()
  }

  send(to: PeerId, bytes: Uint8Array): Promise<void> | undefined {
    return this.#forwarder.send(to, bytes)
  }

  async invite(): Promise<string> {
    const { privateKey, room } = this.#options
    const terms = {
      session: randomInteger(32),
      room,
      expiresAtS: Math.floor(this.#nowMs() / 1000) + invitationLifetimeS,
    }
    const connection = this.#createConnection(terms)
    return await encodeInvitation(privateKey, terms, await this.#discardOnError(terms, connection.createOffer()))
  }

  async accept(text: string): Promise<string | null> {
    const decoded = await decodeInvitationOrAnswer(text)
    if ('terms' in decoded) return await this.#answerInvitation(decoded)
    await this.#acceptAnswer(decoded)
    return null
  }

  disconnect(peer: PeerId): void {
    this.#ports.get(peer)?.close()
  }

  #close(): void {
    for (const session of this.#pendingInvitations.keys()) this.#discardInvitation(session)
    for (const port of this.#ports.values()) port.close()
    this.#ports.clear()
  }

  async #answerInvitation(invitation: Invitation): Promise<string> {
    const { self, privateKey, room } = this.#options
    const { from, terms, endpoint } = invitation
    if (from === self) throw new InvitationError('own', 'invitation: created by this page')
    if (terms.room !== room) throw new InvitationError('other-room', 'invitation.room: not this room')
    if (this.#nowMs() / 1000 > terms.expiresAtS + clockSkewSMax)
      throw new InvitationError('expired', 'invitation.expiresAtS: expired')
    if (this.#pendingInvitations.has(terms.session) || this.#ports.has(from))
      throw new InvitationError('used', 'invitation: already accepted')
    const connection = this.#createConnection(terms)
    this.#usedInvitations.add(terms.session) // Otherwise the inviter could also send us an answer for it.
    const own = await this.#discardOnError(terms, connection.acceptOffer(endpoint))
    void this.#connect(terms.session, from, connection)
    return await encodeInvitationAnswer(privateKey, invitation, own)
  }

  async #acceptAnswer(answer: InvitationAnswer): Promise<void> {
    const { from, session, endpoint } = answer
    if (this.#usedInvitations.has(session)) throw new InvitationError('used', 'answer.session: already accepted')
    const pending = this.#pendingInvitations.get(session)
    if (pending === undefined || from === this.#options.self)
      throw new InvitationError('not-asked', 'answer.session: no such pending invitation')
    if (!(await answer.isSignedFor(this.#options.self, pending.terms)))
      throw new InvitationError('forged', `answer: it is not signed by ${from} for this invitation`)
    if (this.#usedInvitations.has(session)) throw new InvitationError('used', 'answer.session: already accepted')
    this.#usedInvitations.add(session)
    await pending.connection.acceptAnswer(endpoint)
    const connected = this.#connect(session, from, pending.connection)
    if (await Promise.race([connected, sleep(invitedConnectTimeoutMs, this.#closed)])) return
    this.#discardInvitation(session)
    throw new InvitationError('unreachable', `invitation: ${from} was not reached within ${invitedConnectTimeoutMs} ms`)
  }

  /** Creates a connection that is closed unless it opens before the invitation expires. */
  #createConnection(terms: InvitationTerms): ManualConnection {
    this.#closed.throwIfAborted()
    if (this.#pendingInvitations.size >= pendingInvitationsMax)
      throw new InvitationError('too-many', `${pendingInvitationsMax} invitations are open`)
    const { createConnection = createManualConnection, ice = { iceServers: [] } } = this.#options
    const connection = createConnection(ice)
    const cancelExpiry = startTimeout(invitationLifetimeS * 1000, () => this.#discardInvitation(terms.session))
    this.#pendingInvitations.set(terms.session, { terms, connection, cancelExpiry })
    return connection
  }

  /** Discarding lets the user retry, for example after connecting to a network. */
  async #discardOnError<Result>({ session }: InvitationTerms, step: Promise<Result>): Promise<Result> {
    try {
      return await step
    } catch (error) {
      this.#discardInvitation(session)
      throw error
    }
  }

  #discardInvitation(session: number): void {
    this.#pendingInvitations.get(session)?.connection.close()
    this.#removePending(session)
  }

  #removePending(session: number): void {
    this.#pendingInvitations.get(session)?.cancelExpiry()
    this.#pendingInvitations.delete(session)
  }

  /**
   * Once the connection opens, resolves to whether the peer became a neighbor. Each side first sends its ID, because an
   * attacker could re-sign two other peers' invitation and answer as its own (an unknown key-share attack, RFC 8844).
   */
  async #connect(session: number, id: PeerId, connection: ManualConnection): Promise<boolean> {
    const port = new FramedPort(await connection.port)
    const isPending = () => this.#pendingInvitations.get(session)?.connection === connection
    void port.send(utf8Encode(this.#options.self))
    return await new Promise(resolve =>
      port.listen({
        message: bytes => {
          if (isPending() && compareBytes(bytes, utf8Encode(id)) === 0) {
            this.#addNeighbor(session, id, port)
            resolve(true)
          } else if (this.#ports.get(id) !== port || !this.#forwarder.receive(id, bytes)) port.close()
        },
        closed: () => {
          if (isPending()) this.#discardInvitation(session)
          this.#removeNeighbor(id, port)
          resolve(false)
        },
      }),
    )
  }

  #addNeighbor(session: number, id: PeerId, port: FramedPort): void {
    this.#removePending(session)
    const former = this.#ports.get(id)
    this.#ports.set(id, port)
    former?.close()
    this.#forwarder.addNeighbor(id, port)
  }

  #removeNeighbor(id: PeerId, port: FramedPort): void {
    if (this.#ports.get(id) !== port) return // It was replaced, or the adapter is closed.
    this.#ports.delete(id)
    this.#forwarder.removeNeighbor(id)
  }

  #nowMs(): number {
    return (this.#options.now ?? Date.now)()
  }
}
