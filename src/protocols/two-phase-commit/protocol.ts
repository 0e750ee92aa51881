// Two-phase commit with presumed abort: all participants of a transaction commit it, or none does.
// Gray & Reuter, "Transaction Processing", 1993; Mohan, Lindsay & Obermarck, "Transaction Management in the R*
// Distributed Database Management System", 1986.

import {
  assignRoles,
  bool,
  type CallContext,
  type Durable,
  defineProtocol,
  empty,
  enumOf,
  handlersByRole,
  type Infer,
  intBetween,
  mapOf,
  nullable,
  type PeerId,
  type ProtocolSchema,
  peer,
  protocolOptions,
  type RequestId,
  record,
  setOf,
  textOf,
  uint,
  variantOf,
} from '../../protocol.ts'

const traveler = textOf(100)

const schema = {
  messages: {},
  calls: {
    /** Phase 1. The reply is the vote, and a yes vote promises to hold the lock until the outcome is known. */
    prepare: { request: { transaction: uint, traveler }, response: bool },
    decide: { request: { transaction: uint, isCommitted: bool }, response: empty },
    /** Cooperative termination: an in-doubt participant asks every other node for the decision. */
    getOutcome: { request: { transaction: uint }, response: enumOf('committed', 'aborted', 'undecided') },
  },
  timers: {
    /** Fires periodically while a participant is in doubt. */
    inDoubt: {},
  },
  requests: {
    /** Books a whole trip at the coordinator, or one resource at a participant. The reply says whether it succeeded. */
    book: { request: { traveler }, response: bool },
    /** Cancels a participant's booking. */
    cancel: { request: {}, response: empty },
  },
  events: {
    prepared: { transaction: uint, traveler },
    committed: { transaction: uint, traveler },
    aborted: { transaction: uint },
  },
  durable: variantOf({
    coordinator: {
      startCount: uint,
      /** The commit records, each with the participants that have not acknowledged it yet. */
      committed: mapOf(uint, setOf(peer)),
    },
    participant: {
      /** The client that has booked this participant's resource, or null if it is available. */
      traveler: nullable(traveler),
      /** The prepare record. While it exists, we are in doubt and the resource is locked. */
      prepared: nullable(record({ transaction: uint, traveler })),
      latestVote: uint,
      latestCommit: uint,
    },
  }),
} as const satisfies ProtocolSchema

export type TwoPhaseCommit = typeof schema

type Saved<Role> = Extract<Durable<TwoPhaseCommit>, { readonly type: Role }>

interface Coordinator {
  readonly role: 'coordinator'
  saved: Saved<'coordinator'>
  transactionCount: number
  /** Undecided transactions. They are not logged, so a crash aborts them. */
  readonly voting: Map<number, Voting>
}

interface Voting {
  readonly traveler: string
  readonly requestId: RequestId<'book'>
  readonly participants: readonly PeerId[]
  readonly yesVotes: PeerId[]
}

export interface Participant {
  readonly role: 'participant'
  saved: Saved<'participant'>
  /** The clients that are waiting for the lock. */
  readonly waiting: { readonly traveler: string; readonly requestId: RequestId<'book'> }[]
}

export type TwoPhaseCommitNode = Coordinator | Participant
type CommitContext = CallContext<TwoPhaseCommit, TwoPhaseCommitOptions, TwoPhaseCommitDecisions>

export const roles = assignRoles({ coordinator: 1, participant: 'rest' })

const options = protocolOptions({
  timeoutMs: [intBetween(1, 60_000), 500],
  /** The interval at which an in-doubt participant asks for the decision. */
  inDoubtMs: [intBetween(1, 60_000), 400],
})
export type TwoPhaseCommitOptions = typeof options.defaultOptions

type Outcome = Infer<TwoPhaseCommit['calls']['getOutcome']['response']>

