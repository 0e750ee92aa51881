// Draws each replica's log with its epoch or lag, and each client's latest response. Hues identify authors.
// A chain is drawn from its head down to its tail, below its master.

import {
  type DiagramCell,
  type DiagramNode,
  type DisplayNames,
  type Hue,
  type NodeMoment,
  type PeerId,
  type ProtocolDiagram,
  type RequestId,
  rowsByPartition,
} from '../../protocol.ts'
import { leaderFollowerDecisions } from './decision-functions.ts'
import type { LeaderFollowerNode } from './node-state.ts'
import type { LeaderFollowerOptions } from './options.ts'
import type { Chain, LeaderFollower } from './schemas.ts'

/** The diagram's labels. Other views share them. */
export const names: DisplayNames = {
  leads: 'leader',
  copies: 'follower',
  asleep: 'paused',
  logs: 'The log on each replica',
  partition: 'network partition',
  isSaved: 'write {number} acknowledged',
  waits: 'waiting',
  sees: 'read up to {count}',
  lost: 'lost',
  outOfSync: 'out of sync',
  inEpoch: 'epoch {number}',
  lag: 'lag: {count}',
  acks: 'ACKs: {count}/{needed}',
  copy: 'REPLICATE',
  forward: 'FORWARD',
  reachedTail: 'ACK',
  master: 'master',
  head: 'head',
  middle: 'middle',
  tail: 'tail',
  headAndTail: 'head and tail',
  joining: 'joining',
  removed: 'not in the chain',
  formerTail: 'acts as the tail',
  unacknowledged: 'unacked: {count}',
  refused: 'refused',
}

const authorHues: readonly Hue[] = ['green', 'blue', 'vermillion', 'purple']

/** Any more would not fit. */
const [entriesShownMax, peopleMax] = [8, 4]

interface Person {
  readonly name: string
  readonly requestId: RequestId
  /** The client's latest response: the position of its write, or how many writes it read. */
  told: { readonly phrase: 'isSaved' | 'sees' | 'refused'; readonly count: number } | null
}

interface People {
  /** The most recent clients. */
  asked: readonly Person[]
  /** The author of each acknowledged write, by log position. */
  readonly saved: Map<number, string>
  /** In the order of their first write. */
  readonly authors: string[]
}

