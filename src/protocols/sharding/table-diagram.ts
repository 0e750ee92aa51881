// Draws each shard's rows in key order, colored by user, below the cost of the latest query or update.

import {
  type ClusterMoment,
  type Diagram,
  type DiagramCell,
  type DiagramNode,
  type DisplayNames,
  emitted,
  groupBy,
  hues,
  type MetricPart,
  type MomentDiagram,
  type NodeMoment,
  type PeerId,
  type Request,
  type RequestId,
  rowsByPartition,
  type StepTraceEvent,
  sent,
} from '../../protocol.ts'
import { namesBetween } from './partitioning.ts'
import type { ShardingNode } from './protocol.ts'
import type { Sharding } from './schemas.ts'
import { copyKeyOf, isCopy, userOf } from './tables.ts'

export const tableNames: DisplayNames = {
  rows: 'The rows on each shard',
  rowCount: '{count, plural, one {1 row} other {{count} rows}}',
  partition: 'network partition',
  profile: 'profile',
  versionMark: 'v{version}',
  scanned: '{count, plural, one {other shard queried} other {other shards queried}}',
  lookups: '{count, plural, one {profile lookup} other {profile lookups}}',
  rowsWritten: '{count, plural, one {row written} other {rows written}}',
  latency: 'ms latency',
}

/** A client request and what it has cost so far. */
export interface Query {
  readonly request: Request<Sharding>
  readonly requestId: RequestId
  readonly coordinator: PeerId
  readonly startMs: number
  readonly scanned: Set<PeerId>
  lookupCount: number
  copyCount: number
  endMs: number | null
}

/** A phone has room for this many cells. Fuller shards are drawn as bars. */
const cellsMax = 5

export function observeQuery(
  latest: Query | null,
  { node, atMs, input, effects }: StepTraceEvent<Sharding>,
): Query | null {
  const costs = { lookupCount: 0, copyCount: 0, endMs: null }
  const query: Query | null =
    input.type === 'request'
      ? {
          request: input.request,
          requestId: input.requestId,
          coordinator: node,
          startMs: atMs,
          scanned: new Set(),
          ...costs,
        }
      : latest
  if (query?.coordinator !== node || query.endMs !== null) return query
  for (const { to } of sent(effects, 'listPart')) query.scanned.add(to)
  query.lookupCount += sent(effects, 'get').length
  if (effects.some(effect => 'requestId' in effect && effect.requestId === query.requestId)) {
    query.endMs = atMs
    query.copyCount = emitted(effects, 'updatedCopies')[0]?.count ?? 0
  }
  return query
}

export function drawTables(
  moment: ClusterMoment<Sharding, ShardingNode>,
  query: Query | null,
): MomentDiagram<ShardingNode> {
  const { nodes, text } = moment
  const rowsOf = ({ state }: NodeMoment<ShardingNode>) =>
    [...(state?.saved.keys.keys() ?? [])].filter(key => !isCopy(key)).sort()
  /** A partition key such as "Mia 05" is one of Mia's time buckets, and shares her color. */
  const nameOf = (key: string) => userOf(key).split(' ', 1)[0]!
  const names = [...new Set(nodes.flatMap(rowsOf).map(nameOf))].sort()
  const hueOf = (user: string) => hues[names.indexOf(nameOf(user)) % hues.length]
  const fullest = Math.max(0, ...nodes.map(node => rowsOf(node).length))

  return {
    node: node => ({ caption: text('rowCount', { count: rowsOf(node).length }) }),
    cluster: signs => ({
      type: 'column',
      parts: [{ type: 'row', parts: costs() }, ...(fullest > cellsMax ? bars(signs) : [table(signs)])],
    }),
  }

  function costs(): readonly MetricPart[] {
    const metric = (value: number, name: string): MetricPart => ({
      type: 'metric',
      value,
      text: text(name, { count: value }),
    })
    if (query === null) return []
    const { request, scanned, lookupCount, copyCount, startMs, endMs } = query
    // Inserts only fill the tables, as in a scenario's setup.
    if (request.type === 'upload' && request.version === 1) return []
    const latency = metric(Math.round((endMs ?? moment.atMs) - startMs), 'latency')
    if (request.type === 'rangeQuery') return [metric(scanned.size, 'scanned'), latency]
    if (request.type === 'join') return [metric(lookupCount, 'lookups'), latency]
    return request.type === 'upload' && endMs !== null ? [metric(1 + copyCount, 'rowsWritten'), latency] : [latency]
  }

  function table(signs: readonly DiagramNode[]): Diagram {
    return {
      type: 'cells',
      label: text('rows'),
      columns: Array<string>(cellsMax).fill(''),
      rows: rowsByPartition(moment, text('partition'), (node, place) => [
        { header: signs[place]!, cells: rowsOf(node).map(key => cellOf(node, key)) },
      ]),
      messages: moment.messages.flatMap(({ body, ...message }) =>
        body.type === 'listPart' || body.type === 'get' || body.type === 'store'
          ? [{ ...message, text: text(body.type) }]
          : [],
      ),
    }
  }

  function cellOf({ status, state }: NodeMoment<ShardingNode>, key: string): DiagramCell {
    const user = userOf(key)
    const isProfile = key === user
    const version = state!.saved.keys.get(isProfile ? key : copyKeyOf(key))
    const latest = Math.max(...nodes.map(node => node.state?.saved.keys.get(user) ?? 0))
    const date = isProfile ? text('profile') : key.slice(user.length + 1)
    const { request } = query ?? {}
    return {
      text: version === undefined ? user : `${user} ${text('versionMark', { version })}`,
      detail: date,
      hue: hueOf(user),
      status: status === 'down' ? 'unavailable' : (version ?? latest) < latest ? 'pending' : 'committed',
      isChanged: request?.type === 'rangeQuery' && namesBetween([key], request.first, request.last).length > 0,
    }
  }

  function bars(signs: readonly DiagramNode[]): readonly Diagram[] {
    const rows = nodes.map(node => ({
      header: node.id,
      votes: [...groupBy(rowsOf(node), userOf)].map(([user, { length }]) => ({
        weight: length,
        text: `${user}: ${length}`,
        hue: hueOf(user),
      })),
    }))
    return [
      { type: 'weighted-votes', label: text('rows'), totalWeight: fullest, rows },
      { type: 'nodes', nodes: signs },
    ]
  }
}
