// Entry point of the `tabswarm` process.

import { dispatchCommand } from './dispatch-command.ts'
import { processIo } from './process-io.ts'

// A reader such as `head` closes the pipe early, which is not an error.
process.stdout.on('error', (error: NodeJS.ErrnoException) => {
  if (error.code !== 'EPIPE') throw error
  process.exit()
})
process.exitCode = await dispatchCommand(process.argv.slice(2), processIo())
