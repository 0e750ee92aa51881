// The scripts that steer a Raft cluster into each difficult situation, whichever nodes it happens to elect.
//
// A script may wait indefinitely for a leader or a commit, because a liveness property is violated if it waits too long.

import type { PeerId } from '../../engine/core/ids.ts'
import type { ScriptedCluster, ScriptSteps } from '../../lab/adaptive-script.ts'
import { connectOnly, injectAt, othersThan, separate, stop } from '../shared/adaptive-faults.ts'
import { electionMsMax, responseMsMax } from './liveness.ts'
import type { Raft } from './schema.ts'

type Cluster = ScriptedCluster<Raft>
type Interlude = (voters: PeerId[]) => ScriptSteps

/** Longer than any election timeout that the handout allows. */
const timeoutMs = 700
/** Long enough for a heartbeat and its reply, and for messages in flight to arrive. */
const settleMs = 150
const resubmitMs = 500
/** The latency while a script steps through an election, so that it knows when each message arrives. */
const hopMs = 10

/** The announced leaders, ending with the one that has the highest term. */
const leadersOf = ({ emitted }: Cluster): PeerId[] =>
  emitted
    .flatMap(({ node, event }) => (event.type === 'leader' ? { node, term: event.term } : []))
    .sort((left, right) => left.term - right.term)
    .map(({ node }) => node)

function* leaderAmong(cluster: Cluster, nodes = cluster.members): ScriptSteps<PeerId> {
  yield { until: () => nodes.includes(leadersOf(cluster).at(-1)!) }
  return leadersOf(cluster).at(-1)!
}

function* settledLeader(cluster: Cluster): ScriptSteps<PeerId> {
  yield* leaderAmong(cluster)
  yield { forMs: settleMs }
  return yield* leaderAmong(cluster)
}

/** Ends a round. */
function* heal(cluster: Cluster): ScriptSteps {
  cluster.inject({ type: 'heal' })
  yield { forMs: timeoutMs }
}

const delay = (cluster: Cluster, byMs: number, from: PeerId | null = null, to: PeerId | null = null): void =>
  cluster.inject({ type: 'delay', lowMs: byMs, highMs: byMs, from, to })

/**
 * Submits commands such as c7-483. The sequence number makes each one unique, so solutions need not detect duplicates,
 * and the random suffix keeps a follower from guessing it.
 */
class Client {
  readonly #cluster: Cluster
  #count = 0
  #lastCommand = ''

  constructor(cluster: Cluster) {
    this.#cluster = cluster
  }

  submit(node: PeerId) {
    this.#lastCommand = `c${++this.#count}-${this.#cluster.random.between(100, 999)}`
    return this.#cluster.request(node, { type: 'submit', command: this.#lastCommand })
  }

