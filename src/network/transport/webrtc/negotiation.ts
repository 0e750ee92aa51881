// Negotiates one WebRTC connection: exchanges the offer, the answer and ICE candidates until the data channel opens.

import { encodedLength } from '../../../engine/core/codec.ts'
import type { PeerId } from '../../../engine/core/ids.ts'
import type { HandshakeSignal } from '../../base/async/handshake-deadline.ts'
import type { WebRtcSetup } from '../link-report.ts'
import type { Port } from '../message-ports/message-port.ts'
import { closePeerConnection } from './close-peer-connection.ts'
import { compactSdp, expandSdp, isValidCandidate, isValidSessionDescription } from './compact-sdp.ts'
import { DataChannelPort } from './data-channel-port.ts'
import { encodeSignedStatement, isSignatureValid, type SignedStatement } from './description-signature.ts'
import type { PreparedPeerConnection } from './prepared-peer-connection.ts'
import { type SignalingMessage, signalingMessage } from './signaling-messages.ts'

/** Even a computer with VPNs and containers has only about a dozen candidates. */
export const negotiatedCandidatesMax = 32

export interface NegotiationOptions {
  readonly self: PeerId
  readonly peer: PeerId
  readonly session: number
  /** A fresh connection, which is closed if the negotiation fails. */
  readonly preparedConnection: PreparedPeerConnection
  readonly sign: (bytes: Uint8Array) => Promise<Uint8Array> | Uint8Array
  readonly send: (message: SignalingMessage) => void
  /** Aborts the negotiation; its reason is reported. */
  readonly signal: HandshakeSignal
  /** Runs when the channel opens, and `port` waits for it. `mayUseTurn` says whether either side has a TURN candidate. */
  readonly opened?: (mayUseTurn: boolean) => Promise<void>
}

/** Why a WebRTC connection failed, as a code that pages can translate. */
export type DirectConnectionFailure =
  | 'no-candidates'
  | 'turn-rejected'
  | 'unreachable'
  | 'late'
  | 'declined'
  | 'forged'
  | 'other-password'
  | 'guess-limit'
  | 'other'

/** Failures that a working TURN server would have prevented. */
const pathFailures: readonly DirectConnectionFailure[] = ['no-candidates', 'unreachable']
/** STUN's Unauthenticated (RFC 8489 §14.8) and TURN's Wrong Credentials (RFC 8656 §19). */
const credentialErrorCodes = [401, 441]

export class NegotiationError extends Error {
  override readonly name = 'NegotiationError'
  readonly failure: DirectConnectionFailure

  constructor(failure: DirectConnectionFailure, reason: string) {
    super(reason)
    this.failure = failure
  }
}

export class Negotiation {
  /** Resolves with the open port, or rejects with an error that describes the progress made. */
  readonly port: Promise<Port>
  readonly setup: WebRtcSetup
  readonly #options: NegotiationOptions
  readonly #connection: RTCPeerConnection
  #progress = 'started'
  #localCandidateCount = 0
  #remoteCandidateCount = 0
  /** Remote candidates wait until the remote description arrives, and local ones until ours has been sent. */
  #earlyRemoteCandidates: string[] = []
  #unsentLocalCandidates: string[] = []
  #isDescriptionSent = false
  #isDeclinedByPeer = false
  #hasTurnCandidate = false
  #rejectingTurnUrl: string | null = null
  #resolve!: (port: Promise<Port>) => void
  #reject!: (error: Error) => void
  #isSettled = false
  #hasRemoteDescription = false

