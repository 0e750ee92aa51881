// Properties of membership changes (§6; thesis §4).

import { deepEqual, msg, type PeerId } from '../../../protocol.ts'
import { areSameVoters, configurationAt, isJoint } from '../configuration.ts'
import type { RaftNode } from '../figure-2.ts'
import { entryAt, findEntry, lastIndex } from '../log.ts'
import type { MembershipConfiguration, RaftLog } from '../schemas.ts'
import { replaceLog, safetyAfterStep } from './constructors.ts'

export const membershipProperties = [
  safetyAfterStep({
    id: 'latest-configuration',
    title: 'Latest configuration',
    description: 'A server uses the latest configuration in its log, whether or not it is committed.',
    source: '§6, thesis §4.1',
    memory: () => ({ logs: new Map<PeerId, RaftLog>() }),
    check({ logs }, { peer, node }) {
      if (replaceLog(logs, peer, node.log) === node.log) return true
      const latest = configurationAt(node.log, node.snapshot, lastIndex(node.log))
      return (
        deepEqual(latest.configuration, node.configuration) ||
        msg('{peer} uses {used}, but the latest configuration in its log is {latest}', {
          peer,
          used: formatConfiguration(node.configuration),
          latest: formatConfiguration(latest.configuration),
        })
      )
    },
  }),

  safetyAfterStep({
    id: 'one-change-at-a-time',
    title: 'One change at a time',
    description: 'A leader appends a new configuration only after the previous one is committed.',
    source: '§6',
    memory: () => ({ logs: new Map<PeerId, RaftLog>() }),
    check({ logs }, { peer, node }) {
      const before = replaceLog(logs, peer, node.log)
      if (before === node.log || node.role.type !== 'leader') return true
      for (const index of newConfigurationIndices(before, node)) {
        const previous = configurationAt(node.log, node.snapshot, index - 1)
        if (previous.index > node.commitIndex) {
          return msg('{peer} appended configuration {index} before configuration {earlier} was committed', {
            peer,
            index,
            earlier: previous.index,
          })
        }
      }
      return true
    },
  }),

  safetyAfterStep({
    id: 'joint-consensus',
    title: 'Joint consensus',
    description: 'Every change of voters passes through a joint configuration of the old and new voters.',
    source: 'joint consensus, §6',
    memory: () => ({ logs: new Map<PeerId, RaftLog>() }),
    check({ logs }, { peer, node }) {
      const before = replaceLog(logs, peer, node.log)
      if (before === node.log) return true
      for (const index of newConfigurationIndices(before, node)) {
        const { configuration: from } = configurationAt(node.log, node.snapshot, index - 1)
        const { configuration: to } = configurationAt(node.log, node.snapshot, index)
        if (!isValidTransition(from, to))
          return msg('{peer} changed directly from {before} to {after} at entry {index}', {
            peer,
            before: formatConfiguration(from),
            after: formatConfiguration(to),
            index,
          })
      }
      return true
    },
  }),
]

/** The indices of new configuration entries whose previous configuration is still known. */
function newConfigurationIndices(before: RaftLog | undefined, { log, snapshot }: RaftNode): readonly number[] {
  const indices: number[] = []
  for (let index = lastIndex(log); index > Math.max(log.compactedIndex, snapshot.index); index--) {
    const entry = entryAt(log, index)
    if (before !== undefined && findEntry(before, index)?.term === entry.term) break
    if (entry.content.type === 'configuration') indices.push(index)
  }
  return indices
}

function isValidTransition(from: MembershipConfiguration, to: MembershipConfiguration): boolean {
  if (isJoint(to)) return !isJoint(from) && areSameVoters(to.outgoing, from.incoming)
  return areSameVoters(from.incoming, to.incoming)
}

const formatConfiguration = ({ incoming, outgoing }: MembershipConfiguration): string =>
  outgoing.length === 0 ? `{${incoming.join(' ')}}` : `{${outgoing.join(' ')}} with {${incoming.join(' ')}}`
