// This sweep worker runs tasks until its parent stops sending them.

import { runSweepTask, type SweepTask } from './task.ts'

process.on('message', async (task: SweepTask) => {
  process.send!(await runSweepTask(task))
})
