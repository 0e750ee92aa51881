// Plans joins and denormalized writes as rounds of the store's basic steps. The steps in one round run in parallel.

import { accepts, type Context, type PeerId, type Request, type RequestId } from '../../protocol.ts'
import type { ShardingDecisions } from './decision-functions.ts'
import { key as keySchema, type Sharding } from './schemas.ts'
import { copyKeyOf, isPhotoRow, userOf } from './tables.ts'

export type Step =
  | { readonly type: 'write'; readonly key: string; readonly version: number }
  | { readonly type: 'read'; readonly key: string }
  | {
      readonly type: 'scan'
      readonly range: { readonly first: string; readonly last: string; readonly isJoin: boolean }
    }

export type StepResult =
  | { readonly type: 'written' }
  | { readonly type: 'found'; readonly key: string; readonly server: PeerId | null; readonly version: number }
  | {
      readonly type: 'scanned'
      readonly keys: readonly string[]
      readonly joined: ReadonlyMap<string, number>
      readonly askedCount: number
    }
  | { readonly type: 'failed'; readonly reason: string }

type Join = Extract<Request<Sharding>, { readonly type: 'join' }>
type Upload = Extract<Request<Sharding>, { readonly type: 'upload' }>

export interface Operation {
  readonly request: Join | Upload
  round: number
  /** The number of unfinished steps in this round. */
  left: number
  failure: string | null
  /** The photos that the scan found. */
  keys: readonly string[]
  /** The profile version of each photo that its own shard could join. */
  joined: ReadonlyMap<string, number>
  /** The profile versions that had to be read separately, by user. */
  readonly profiles: Map<string, number>
  writtenCount: number
}

export const newOperation = (request: Operation['request']): Operation => ({
  request,
  round: 0,
  left: 0,
  failure: null,
  keys: [],
  joined: new Map(),
  profiles: new Map(),
  writtenCount: 0,
})

/** Advances the operation and returns its next steps, or none if it has finished. */
export function nextRound(operation: Operation, decisions: ShardingDecisions): readonly Step[] {
  const { request, failure } = operation
  if (failure !== null) return []
  operation.round++
  const steps =
    request.type === 'join' ? joinRound(operation, request, decisions) : writeRound(operation, request, decisions)
  operation.left = steps.length
  return steps
}

/** Each shard first joins what it can. A second round fetches the profiles that are still missing. */
function joinRound(
  { round, keys, joined }: Operation,
  { first, last }: Join,
  decisions: ShardingDecisions,
): readonly Step[] {
  if (round === 1) return [{ type: 'scan', range: { first, last, isJoin: true } }]
  const users = round === 2 ? decisions.profilesToFetch(keys.filter(photo => !joined.has(photo))) : []
  return users.map(user => ({ type: 'read', key: user }))
}

/**
 * Writes the row, then looks at the other table, and then writes the copies. Because both kinds of row are written before
 * the other table is read, at least one of a concurrent new photo and profile update notices the other.
 */
function writeRound(
  { round, keys, profiles }: Operation,
  { key, version }: Upload,
  decisions: ShardingDecisions,
): readonly Step[] {
  const user = userOf(key)
  if (round === 1) return [{ type: 'write', key, version }]
  if (round === 2 && isPhotoRow(key)) return [{ type: 'read', key: user }]
  // "0" is the character after "/".
  if (round === 2 && key === user && accepts(keySchema, `${user}/`))
    return [{ type: 'scan', range: { first: `${user}/`, last: `${user}0`, isJoin: false } }]
  if (round !== 3) return []
  return key === user ? copiesOf(decisions.photosToUpdate(keys, user), version) : copiesOf([key], profiles.get(user)!)
}

/** A photo gets no copy if its user has no profile or its key is too long. Joins then look the profile up. */
const copiesOf = (photos: readonly string[], version: number): readonly Step[] =>
  photos
    .map(copyKeyOf)
    .flatMap(key => (version > 0 && accepts(keySchema, key) ? [{ type: 'write', key, version }] : []))

export function recordResult(operation: Operation, result: StepResult): void {
  operation.left--
  if (result.type === 'failed') operation.failure = result.reason
  else if (result.type === 'written') operation.writtenCount++
  else if (result.type === 'found') operation.profiles.set(result.key, result.version)
  else Object.assign(operation, { keys: result.keys.filter(isPhotoRow), joined: result.joined })
}

export function respondTo(operation: Operation, requestId: RequestId, ctx: Context<Sharding>): void {
  const { request, failure, keys, joined, profiles, writtenCount } = operation
  if (failure !== null) {
    if (writtenCount > 0) ctx.abandon(requestId, failure)
    else ctx.refuse(requestId, failure)
  } else if (request.type === 'upload') {
    ctx.emit({ type: 'updatedCopies', key: request.key, count: writtenCount - 1 })
    ctx.respond(requestId as RequestId<'upload'>, undefined)
  } else {
    ctx.emit({ type: 'joined', count: profiles.size })
    const rows = keys.map(photo => [photo, joined.get(photo) ?? profiles.get(userOf(photo)) ?? 0] as const)
    ctx.respond(requestId as RequestId<'join'>, new Map(rows))
  }
}