export const diagram: ProtocolDiagram<LeaderFollower, LeaderFollowerNode, People> = {
  memory: () => ({ asked: [], saved: new Map(), authors: [] }),

  observe(people, event) {
    if (event.type !== 'step') return
    const { input, effects } = event
    if (input.type === 'request' && input.request.type !== 'promote') {
      const name = input.request.type === 'read' ? input.request.reader : input.request.author
      const others = people.asked.filter(other => other.name !== name).slice(1 - peopleMax)
      if (input.request.type === 'write' && !people.authors.includes(name)) people.authors.push(name)
      people.asked = [...others, { name, requestId: input.requestId, told: null }]
    }
    for (const effect of effects) {
      const person = 'requestId' in effect && people.asked.find(({ requestId }) => requestId === effect.requestId)
      if (person && effect.type === 'refuse') person.told = { phrase: 'refused', count: 0 }
      if (!person || effect.type !== 'respond') continue
      const { response } = effect
      person.told = Array.isArray(response)
        ? { phrase: 'sees', count: response.length }
        : { phrase: 'isSaved', count: response as number }
      if (person.told.phrase === 'isSaved') people.saved.set(person.told.count, person.name)
    }
  },

  draw(moment) {
    const { nodes, memory, text } = moment
    const { authors } = memory
    const hueOf = (author: string): Hue => authorHues[authors.indexOf(author) % authorHues.length]!
    const countMax = Math.max(memory.saved.size, ...nodes.map(({ state }) => state?.saved.log.length ?? 0))
    const first = Math.max(0, countMax - entriesShownMax)
    const indexes = Array.from({ length: countMax - first }, (_, place) => first + place)
    const chain = latestChainOf(nodes)
    const master = chain && nodes.find(({ state }) => state?.isMaster)?.id
    // Servers outside the chain come last.
    const placeOf = (id: PeerId) => (chain?.servers.includes(id) ? chain.servers.indexOf(id) : nodes.length)
    const replicas = nodes.filter(({ id }) => id !== master).toSorted((a, b) => placeOf(a.id) - placeOf(b.id))
    const messages = moment.messages.flatMap(({ body, ...message }) => {
      const hasEntries = 'entries' in body && body.entries.length > 0
      // The author's hue sets a forwarded write apart from the chain's links.
      if (hasEntries && body.type === 'forward')
        return [{ ...message, text: text(body.type), hue: hueOf(body.entries.at(-1)!.author) }]
      return hasEntries || body.type === 'reachedTail' ? [{ ...message, text: text(body.type) }] : []
    })
    // A gray arrow leads from each server to its successor, unless the link is broken or carries a message.
    const idleLinks = (chain?.servers.slice(1) ?? [])
      .map((to, place) => ({ id: 'link', from: chain!.servers[place]!, to }))
      .filter(({ from, to }) => {
        const ends = [from, to]
        return (
          !nodes.some(({ id, status }) => status === 'down' && ends.includes(id)) &&
          moment.partitions.every(group => group.includes(from) === group.includes(to)) &&
          ![...messages, ...moment.cutLinks].some(other => ends.includes(other.from) && ends.includes(other.to))
        )
      })
    return {
      node({ id, status, state }) {
        if (state === undefined) return {}
        if (chain !== undefined) return signInChain(id, state, chain)
        const { epoch, log } = state.saved
        if (epoch.leader === id)
          return { role: 'leader', caption: text('leads'), detail: text('inEpoch', { number: epoch.number }) }
        const leader = nodes.find(node => node.id === epoch.leader)?.state
        const lag = Math.max(0, (leader?.saved.log.length ?? 0) - log.length)
        const role = leader?.leftBehind.has(id) ? 'outOfSync' : status === 'paused' ? 'asleep' : 'copies'
        return { caption: text(role), detail: text('lag', { count: lag }) }
      },

      cluster: signs => ({
        type: 'column',
        parts: [
          { type: 'nodes', nodes: [...signs.filter(({ id }) => id === master), ...memory.asked.map(personOf)] },
          {
            type: 'cells',
            label: text('logs'),
            columns: indexes.map(index => `${index + 1}`),
            rows: rowsByPartition({ nodes: replicas, partitions: moment.partitions }, text('partition'), node => [
              { header: signs.find(({ id }) => id === node.id)!, cells: indexes.map(index => cellAt(node, index)) },
            ]),
            messages: [...idleLinks, ...messages],
          },
        ],
      }),
    }

    function signInChain(id: PeerId, { saved }: LeaderFollowerNode, chain: Chain): Omit<DiagramNode, 'id'> {
      if (id === master) return { caption: text('master'), detail: chain.servers.join(' → ') }
      if (!chain.servers.includes(id)) {
        const isUnaware =
          saved.chain?.servers.at(-1) === id && moment.nodes.some(node => node.id === id && node.status !== 'down')
        return { fill: 'absent', caption: text('removed'), ...(isUnaware && { detail: text('formerTail') }) }
      }
      const [isHead, isTail] = [chain.servers[0] === id, chain.servers.at(-1) === id]
      const role = isHead ? (isTail ? 'headAndTail' : 'head') : isTail ? 'tail' : 'middle'
      const count = saved.log.length - saved.confirmedCount
      return {
        ...(isHead && { role: 'leader' }),
        caption: text(chain.joining === id ? 'joining' : role),
        detail: text('unacknowledged', { count }),
      }
    }

    function personOf({ name, told }: Person): DiagramNode {
      const person = { id: name, role: 'client' } as const
      if (told === null) return { ...person, fill: 'empty', caption: text('waits') }
      const hue = authors.includes(name) ? { hue: hueOf(name) } : {}
      return { ...person, ...hue, caption: text(told.phrase, { count: told.count, number: told.count }) }
    }

    function cellAt(node: NodeMoment<LeaderFollowerNode>, index: number): DiagramCell | null {
      const { id, status, state, previousState } = node
      const entry = state?.saved.log[index]
      const saved = memory.saved.get(index + 1)
      const isLeader = chain === undefined && state?.saved.epoch.leader === id
      if (entry === undefined) {
        const isLost = status !== 'down' && (isLeader || chain?.servers[0] === id) && saved !== undefined
        return isLost ? { text: saved, hue: hueOf(saved), status: 'lost', detail: text('lost') } : null
      }
      if (status === 'down') return { text: entry.author, status: 'unavailable' }
      const before = previousState?.saved.log[index]
      return {
        text: entry.author,
        hue: hueOf(entry.author),
        status: (chain === undefined ? saved !== undefined : index < state!.saved.confirmedCount)
          ? 'committed'
          : 'pending',
        isChanged: previousState !== undefined && before?.author !== entry.author,
        ...(before === undefined || before.author === entry.author ? {} : { previous: before.author }),
        ...(isLeader && saved === undefined && { detail: acksOf(state!, index) }),
      }
    }

    /** How many followers have stored a pending write, out of the number that the leader is waiting for. */
    function acksOf({ saved, copiedCounts, leftBehind }: LeaderFollowerNode, index: number): string {
      const { waitFor } = moment.options as LeaderFollowerOptions
      const followerCount = nodes.length - 1 - leftBehind.size
      const needed = leaderFollowerDecisions.copiesNeeded(waitFor, saved.log[index]!, followerCount)
      return text('acks', { count: [...copiedCounts.values()].filter(count => count > index).length, needed })
    }
  },
}

/** Returns the newest configuration that any node knows, or undefined in the leader topology. */
const latestChainOf = (nodes: readonly NodeMoment<LeaderFollowerNode>[]): Chain | undefined =>
  nodes.flatMap(({ state }) => state?.saved.chain ?? []).toSorted((a, b) => b.number - a.number)[0]
