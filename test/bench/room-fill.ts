// Measures what it costs a member to fill a room whose links all go through a real relay. The members are real clients in one
// process, and the relay has another. `npm run bench -- room-fill 32 --key` is a shorter run.

import { parseArgs } from 'node:util'
import { atMost } from './at-most.ts'
import { startChildProcess } from './classroom/child-process.ts'
import type { RelayFunctions } from './classroom/relay-process.ts'
import { progress } from './progress.ts'
import type { FillOptions, MemberFunctions } from './room-fill-process.ts'

const defaultRooms = [
  { size: 32, hasKey: false },
  { size: 128, hasKey: false },
  { size: 32, hasKey: true },
]

export async function roomFillBench(args: string[]): Promise<boolean> {
  const flag = { type: 'boolean', default: false } as const
  const options = { key: flag, 'in-turn': flag }
  const { positionals, values } = parseArgs({ args, options, allowPositionals: true })
  const chosenRooms = positionals.map(size => ({ size: Number(size), hasKey: values.key }))
  const results: boolean[] = []
  for (const room of chosenRooms.length > 0 ? chosenRooms : defaultRooms)
    results.push(await measure({ ...room, isInTurn: values['in-turn'] }))
  return results.every(Boolean)
}

/** Each room gets new processes, so that none profits from the code that an earlier one has warmed up. */
async function measure(options: FillOptions): Promise<boolean> {
  const { size, hasKey, isInTurn } = options
  const title = `${size} members${hasKey ? ' with a key' : ''}, arriving ${isInTurn ? 'in turn' : 'together'}`
  progress(title)
  const relay = await startChildProcess<RelayFunctions>(new URL('classroom/relay-process.ts', import.meta.url))
  const members = await startChildProcess<MemberFunctions>(new URL('room-fill-process.ts', import.meta.url))
  const relayUrl = `ws://127.0.0.1:${await relay.call('start', { host: '127.0.0.1', port: 0 })}/relay`
  const relayBeforeMs = await relay.cpuMs()
  const total = await members.call('fill', relayUrl, options)
  const relayMs = (await relay.cpuMs()) - relayBeforeMs
  await members.kill()
  await relay.kill()
  const each = (sum: number) => (sum / size).toFixed(1)
  console.log(
    `${title}: full after ${total.seconds.toFixed(1)} s. Per member: ${each(total.linkCount)} links opened, ` +
      `${each(total.messageCount)} WebSocket messages and ${each(total.byteCount / 1000)} kB received, ` +
      `${each(relayMs)} ms of the relay's CPU time`,
  )
  return atMost(`${title}: CPU seconds per member`, total.cpuMs / 1000 / size, size <= 32 ? 0.15 : 0.2)
}
