// The properties of broadcast, as defined by Hadzilacos & Toueg. All of them are checked for every algorithm, so that a
// reader can see which ones each algorithm lacks. They track causality themselves and ignore the protocol's vectors.

import {
  type ClusterView,
  completedStep,
  emitted,
  msg,
  type ObservedEvent,
  type PeerId,
  propertiesFor,
} from '../../protocol.ts'
import { type Broadcast, type BroadcastMessage, type BroadcastNode, type BroadcastOptions, isSame } from './protocol.ts'

const { safety, safetyAfterStep, liveness } = propertiesFor<Broadcast, BroadcastNode, BroadcastOptions>()

type Content = Pick<BroadcastMessage, 'sender' | 'number' | 'text'>

/** Every message that was broadcast, with the latest message from each node that happened before it. */
type Broadcasts = Map<string, { readonly text: string; readonly causes: readonly Content[] }>

const keyOf = ({ sender, number }: Pick<Content, 'sender' | 'number'>): string => `${sender} ${number}`

/**
 * We record a post before its save completes, because the save may survive a crash. If it does not, the sender's next
 * post takes the same number and replaces it.
 */
function recordBroadcast(
  broadcasts: Broadcasts,
  event: ObservedEvent<Broadcast>,
  cluster: ClusterView<BroadcastNode>,
): void {
  if (event.type !== 'step') return
  const sender = event.node
  for (const { number, text } of emitted(event.effects, 'posted')) {
    const { chat, queue } = cluster.node(sender)!.saved
    const causes = new Map<PeerId, Content>()
    for (const known of [...chat, ...queue.filter(queued => queued.sender === sender)])
      if (!isSame(known, { sender, number }) && known.number > (causes.get(known.sender)?.number ?? 0))
        causes.set(known.sender, known)
    broadcasts.set(keyOf({ sender, number }), { text, causes: [...causes.values()] })
  }
}

const deliveredCountOf = ({ saved }: BroadcastNode): number => saved.chat.length

/**
 * The messages that a step delivered, each with those before it. We read the chat rather than events, because a crash
 * can swallow the events of a step that reached the disk. After a restart, the whole chat is checked again.
 */
const deliveriesOf = ({ saved: { chat } }: BroadcastNode, lengthBefore = 0) =>
  chat.slice(lengthBefore).map((message, index) => ({ message, earlier: chat.slice(0, lengthBefore + index) }))

const missingCause = (broadcasts: Broadcasts, message: Content, earlier: readonly Content[]): Content | undefined =>
  broadcasts.get(keyOf(message))?.causes.find(cause => !earlier.some(other => isSame(other, cause)))

/** Finds a message that one correct node has and that another has not delivered. */
function findUndelivered(
  cluster: ClusterView<BroadcastNode>,
  messagesOf: (node: BroadcastNode, id: PeerId) => readonly Content[],
) {
  for (const lacking of cluster.livenessCore) {
    const delivered = new Set(cluster.node(lacking)!.saved.chat.map(keyOf))
    for (const peer of cluster.livenessCore) {
      const message = messagesOf(cluster.node(peer)!, peer).find(message => !delivered.has(keyOf(message)))
      if (message !== undefined) return { peer, lacking, text: message.text }
    }
  }
  return null
}