const twoPhaseCommitDecisions = {
  /** A yes vote is a promise that we can commit, so the resource must be neither booked nor locked. */
  canPrepare: (isBooked: boolean, isLocked: boolean): boolean => !isBooked && !isLocked,

  /** The vote must be unanimous, because a participant that has not prepared may be unable to commit. */
  canCommit: (yesVotes: number, participants: number): boolean => yesVotes === participants,

  /** Presumed abort: a transaction with no commit record has aborted, unless we are still collecting its votes. */
  outcomeWithoutRecord: (isVoting: boolean): Outcome => (isVoting ? 'undecided' : 'aborted'),

  /** We keep the record until everyone has acknowledged it. Otherwise a late query would be answered with "aborted". */
  unconfirmedAfter: (peer: PeerId, unconfirmed: ReadonlySet<PeerId>): ReadonlySet<PeerId> =>
    new Set([...unconfirmed].filter(other => other !== peer)),

  /** A timeout reveals nothing about the decision, so we stay in doubt. This is why two-phase commit blocks. */
  outcomeFrom: (response: Outcome | null): Outcome => response ?? 'undecided',

  /** Answering "aborted" counts as a no vote, because the PREPARE may still be in flight. */
  latestVoteAfterAbort: (transaction: number, latestVote: number): number => Math.max(transaction, latestVote),

  /** A prepared transaction holds the lock, so other clients must wait. */
  mustWait: (prepared: object | null): boolean => prepared !== null,
}
export type TwoPhaseCommitDecisions = typeof twoPhaseCommitDecisions

/** Each restart begins a new range of transaction IDs, so they keep increasing without a disk write per transaction. */
const transactionsPerStartMax = 1_000_000
const waitingMax = 10

export const twoPhaseCommit = defineProtocol({
  name: 'two-phase-commit',
  schema,
  options,
  decisions: twoPhaseCommitDecisions,
  callTimeoutMs: options => options.timeoutMs,
  ...handlersByRole<TwoPhaseCommit, TwoPhaseCommitNode, CommitContext>(schema, roles, {
    coordinator: {
      start(ctx, durable = { type: 'coordinator', startCount: 0, committed: new Map() }) {
        const saved = { ...durable, startCount: durable.startCount + 1 }
        ctx.save(saved)
        for (const [transaction, unconfirmed] of saved.committed)
          for (const peer of unconfirmed) ctx.call(peer, { type: 'decide', transaction, isCommitted: true })
        return { role: 'coordinator', saved, transactionCount: 0, voting: new Map() }
      },

      onRequest: {
        book(node, { traveler }, requestId, ctx) {
          const participants = roles.in('participant', ctx.peers)
          if (participants.length === 0) return ctx.refuse(requestId, 'there are no participants')
          const transaction = node.saved.startCount * transactionsPerStartMax + node.transactionCount++
          node.voting.set(transaction, { traveler, requestId, participants, yesVotes: [] })
          for (const peer of participants) ctx.call(peer, { type: 'prepare', transaction, traveler })
        },
      },

      onReply: {
        prepare(node, vote, { peer, request: { transaction } }, ctx) {
          const voting = node.voting.get(transaction)
          if (voting === undefined) return // A no vote has already aborted the transaction.
          const { traveler, requestId, participants, yesVotes } = voting
          if (vote === true) yesVotes.push(peer)
          const isCommitted = vote === true && ctx.decisions.canCommit(yesVotes.length, participants.length)
          if (vote === true && !isCommitted) return
          node.voting.delete(transaction)
          // The commit point. Presumed abort logs nothing for an abort.
          if (isCommitted) saveUnconfirmed(node, transaction, new Set(participants), ctx)
          ctx.emit(isCommitted ? { type: 'committed', transaction, traveler } : { type: 'aborted', transaction })
          ctx.respond(requestId, isCommitted)
          for (const peer of participants) ctx.call(peer, { type: 'decide', transaction, isCommitted })
        },

        decide(node, response, { peer, request }, ctx) {
          const unconfirmed = node.saved.committed.get(request.transaction)
          if (unconfirmed === undefined) return // Presumed abort: a participant that misses the decision will query us.
          if (response === null && ctx.peers.includes(peer)) return ctx.call(peer, { ...request, type: 'decide' })
          saveUnconfirmed(node, request.transaction, ctx.decisions.unconfirmedAfter(peer, unconfirmed), ctx)
        },
      },

      onCall: {
        getOutcome(node, { transaction }, caller, ctx) {
          const isCommitted = node.saved.committed.has(transaction)
          const isVoting = node.voting.has(transaction)
          ctx.reply(caller, isCommitted ? 'committed' : ctx.decisions.outcomeWithoutRecord(isVoting))
        },
      },
    },

    participant: {
      start(ctx, durable) {
        const saved = durable ?? {
          type: 'participant',
          traveler: null,
          prepared: null,
          latestVote: 0,
          latestCommit: 0,
        }
        // A yes vote survives a crash, so we are still in doubt.
        if (saved.prepared !== null) requestOutcome(saved.prepared.transaction, ctx)
        return { role: 'participant', saved, waiting: [] }
      },

      onCall: {
        prepare(node, { transaction, traveler }, caller, ctx) {
          const { saved } = node
          if (transaction > saved.latestVote) {
            const isYes = ctx.decisions.canPrepare(saved.traveler !== null, saved.prepared !== null)
            const prepared = isYes ? { transaction, traveler } : saved.prepared
            save(node, { latestVote: transaction, prepared }, ctx)
            ctx.emit(isYes ? { type: 'prepared', transaction, traveler } : { type: 'aborted', transaction })
            if (isYes) ctx.setTimer({ type: 'inDoubt' }, ctx.options.inDoubtMs)
          }
          ctx.reply(caller, node.saved.prepared?.transaction === transaction)
        },

        decide(node, { transaction, isCommitted }, caller, ctx) {
          endTransaction(node, transaction, isCommitted, ctx)
          ctx.reply(caller, undefined)
        },

        /**
         * Another participant is in doubt. If we have not voted yet, we can abort. We must then never vote yes
         * afterward.
         */
        getOutcome(node, { transaction }, caller, ctx) {
          if (transaction > node.saved.latestVote) {
            save(node, { latestVote: ctx.decisions.latestVoteAfterAbort(transaction, node.saved.latestVote) }, ctx)
            ctx.emit({ type: 'aborted', transaction })
          }
          const { prepared, latestCommit } = node.saved
          const isUnknown = transaction === prepared?.transaction || transaction < latestCommit
          ctx.reply(caller, isUnknown ? 'undecided' : transaction === latestCommit ? 'committed' : 'aborted')
        },
      },

      onReply: {
        getOutcome(node, response, { request: { transaction } }, ctx) {
          if (node.saved.prepared?.transaction !== transaction) return // We are no longer in doubt.
          const outcome = ctx.decisions.outcomeFrom(response)
          if (outcome !== 'undecided') endTransaction(node, transaction, outcome === 'committed', ctx)
        },
      },

      onTimer: {
        inDoubt: (node, _timer, ctx) => requestOutcome(node.saved.prepared!.transaction, ctx),
      },

      onRequest: {
        book(node, { traveler }, requestId, ctx) {
          if (!ctx.decisions.mustWait(node.saved.prepared)) ctx.respond(requestId, bookPart(node, traveler, ctx))
          else if (node.waiting.length < waitingMax) node.waiting.push({ traveler, requestId })
          else ctx.refuse(requestId, 'too many are waiting')
        },

        cancel(node, _request, requestId, ctx) {
          save(node, { traveler: null }, ctx)
          ctx.respond(requestId, undefined)
        },
      },
    },
  }),
})

