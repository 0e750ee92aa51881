// Finds the node that an author refers to by name, number or role. No lab declares its roles: a node has the role in its
// state, and those that its diagram shows as a symbol, a badge or a fixed caption.

import type { PeerId } from '../../../engine/core/ids.ts'
import { msg } from '../../../engine/core/text.ts'
import { largestConnectedGroup } from '../../../engine/faults/network-conditions.ts'
import { roleNameOf } from '../../../engine/trace/value-formatter.ts'
import { splitCamelCase } from '../../../lab/display-names.ts'
import type { LabSession } from '../../../lab/interactive/session.ts'
import { englishLabTexts } from '../../../lab/texts.ts'
import { ActionError, SettingError } from '../../../services/activities/definition.ts'
import { clusterMomentOf } from '../diagram/cluster-moment.ts'
import { drawLiveMoment } from '../diagram/draw-moment.ts'
import { MessageArrivalTimes } from '../network/state/message-arrival-times.ts'
import { nodeStatusOf } from '../node-owners.ts'
import { isSameName } from '../session/find-key-moment.ts'

/** Protocols have their own words for the node with the crown and for the others. Any of them works in any lab. */
const leaderWords = ['leader', 'primary', 'coordinator']
const followerWords = ['follower', 'backup']
const listedNodesMax = 8

export interface NodeChoice {
  /** Decides between several nodes that have the role. */
  readonly prefers?: (node: PeerId) => boolean
  /** A crashed node then keeps the roles that it had when it crashed. */
  readonly includesCrashed?: boolean
}

/** Throws a `SettingError` that lists the possible references. */
export function findNode(session: LabSession, reference: string, choice: NodeChoice = {}): PeerId {
  const { members, history, position } = session
  const name = reference.trim()
  const named =
    members.find(node => isSameName(node, name)) ?? (/^\d+$/.test(name) ? members[Number(name) - 1] : undefined)
  if (named !== undefined) return named

  const roles = rolesOf(session, choice.includesCrashed ?? false)
  const withAnyOf = (words: readonly string[]) =>
    members.filter(node => roles.get(node)?.some(role => words.some(word => isSameName(role, word))))
  const leaders = withAnyOf(['leader'])
  const outsiders = withAnyOf(['leader', 'candidate', 'client', ...(choice.includesCrashed ? [] : ['crashed'])])
  const isAmong = (words: readonly string[]) => words.some(word => isSameName(word, name))
  // Roles come before participants, who could otherwise attract a fault by calling themselves "leader".
  const candidates = [
    withAnyOf([name]),
    isAmong(leaderWords) ? leaders : [],
    isAmong(followerWords) && leaders.length > 0 ? members.filter(node => !outsiders.includes(node)) : [],
    name === '' ? [] : members.filter(node => isSameName(participantOf(session, node), name)),
  ].find(nodes => nodes.length > 0)
  if (candidates === undefined && choice.includesCrashed) throw unknownNodeError(name, members, rolesOf(session, false))
  if (candidates === undefined) {
    const node = findNode(session, name, { includesCrashed: true })
    throw new ActionError(msg('No node is “{name}” right now, because {node} has crashed.', { name, node }))
  }

  // A deposed leader on the small side of a partition still wears its crown.
  const connected = largestConnectedGroup(members, history.networkConditionsAt(position))
  const rankOf = (node: PeerId) => 2 * Number(choice.prefers?.(node) ?? true) + Number(connected.includes(node))
  return candidates.reduce((best, node) => (rankOf(node) > rankOf(best) ? node : best))
}

/** Each role in the comma-separated list stands for one more node, so `follower, follower` names two. */
export function findNodes(session: LabSession, references: string, choice: NodeChoice = {}): readonly PeerId[] {
  const found = new Set<PeerId>()
  const prefers = (node: PeerId) => !found.has(node) && (choice.prefers?.(node) ?? true)
  for (const reference of references.split(',')) found.add(findNode(session, reference, { ...choice, prefers }))
  return [...found]
}

function participantOf({ hostOf }: LabSession, node: PeerId): string {
  const host = hostOf(node)
  return host === null || host.isBot ? '' : host.name
}

/** The diagram is drawn in English, so that a page works in every language. */
function rolesOf(session: LabSession, includesCrashed: boolean): ReadonlyMap<PeerId, readonly string[]> {
  const moment = clusterMomentOf({
    session,
    labTexts: englishLabTexts(session.lab),
    language: 'en',
    arrivalTimes: new MessageArrivalTimes(),
    selected: null,
    mentioned: new Set(),
  })
  const fixedTexts = new Set<string>()
  const textOf = moment.text
  const text: typeof moment.text = (name, fields) => {
    const shown = textOf(name, fields)
    if (fields === undefined) fixedTexts.add(shown)
    return shown
  }
  const nodes = moment.nodes.map(node =>
    includesCrashed && node.state !== undefined ? { ...node, status: 'up' as const } : node,
  )
  // Spreading the moment would compute its memory outside of the guard in `drawLiveMoment`.
  const signs = drawLiveMoment(Object.assign(moment, { nodes, text }), session.lab.diagram).nodes
  return new Map(
    nodes.map(({ id, status, state }, index) => {
      const { role, badge, caption = '' } = signs[index] ?? {}
      const stateRole = roleNameOf(state)
      const shown = [
        stateRole && splitCamelCase(stateRole),
        role !== 'member' && role,
        badge,
        fixedTexts.has(caption) && caption,
      ]
      const roles = [...(status === 'down' ? [] : shown), nodeStatusOf(session, id) === 'down' && 'crashed']
      return [id, roles.filter(one => typeof one === 'string')]
    }),
  )
}

function unknownNodeError(
  name: string,
  members: readonly PeerId[],
  rolesByNode: ReadonlyMap<PeerId, readonly string[]>,
): SettingError {
  const nodes = members.length > listedNodesMax ? `${members[0]} … ${members.at(-1)}` : members.join(', ')
  const roles = [...rolesByNode.values()]
    .flat()
    .filter((role, index, all) => all.findIndex(other => isSameName(other, role)) === index)
    .join(', ')
  const values = { name, nodes, count: members.length }
  return new SettingError(
    roles === ''
      ? msg('No node is “{name}” right now. Use a name ({nodes}) or a number from 1 to {count}.', values)
      : msg(
          'No node is “{name}” right now. Use a name ({nodes}), a number from 1 to {count}, or a current role ({roles}).',
          { ...values, roles },
        ),
  )
}
