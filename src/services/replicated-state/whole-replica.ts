// Reads a replica that was saved as one value, before states had versions, lineages and senders.

import { peerId } from '../../engine/core/ids.ts'
import { bytes, nullable, peer, record, text, uint } from '../../engine/core/schema.ts'
import { schema as raftSchema } from '../../protocols/raft/schemas.ts'
import { SavedFormat } from '../../storage/format.ts'
import type { StorageEntry } from '../../storage/storage.ts'
import { type Branch, emptyBranch } from './branch.ts'
import { emptyLineage } from './history/lineage.ts'
import type { MachineCommand, MachineState } from './machine.ts'

const machine = record({ version: uint, digest: text, json: bytes })
const known = record({ epoch: uint, term: uint, index: uint, machine })
/** @public */
export const firstReplicaFormat = new SavedFormat(
  'whole replica',
  1,
  record({ node: peer, epoch: uint, raft: nullable(raftSchema.durable), known: nullable(known) }),
)

export const firstFormatKey = 'replica'

/**
 * Every replica of an epoch converts alike, so converted logs still match. Nothing records how two epochs are related, so each
 * gets a segment of its own, and the shorter one is archived when they meet.
 */
export function decodeFirstFormat({ value }: StorageEntry): Branch[] {
  const saved = firstReplicaFormat.decode(value)
  const raft = saved.raft && convertRaft(saved.raft, saved.epoch)
  const current = { ...emptyBranch(saved.epoch), node: saved.node, raft }
  const { term = 0, index = 0, machine } = raft?.snapshot ?? {}
  const snapshot = index === 0 ? null : { term, index, machine: machine as MachineState }
  if (saved.known === null) return [{ ...current, known: snapshot }]
  const known = {
    term: saved.known.term,
    index: saved.known.index,
    machine: convertState(saved.known.machine, saved.known.epoch),
  }
  if (saved.known.epoch === saved.epoch) return [{ ...current, known }]
  return [
    { ...current, known: snapshot },
    { ...emptyBranch(saved.known.epoch), known, last: known.machine },
  ]
}

/** An epoch ends in 32 random bits. */
const segmentOf = (epoch: number): number => epoch % 2 ** 32

function convertState(saved: unknown, epoch: number): MachineState {
  const { version: count, digest, json } = machine.check(saved, 'saved state')
  return { ...emptyLineage, segmentIds: [segmentOf(epoch)], count, digest, version: 1, json }
}

function convertRaft(
  { snapshot, log, ...hardState }: NonNullable<Branch['raft']>,
  epoch: number,
): NonNullable<Branch['raft']> {
  const stamp = { type: 'batch', version: 1, segment: segmentOf(epoch), sender: peerId('unknown'), role: null } as const
  const entries = log.entries.map(({ term, content }) => {
    if (content.type !== 'command') return { term, content }
    const command: MachineCommand = { ...stamp, commands: content.command as Uint8Array[] }
    return { term, content: { ...content, command } }
  })
  return {
    ...hardState,
    snapshot: { ...snapshot, machine: convertState(snapshot.machine, epoch) },
    log: { ...log, entries },
  }
}