  /** Submits commands until a leader among these nodes commits one, and returns that leader. */
  *commit(nodes = this.#cluster.members): ScriptSteps<PeerId> {
    const calls: ReturnType<Cluster['request']>[] = []
    const isCommitted = () => calls.some(({ outcome }) => outcome?.type === 'answered')
    while (!isCommitted()) {
      calls.push(this.submit(yield* leaderAmong(this.#cluster, nodes)))
      yield { forMs: resubmitMs, until: isCommitted }
    }
    return yield* leaderAmong(this.#cluster, nodes)
  }

  /** Ends the test once every node has applied a new command. */
  *finish(): ScriptSteps {
    const { emitted, members } = this.#cluster
    const commands = new Set<string | null>()
    const hasApplied = (member: PeerId) =>
      emitted.some(({ node, event }) => node === member && event.type === 'apply' && commands.has(event.command))
    while (!members.every(hasApplied)) {
      yield* this.commit()
      commands.add(this.#lastCommand)
      yield { forMs: resubmitMs, until: () => members.every(hasApplied) }
    }
    stop(this.#cluster)
  }
}

export function* reelection(cluster: Cluster): ScriptSteps {
  for (const minoritySize of [1, 2]) {
    const leader = yield* settledLeader(cluster)
    const majority = othersThan(cluster, leader).slice(minoritySize - 1)
    separate(cluster, majority)
    yield* leaderAmong(cluster, majority)
    yield* heal(cluster)
  }
  // No side has a majority, so nobody may win. Afterward, the candidates must agree on a term again.
  const leader = yield* settledLeader(cluster)
  const followers = othersThan(cluster, leader)
  cluster.inject({ type: 'partition', groups: [followers.slice(0, 2), followers.slice(2)] })
  yield { forMs: 2 * timeoutMs }
  connectOnly(cluster, followers.slice(1))
  yield* leaderAmong(cluster, followers)
  yield* heal(cluster)
  stop(cluster)
}

/** Every follower's timer expires during a pause, so they all become candidates at the same instant. */
function* simultaneousCandidates(cluster: Cluster): ScriptSteps {
  const followers = othersThan(cluster, yield* settledLeader(cluster))
  separate(cluster, followers)
  yield { forMs: 20 }
  injectAt(cluster, 'pause', followers)
  yield { forMs: timeoutMs }
  injectAt(cluster, 'resume', followers)
  yield* leaderAmong(cluster, followers)
  yield* heal(cluster)
}

/** A node sleeps through an election, and then asks the winner's voters for their votes in the same term. */
function* lateCandidate(cluster: Cluster, afterElection: Interlude): ScriptSteps {
  const [late, ...awake] = othersThan(cluster, yield* settledLeader(cluster)) as [PeerId, ...PeerId[]]
  connectOnly(cluster, awake)
  yield { forMs: 20 }
  injectAt(cluster, 'pause', [late])
  yield* electWithout(cluster, late, awake, afterElection)
}

/** Lets the other nodes elect a leader, and then resumes the late candidate among the winner's voters. */
function* electWithout(cluster: Cluster, late: PeerId, awake: PeerId[], afterElection: Interlude): ScriptSteps {
  const winner = yield* leaderAmong(cluster, awake)
  const voters = awake.filter(node => node !== winner)
  yield* afterElection(voters)
  connectOnly(cluster, [late, ...voters])
  injectAt(cluster, 'resume', [late])
  yield* leaderAmong(cluster, [late, ...voters])
  yield* heal(cluster)
}

/**
 * Isolates every node, and leaves the first `count` of the returned followers paused with an expired election timer.
 * The others are ready to vote for them.
 *
 * That takes different timing with PreVote, where voters refuse until they have lost their leader. Without it, they
 * would move on to later terms in that time. A script cannot tell which design it faces, so it tries both.
 */
function* prepareCandidates(cluster: Cluster, count: number, expectsPreVote: boolean): ScriptSteps<PeerId[]> {
  const leader = yield* settledLeader(cluster)
  const followers = othersThan(cluster, leader)
  connectOnly(cluster, [leader, ...followers.slice(count)])
  yield { forMs: 20 }
  injectAt(cluster, 'pause', followers.slice(0, count))
  yield { forMs: timeoutMs }
  connectOnly(cluster, [leader])
  yield { forMs: expectsPreVote ? timeoutMs : 20 }
  delay(cluster, hopMs)
  return followers
}

/** Two candidates that cannot hear each other ask the same voters, before either can send them an entry. */
function* rivalCandidates(cluster: Cluster, expectsPreVote: boolean): ScriptSteps {
  const followers = yield* prepareCandidates(cluster, 2, expectsPreVote)
  const [one, other] = followers as [PeerId, PeerId]
  connectOnly(cluster, followers)
  cluster.inject({ type: 'cut', from: one, to: other })
  cluster.inject({ type: 'cut', from: other, to: one })
  injectAt(cluster, 'resume', [one, other])
  yield { forMs: settleMs }
  yield* heal(cluster)
}

/** A candidate's votes arrive during its next election, whose term another node wins. */
function* delayedVotes(cluster: Cluster, expectsPreVote: boolean): ScriptSteps {
  const followers = yield* prepareCandidates(cluster, 1, expectsPreVote)
  const [candidate, ...voters] = followers as [PeerId, ...PeerId[]]
  connectOnly(cluster, followers)
  injectAt(cluster, 'resume', [candidate])
  // The requests for votes are now halfway to the voters.
  yield { forMs: (expectsPreVote ? 2.5 : 0.5) * hopMs }
  delay(cluster, timeoutMs + 5 * hopMs, null, candidate)
  yield { forMs: hopMs }
  injectAt(cluster, 'pause', [candidate])
  // With PreVote, the candidate needs the voters' consent to start its next election, so they must remain leaderless.
  connectOnly(cluster, expectsPreVote ? [candidate] : voters)
  delay(cluster, hopMs, null, candidate)
  yield { forMs: timeoutMs }
  if (expectsPreVote) connectOnly(cluster, followers)
  injectAt(cluster, 'resume', [candidate])
  yield { forMs: 1.5 * hopMs }
  connectOnly(cluster, voters)
  yield { forMs: settleMs }
  yield* leaderAmong(cluster, voters)
  yield* heal(cluster)
}

/** Like `lateCandidate`, but the node falls asleep with the replies to its PreVote on their way. */
function* interruptedCandidate(cluster: Cluster, afterElection: Interlude): ScriptSteps {
  const followers = yield* prepareCandidates(cluster, 1, true)
  const [late, ...awake] = followers as [PeerId, ...PeerId[]]
  connectOnly(cluster, followers)
  injectAt(cluster, 'resume', [late])
  yield { forMs: 1.8 * hopMs }
  injectAt(cluster, 'pause', [late])
  connectOnly(cluster, awake)
  yield* electWithout(cluster, late, awake, afterElection)
}

export function* contestedElections(cluster: Cluster): ScriptSteps {
  for (let round = 0; round < 2; round++) {
    yield* simultaneousCandidates(cluster)
    yield* lateCandidate(cluster, function* () {
      yield { forMs: timeoutMs }
    })
  }
  for (const expectsPreVote of [false, true]) {
    yield* rivalCandidates(cluster, expectsPreVote)
    yield* delayedVotes(cluster, expectsPreVote)
  }
  stop(cluster)
}

export function* replication(cluster: Cluster): ScriptSteps {
  const client = new Client(cluster)
  yield* client.commit()
  yield { forMs: Math.max(0, electionMsMax + settleMs - cluster.nowMs) }
  const leader = yield* client.commit()
  for (const follower of othersThan(cluster, leader)) client.submit(follower)
  for (let count = 0; count < 10; count++) {
    client.submit(leader)
    yield { forMs: cluster.random.between(0, 5) }
  }
  yield { forMs: responseMsMax }
  yield* client.finish()
}

/** A follower misses some commits, and is then the first to ask for votes (§5.4.1). */
function* laggingCandidate(cluster: Cluster, client: Client): ScriptSteps {
  const [lagging, ...others] = othersThan(cluster, yield* client.commit()) as [PeerId, ...PeerId[]]
  separate(cluster, [lagging])
  yield { forMs: 20 }
  injectAt(cluster, 'pause', [lagging])
  yield { forMs: timeoutMs }
  const leader = yield* client.commit()
  const majority = [lagging, ...others.filter(node => node !== leader).slice(0, 2)]
  connectOnly(cluster, majority)
  injectAt(cluster, 'resume', [lagging])
  yield* client.commit(majority)
  yield* heal(cluster)
}

/** A leader in a minority grows a long log that must lose to a shorter one with a later term. */
function* deposedLeader(cluster: Cluster, client: Client): ScriptSteps {
  const oldLeader = yield* client.commit()
  const [follower, ...majority] = othersThan(cluster, oldLeader) as [PeerId, ...PeerId[]]
  separate(cluster, majority)
  for (let count = 0; count < 4; count++) client.submit(oldLeader)
  const newLeader = yield* client.commit(majority)
  const mixed = [oldLeader, follower, majority.find(node => node !== newLeader)!]
  connectOnly(cluster, mixed)
  yield* client.commit(mixed)
  yield* heal(cluster)
}

/** A follower's acknowledgments arrive after their entries have been overwritten and their leader has been reelected. */
function* delayedAcknowledgments(cluster: Cluster, client: Client): ScriptSteps {
  const lateByMs = 5_000
  const leader = yield* client.commit()
  const [follower, ...majority] = othersThan(cluster, leader) as [PeerId, ...PeerId[]]
  separate(cluster, majority)
  for (let count = 0; count < 8; count++) client.submit(leader)
  // A pipelining leader needs prompt replies to repair entries that arrive out of order.
  yield { forMs: 5 * hopMs }
  delay(cluster, lateByMs, follower, leader)
  const arrivalMs = cluster.nowMs + lateByMs
  yield { forMs: settleMs }
  delay(cluster, hopMs, follower, leader)
  const successor = yield* client.commit(majority)
  const [informed, unaware] = majority.filter(node => node !== successor) as [PeerId, PeerId]
  // The old leader gets a commit that two other nodes miss, so it is the only one of the three that can win.
  for (const nodes of [
    [leader, successor, informed],
    [leader, follower, unaware],
  ]) {
    connectOnly(cluster, nodes)
    yield* client.commit(nodes)
  }
  yield { forMs: Math.max(0, arrivalMs - cluster.nowMs) }
  // Its next command reaches one follower. Only an old acknowledgment could make that look like a majority.
  connectOnly(cluster, [leader, unaware])
  client.submit(leader)
  yield { forMs: 2 * settleMs }
  const rest = [follower, successor, informed]
  connectOnly(cluster, rest)
  yield* client.commit(rest)
  yield* heal(cluster)
}

export function* leaderChanges(cluster: Cluster): ScriptSteps {
  const client = new Client(cluster)
  yield* laggingCandidate(cluster, client)
  yield* deposedLeader(cluster, client)
  yield* deposedLeader(cluster, client)
  yield* delayedAcknowledgments(cluster, client)
  yield* client.finish()
}

/** Old copies of a leader's messages keep arriving at the only other node that has its last commits. */
export function* staleMessages(cluster: Cluster): ScriptSteps {
  const client = new Client(cluster)
  for (let round = 0; round < 3; round++) {
    const leader = yield* client.commit()
    const followers = othersThan(cluster, leader)
    separate(cluster, [leader, followers[0]!])
    cluster.inject({ type: 'duplicate', perMille: 1000, from: leader, to: followers[0]! })
    for (let count = 0; count < 4; count++) yield* client.commit()
    separate(cluster, followers)
    yield* client.commit(followers)
    yield* heal(cluster)
  }
  yield* client.finish()
}

/** The situation in the paper's Figure 8, reduced to three nodes. */
export function* figure8(cluster: Cluster): ScriptSteps {
  const client = new Client(cluster)
  for (let round = 0; round < 2; round++) {
    const first = yield* client.commit()
    yield { forMs: settleMs }
    // Two leaders each append an entry at the same index, and neither can replicate it.
    separate(cluster, [first])
    client.submit(first)
    const second = yield* leaderAmong(cluster, othersThan(cluster, first))
    const third = othersThan(cluster, first, second)[0]!
    separate(cluster, [second])
    client.submit(second)
    // The older entry reaches a majority, but no command from the current term follows it.
    yield* leaderAmong(cluster, [first, third])
    yield { forMs: 3 * settleMs }
    // The newer entry's holder can still win an election and overwrite it.
    separate(cluster, [first])
    yield* client.commit([second, third])
    yield* heal(cluster)
  }
  yield* client.finish()
}

export function* persistence(cluster: Cluster): ScriptSteps {
  const client = new Client(cluster)
  function* restartVoters(voters: PeerId[]): ScriptSteps {
    connectOnly(cluster, voters)
    injectAt(cluster, 'crash', voters)
    yield { forMs: timeoutMs }
    injectAt(cluster, 'restart', voters)
  }
  for (let round = 0; round < 2; round++) {
    yield* lateCandidate(cluster, restartVoters)
    yield* interruptedCandidate(cluster, restartVoters)
  }
  // A bare majority commits a command, and only one of its nodes comes back after a power failure.
  for (const survivor of ['follower', 'leader']) {
    const leader = yield* client.commit()
    const followers = othersThan(cluster, leader)
    const unaware = followers.slice(2)
    injectAt(cluster, 'crash', unaware)
    yield* client.commit()
    const informed = [leader, ...followers.slice(0, 2)]
    injectAt(cluster, 'crash', informed)
    yield { forMs: settleMs }
    const restarted = [survivor === 'leader' ? leader : followers[0]!, ...unaware]
    injectAt(cluster, 'restart', restarted)
    yield* client.commit(restarted)
    injectAt(cluster, 'restart', othersThan(cluster, ...restarted))
    yield* heal(cluster)
  }
  yield* client.finish()
}

/** Mostly addresses the newest leader, but also its predecessor, which may not know that it has been replaced. */
export function* steadyCommands(cluster: Cluster): ScriptSteps {
  const client = new Client(cluster)
  yield* leaderAmong(cluster)
  for (;;) {
    const leaders = leadersOf(cluster)
    client.submit(leaders.at(-1)!)
    if (leaders.length > 1 && cluster.random.chance(0.3)) client.submit(leaders.at(-2)!)
    yield { forMs: cluster.random.between(50, 400) }
  }
}