/** Deletes the commit record once every participant has acknowledged it, since no one will ask again. */
function saveUnconfirmed(
  node: Coordinator,
  transaction: number,
  unconfirmed: ReadonlySet<PeerId>,
  ctx: CommitContext,
): void {
  const committed = new Map(node.saved.committed).set(transaction, unconfirmed)
  if (unconfirmed.size === 0) committed.delete(transaction)
  node.saved = { ...node.saved, committed }
  ctx.save(node.saved)
}

function requestOutcome(transaction: number, ctx: CommitContext): void {
  ctx.setTimer({ type: 'inDoubt' }, ctx.options.inDoubtMs)
  for (const peer of ctx.peers) ctx.call(peer, { type: 'getOutcome', transaction })
}

function save(node: Participant, changes: Partial<Saved<'participant'>>, ctx: CommitContext): void {
  node.saved = { ...node.saved, ...changes }
  ctx.save(node.saved)
}

function endTransaction(node: Participant, transaction: number, isCommitted: boolean, ctx: CommitContext): void {
  const { prepared } = node.saved
  if (prepared?.transaction !== transaction) return // We already know the outcome, or never voted yes.
  const { traveler } = prepared
  save(node, { prepared: null, ...(isCommitted && { traveler, latestCommit: transaction }) }, ctx)
  ctx.cancelTimer({ type: 'inDoubt' })
  ctx.emit(isCommitted ? { type: 'committed', transaction, traveler } : { type: 'aborted', transaction })
  for (const { traveler, requestId } of node.waiting.splice(0)) ctx.respond(requestId, bookPart(node, traveler, ctx))
}

function bookPart(node: Participant, traveler: string, ctx: CommitContext): boolean {
  const isFree = node.saved.traveler === null
  if (isFree) save(node, { traveler }, ctx)
  return isFree
}