  constructor(options: NegotiationOptions) {
    this.#options = options
    const { connection, channel } = options.preparedConnection
    this.#connection = connection
    this.setup = { connection: new WeakRef(connection), describedMs: null, descriptionBytes: 0, pathFoundMs: null }
    const port = new DataChannelPort(connection, channel)
    this.port = new Promise((resolve, reject) => {
      this.#resolve = resolve
      this.#reject = reject
    })
    channel.onopen = () =>
      this.#settle(() => this.#resolve(Promise.resolve(options.opened?.(this.#hasTurnCandidate)).then(() => port)))
    this.#connection.onicecandidateerror = ({ errorCode, url }) => {
      if (credentialErrorCodes.includes(errorCode)) this.#rejectingTurnUrl = url
    }
    this.#connection.onicecandidate = ({ candidate }) => this.#handleLocalCandidate(candidate)
    this.#connection.oniceconnectionstatechange = () => {
      if (connection.iceConnectionState === 'connected') this.setup.pathFoundMs ??= performance.now()
    }
    this.#connection.onconnectionstatechange = () => {
      if (this.#connection.connectionState === 'failed') this.fail('no pair of candidates connects', 'unreachable')
    }
    options.signal.addEventListener('abort', this.#abort)
    if (options.signal.aborted) this.#abort()
  }

  async offer(): Promise<void> {
    await this.#failOnError(async () => this.#sendDescription('offer', await this.#options.preparedConnection.offer()))
  }

  async receive(message: SignalingMessage): Promise<void> {
    if (message.type === 'end') return this.#handleEnd()
    this.#options.signal.progress?.()
    if (message.type === 'candidate') return this.#handleRemoteCandidate(message.candidate)
    if (message.type !== 'offer' && message.type !== 'answer') return
    if (this.#hasRemoteDescription) return // Ignore duplicates, or each one would be answered.
    this.#hasRemoteDescription = true
    const { description, signature } = message
    const { self, peer, session, preparedConnection } = this.#options
    const isValid = isValidSessionDescription(description)
    if (
      !isValid ||
      !(await isSignatureValid({ role: message.type, from: peer, to: self, session, description }, signature))
    ) {
      return this.fail(`the ${message.type} is not signed by ${peer}`, 'forged')
    }
    await this.#failOnError(async () => {
      await this.#connection.setRemoteDescription({ type: message.type, sdp: expandSdp(description) })
      this.#progress = `${message.type} received`
      this.#countDescription(message)
      for (const candidate of this.#earlyRemoteCandidates.splice(0)) preparedConnection.addRemoteCandidate(candidate)
      if (message.type === 'offer') await this.#sendDescription('answer', await this.#connection.createAnswer())
    })
  }

  /** An unanswered offer is lost with the connection that carried it, and waiting for it would delay the next dial. */
  signalingLost(): void {
    if (!this.#hasRemoteDescription) this.fail('the signaling connection was lost', 'late')
  }

  fail(reason: string, failure: DirectConnectionFailure = 'other'): void {
    this.#settle(() => {
      closePeerConnection(this.#connection, this.#options.preparedConnection.channel)
      const candidates = `${this.#localCandidateCount} candidates sent, ${this.#remoteCandidateCount} received`
      const details = `(${this.#progress}; ${candidates})`
      this.#reject(
        this.#rejectingTurnUrl !== null && pathFailures.includes(failure)
          ? new NegotiationError('turn-rejected', `${this.#rejectingTurnUrl} rejected the TURN credentials ${details}`)
          : new NegotiationError(failure, `${reason} ${details}`),
      )
    })
  }

  /** Without a candidate yet, waits until gathering ends, since its outcome explains the failure better. */
  #handleEnd(): void {
    this.#isDeclinedByPeer = true
    if (this.#localCandidateCount > 0 || this.#connection.iceGatheringState === 'complete')
      this.fail('the other side gave up', this.#hasTriedPaths ? 'unreachable' : 'declined')
  }

  readonly #abort = (): void =>
    this.fail(String(this.#options.signal.reason?.message ?? 'given up'), this.#hasTriedPaths ? 'unreachable' : 'late')

  /** Browsers report an ICE failure long after our timeout, so we infer it. */
  get #hasTriedPaths(): boolean {
    return this.#localCandidateCount > 0 && this.#remoteCandidateCount > 0
  }

  async #failOnError(run: () => Promise<void>): Promise<void> {
    try {
      await run()
    } catch (error) {
      this.fail((error as Error).message)
    }
  }

  async #sendDescription(role: SignedStatement['role'], own: RTCSessionDescriptionInit): Promise<void> {
    await this.#options.preparedConnection.setLocalDescription(own)
    const { self, peer, session, sign, send } = this.#options
    const description = compactSdp(own.sdp!)
    const signature = await sign(encodeSignedStatement({ role, from: self, to: peer, session, description }))
    if (this.#isSettled) return
    this.#progress = `${role} sent`
    const message = { type: role, session, description, signature }
    send(message)
    this.#countDescription(message)
    this.#isDescriptionSent = true
    for (const candidate of this.#unsentLocalCandidates.splice(0)) this.#sendCandidate(candidate)
  }

  #countDescription(message: SignalingMessage): void {
    this.setup.describedMs = performance.now()
    this.setup.descriptionBytes += encodedLength(signalingMessage, message)
  }

  #handleLocalCandidate(candidate: RTCIceCandidate | null): void {
    if (this.#isSettled) return
    if (candidate === null || candidate.candidate === '') {
      if (this.#localCandidateCount === 0) this.fail('this browser found no ICE candidates', 'no-candidates')
      return
    }
    if (this.#isDeclinedByPeer) return this.fail('the other side gave up', 'declined')
    if (this.#localCandidateCount === negotiatedCandidatesMax || !isValidCandidate(candidate.candidate)) return
    this.#localCandidateCount++
    this.#hasTurnCandidate ||= isTurnCandidate(candidate.candidate)
    if (this.#isDescriptionSent) this.#sendCandidate(candidate.candidate)
    else this.#unsentLocalCandidates.push(candidate.candidate)
  }

  #sendCandidate(candidate: string): void {
    this.#options.send({ type: 'candidate', session: this.#options.session, candidate })
  }

  #handleRemoteCandidate(candidate: string): void {
    if (this.#isSettled || this.#remoteCandidateCount === negotiatedCandidatesMax || !isValidCandidate(candidate))
      return
    this.#remoteCandidateCount++
    this.#hasTurnCandidate ||= isTurnCandidate(candidate)
    if (this.#connection.remoteDescription === null) this.#earlyRemoteCandidates.push(candidate)
    else this.#options.preparedConnection.addRemoteCandidate(candidate)
  }

  #settle(settle: () => void): void {
    if (this.#isSettled) return
    this.#isSettled = true
    this.#options.signal.removeEventListener('abort', this.#abort)
    this.#connection.onicecandidate = null
    this.#connection.onicecandidateerror = null
    this.#connection.oniceconnectionstatechange = null
    this.#connection.onconnectionstatechange = null
    settle()
  }
}

const isTurnCandidate = (candidate: string): boolean => candidate.includes(' typ relay')
