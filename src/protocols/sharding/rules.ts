// Rules of sharding: nothing gets lost on the way to another laptop, and no more moves than has to.

import { takeSettled } from '../../checkers/rules/client-requests.ts'
import { type CompletedStep, completedStep, emitted } from '../../checkers/rules/completed-step.ts'
import { rulesFor } from '../../checkers/rules/rule.ts'
import { isFullyConnected, withNoClientWaiting } from '../../checkers/rules/waiting-clients.ts'
import type { PeerId, Ticket } from '../../core/ids.ts'
import { compareMembers } from '../../core/member-order.ts'
import type { Request } from '../../core/protocol.ts'
import type { ShardingOptions } from './options.ts'
import { partitionerOf } from './partitioning.ts'
import type { ShardingNode } from './protocol.ts'
import type { Sharding } from './schemas.ts'

const { alwaysAfterStep, eventually, sometimesAfterStep } = rulesFor<Sharding, ShardingNode, ShardingOptions>()

type ReadAnswer = { readonly laptop?: PeerId | null; readonly photos?: readonly string[] }

interface Uploads {
  readonly open: Map<Ticket, string>
  readonly saved: Set<string>
}
const noUploads = (): Uploads => ({ open: new Map(), saved: new Set() })

export const rules = [
  alwaysAfterStep({
    id: 'R1',
    says: 'A photo that is saved can be found, also while it moves.',
    /** `expected`: what each reader must be shown. */
    memory: () => ({ ...noUploads(), expected: new Map<Ticket, readonly string[]>() }),
    check(memory, step) {
      const { peer, input, effects } = step
      const { saved, expected } = memory
      if (input.type === 'request') {
        const { request, ticket } = input
        if (request.type === 'look' && saved.has(request.photo)) expected.set(ticket, [request.photo])
        if (request.type === 'browse')
          expected.set(
            ticket,
            [...saved].filter(photo => isBetween(photo, request)),
          )
      }
      observeUploads(memory, step)
      for (const effect of effects) {
        if (!('ticket' in effect)) continue
        const photos = expected.get(effect.ticket)
        expected.delete(effect.ticket)
        if (effect.type !== 'answer' || photos === undefined) continue
        const answer = effect.answer as ReadAnswer
        if (answer.laptop === null) return `${photos[0]} was saved, and is nowhere to be found`
        const missing = photos.find(photo => answer.photos?.includes(photo) === false)
        if (missing !== undefined) return `${missing} was saved, and is missing from the list of ${peer}`
      }
      return true
    },
  }),

  withNoClientWaiting(
    eventually({
      id: 'R2',
      says: 'In the end each photo is on the laptops that keep it, and nowhere else, and nobody waits.',
      memory: options => ({ options, ...noUploads() }),
      observe(memory, event, cluster) {
        const step = completedStep(event, cluster)
        if (step !== null) observeUploads(memory, step)
      },
      check({ options, saved: uploaded }, cluster) {
        const members = cluster.members.toSorted(compareMembers)
        const ownersOf = partitionerOf(options)
        const running = cluster.livenessCore.map(peer => [peer, cluster.node(peer)!] as const)
        const lost = [...uploaded].find(photo => running.every(([, { saved }]) => !saved.photos.has(photo)))
        if (lost !== undefined && isFullyConnected(cluster)) return `${lost} was saved, and is nowhere to be found`
        for (const [peer, { saved }] of running) {
          for (const photo of saved.photos) {
            const owners = ownersOf(photo, members)
            const missing = running.find(([other, node]) => owners.includes(other) && !node.saved.photos.has(photo))
            if (missing !== undefined) return `${missing[0]} should have ${photo}, and does not`
            const areAllRunning = owners.every(owner => cluster.livenessCore.includes(owner))
            if (areAllRunning && !owners.includes(peer))
              return `${peer} still has ${photo}, which belongs to ${owners[0]}`
          }
        }
        return true
      },
    }),
  ),

  alwaysAfterStep({
    id: 'R3',
    says: 'If a laptop joins, photos move only to it.',
    source: 'consistent hashing',
    before: ({ members }) => members,
    check(_memory, { peer, input, effects }, _cluster, before = []) {
      if (input.type !== 'peers') return true
      const other = emitted(effects, 'moves').find(({ to }) => before.includes(to))
      return other === undefined || `${peer} gives ${other.count} photos to ${other.to}, which was there before`
    },
  }),

  sometimesAfterStep({
    id: 'R4',
    says: 'A photo is found where it was before, as it has not arrived yet.',
    check: (_memory, { effects }) => emitted(effects, 'foundElsewhere').length > 0,
  }),

  alwaysAfterStep({
    id: 'R5',
    says: 'A photo counts as saved only when it has reached all laptops that keep it.',
    /** `received`: by laptop, all photos that it has ever saved. */
    memory: options => ({ options, ...noUploads(), received: new Map<PeerId, ReadonlySet<string>>() }),
    check(memory, step) {
      const { peer, node, input, effects } = step
      const { options, received } = memory
      if (input.type === 'start' || effects.some(({ type }) => type === 'save'))
        received.set(peer, new Set([...(received.get(peer) ?? []), ...node.saved.photos]))
      for (const photo of observeUploads(memory, step)) {
        const missing = partitionerOf(options)(photo, node.members).find(owner => !received.get(owner)?.has(photo))
        if (missing !== undefined) return `${missing} should have ${photo}, and does not`
      }
      return true
    },
  }),

  alwaysAfterStep({
    id: 'R6',
    says: 'Whatever is shown was uploaded, and is what was asked for.',
    memory: () => ({ uploaded: new Set<string>(), open: new Map<Ticket, Request<Sharding>>() }),
    check({ uploaded, open }, { peer, node, input, effects }) {
      // An upload may reach the disk although its laptop crashes before the step is complete.
      if (input.type === 'start') for (const photo of node.saved.photos) uploaded.add(photo)
      if (input.type === 'request' && input.request.type === 'upload') uploaded.add(input.request.photo)
      else if (input.type === 'request') open.set(input.ticket, input.request)
      for (const [request, outcome] of takeSettled(open, effects)) {
        if (outcome.type !== 'answer') continue
        const { laptop = null, photos = [] } = outcome.answer as ReadAnswer
        const shown = request.type === 'look' && laptop !== null ? [request.photo] : photos
        const invented = shown.find(photo => !uploaded.has(photo))
        if (invented !== undefined) return `${peer} shows ${invented}, which nobody has uploaded`
        const unwanted = photos.find(photo => request.type === 'browse' && !isBetween(photo, request))
        if (unwanted !== undefined) return `${peer} lists ${unwanted}, which was not asked for`
      }
      return true
    },
  }),
]

/** Returns the photos whose upload this step confirms. */
function observeUploads(
  { open, saved }: Uploads,
  { input, effects }: CompletedStep<Sharding, ShardingNode>,
): readonly string[] {
  if (input.type === 'request' && input.request.type === 'upload') open.set(input.ticket, input.request.photo)
  const confirmed: string[] = []
  for (const effect of effects) {
    if (effect.type !== 'answer' || !open.has(effect.ticket)) continue
    confirmed.push(open.get(effect.ticket)!)
    open.delete(effect.ticket)
  }
  for (const photo of confirmed) saved.add(photo)
  return confirmed
}

/** Not the comparison of the protocol, whose mistakes the rule would share. */
const isBetween = (photo: string, { first, last }: { readonly first: string; readonly last: string }): boolean =>
  !(photo.toLowerCase() < first.toLowerCase() || last.toLowerCase() < photo.toLowerCase())