export const properties = [
  liveness({
    id: 'validity',
    title: 'Validity',
    description: 'If a correct node broadcasts a message, every correct node eventually delivers it.',
    check(_memory, cluster) {
      const found = findUndelivered(cluster, ({ saved: { chat, queue } }, id) =>
        [...chat, ...queue].filter(({ sender }) => sender === id),
      )
      return found === null || msg('{peer} broadcast “{text}”, but {lacking} did not deliver it', found)
    },
  }),

  liveness({
    id: 'agreement',
    title: 'Agreement',
    description: 'If one correct node delivers a message, every correct node eventually does.',
    check(_memory, cluster) {
      const found = findUndelivered(cluster, ({ saved }) => saved.chat)
      return found === null || msg('{peer} delivered “{text}”, but {lacking} did not', found)
    },
  }),

  safetyAfterStep({
    id: 'fifo-order',
    title: 'FIFO order',
    description: 'Every node delivers each sender’s messages in the order in which they were broadcast.',
    before: deliveredCountOf,
    check(_memory, { peer, node }, _cluster, lengthBefore) {
      for (const { message, earlier } of deliveriesOf(node, lengthBefore)) {
        const { sender, number, text } = message
        if (number > 1 && !earlier.some(other => isSame(other, { sender, number: number - 1 })))
          return msg('{peer} delivered “{text}” before {sender}’s previous message', { peer, text, sender })
      }
      return true
    },
  }),

  safety({
    id: 'causal-order',
    title: 'Causal order',
    description: 'A node delivers a message only after every message whose broadcast happened before it.',
    memory: (): Broadcasts => new Map(),
    before: deliveredCountOf,
    check(broadcasts, event, cluster, lengthBefore) {
      recordBroadcast(broadcasts, event, cluster)
      const step = completedStep(event, cluster)
      if (step === null) return true
      const { peer, node } = step
      for (const { message, earlier } of deliveriesOf(node, lengthBefore)) {
        const cause = missingCause(broadcasts, message, earlier)
        if (cause !== undefined)
          return msg('{peer} delivered “{text}” before “{cause}”', { peer, text: message.text, cause: cause.text })
      }
      return true
    },
  }),

  safetyAfterStep({
    id: 'total-order',
    title: 'Total order',
    description: 'All nodes deliver messages in the same order: of any two chats, one is a prefix of the other.',
    /** The first delivery at each position. */
    memory: () => new Map<number, { readonly by: PeerId; readonly message: Content }>(),
    before: deliveredCountOf,
    check(firsts, { peer, node }, _cluster, lengthBefore) {
      for (const { message, earlier } of deliveriesOf(node, lengthBefore)) {
        const position = earlier.length + 1
        const first = firsts.get(position) ?? { by: peer, message }
        firsts.set(position, first)
        if (!isSame(first.message, message))
          return msg('message {position} is “{text}” at {peer}, but “{otherText}” at {other}', {
            position,
            peer,
            text: message.text,
            other: first.by,
            otherText: first.message.text,
          })
      }
      return true
    },
  }),

  safety({
    id: 'causal-consistency',
    title: 'Causal consistency',
    description: 'A read never shows a message unless everything that the message depends on comes before it.',
    memory: (): Broadcasts => new Map(),
    check(broadcasts, event, cluster) {
      recordBroadcast(broadcasts, event, cluster)
      const step = completedStep(event, cluster)
      if (step?.input.type !== 'request' || step.input.request.type !== 'read') return true
      const { peer, node, effects } = step
      const shown = effects.flatMap(effect => (effect.type === 'respond' ? (effect.response as Content[]) : []))
      // A read returns only the end of a long chat.
      const older = node.saved.chat.filter(message => !shown.some(other => isSame(other, message)))
      for (const [index, message] of shown.entries()) {
        const cause = missingCause(broadcasts, message, [...older, ...shown.slice(0, index)])
        if (cause !== undefined)
          return msg('a read at {peer} showed “{text}” without “{cause}” before it', {
            peer,
            text: message.text,
            cause: cause.text,
          })
      }
      return true
    },
  }),

  safety({
    id: 'integrity',
    title: 'Integrity',
    description: 'A node delivers a message at most once, and only if it was broadcast.',
    memory: (): Broadcasts => new Map(),
    before: deliveredCountOf,
    check(broadcasts, event, cluster, lengthBefore) {
      recordBroadcast(broadcasts, event, cluster)
      const step = completedStep(event, cluster)
      if (step === null) return true
      const { peer, node } = step
      for (const { message, earlier } of deliveriesOf(node, lengthBefore)) {
        const { sender, text } = message
        if (earlier.some(other => isSame(other, message))) return msg('{peer} delivered “{text}” twice', { peer, text })
        if (broadcasts.get(keyOf(message))?.text !== text)
          return msg('{peer} delivered “{text}”, which {sender} never broadcast', { peer, text, sender })
      }
      return true
    },
  }),
]
