// What backup tasks save, against the figures of the paper.

import { testGroundTruth } from '../../ground-truth.ts'
import { backupTasks } from '../../truth/backup-tasks.ts'

testGroundTruth('the cost of stragglers', backupTasks)
