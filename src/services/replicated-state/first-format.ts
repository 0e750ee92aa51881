// Reads a replica that was saved as one value, before states had versions, lineages and senders.

import { peerId } from '../../engine/core/ids.ts'
import { bytes, nullable, peer, record, text, uint } from '../../engine/core/schema.ts'
import { schema as raftSchema } from '../../protocols/raft/schemas.ts'
import { SavedFormat } from '../../storage/format.ts'
import type { StorageEntry } from '../../storage/storage.ts'
import { type Branch, emptyBranch } from './branch.ts'
import { emptyLineage, rootSegment } from './history/lineage.ts'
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

/** Every replica converts alike, so converted logs still match. */
export function decodeFirstFormat({ value }: StorageEntry): Branch[] {
  const saved = firstReplicaFormat.decode(value)
  const raft = saved.raft && convertRaft(saved.raft)
  const current = { ...emptyBranch(saved.epoch), node: saved.node, raft }
  const { term = 0, index = 0, machine } = raft?.snapshot ?? {}
  const snapshot = index === 0 ? null : { term, index, machine: machine as MachineState }
  if (saved.known === null) return [{ ...current, known: snapshot }]
  const known = { term: saved.known.term, index: saved.known.index, machine: convertState(saved.known.machine) }
  if (saved.known.epoch === saved.epoch) return [{ ...current, known }]
  return [
    { ...current, known: snapshot },
    { ...emptyBranch(saved.known.epoch), known, last: known.machine },
  ]
}

function convertState(saved: unknown): MachineState {
  const { version: count, digest, json } = machine.check(saved, 'saved state')
  return { ...emptyLineage, count, digest, version: 1, json }
}

function convertRaft({ snapshot, log, ...hardState }: NonNullable<Branch['raft']>): NonNullable<Branch['raft']> {
  const stamp = { type: 'batch', version: 1, segment: rootSegment, sender: peerId('unknown'), role: null } as const
  const entries = log.entries.map(({ term, content }) => {
    if (content.type !== 'command') return { term, content }
    const command: MachineCommand = { ...stamp, commands: content.command as Uint8Array[] }
    return { term, content: { ...content, command } }
  })
  return { ...hardState, snapshot: { ...snapshot, machine: convertState(snapshot.machine) }, log: { ...log, entries } }
}
