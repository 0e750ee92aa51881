// Runs `tabswarm relay` in a separate process, as `npm start` does.

import { spawn } from 'node:child_process'
import { join } from 'node:path'
import { createInterface } from 'node:readline'

export const tabswarmCommand = [
  process.execPath,
  '--import',
  'tsx',
  join(import.meta.dirname, '../../../src/cli/main.ts'),
] as const

export interface RelayCommand {
  /** The first address that it has printed, which is the best one for a class; with a slash at its end. */
  readonly url: string
  stop(): void
}

/** `commandPrefix` runs it elsewhere, such as in a network namespace. */
export async function runRelayCommand(
  options: readonly string[],
  commandPrefix: readonly string[] = [],
): Promise<RelayCommand> {
  const [program, ...rest] = [...commandPrefix, ...tabswarmCommand, 'relay', '--port', '0', ...options]
  const relay = spawn(program!, rest, { stdio: ['ignore', 'pipe', 'inherit'] })
  process.once('exit', () => relay.kill())
  return await new Promise((resolve, reject) => {
    createInterface(relay.stdout).on('line', line => {
      const [url] = /http:\/\/\S+/.exec(line) ?? []
      if (url !== undefined) resolve({ url, stop: () => void relay.kill() })
    })
    relay.once('exit', code => reject(new Error(`the relay ended with ${code}`)))
  })
}
