// Compares the time saved by backup tasks with the paper's figures.

import { backupTasks } from '../../../conformance/backup-tasks.ts'
import { testGroundTruth } from '../../../support/ground-truth.ts'

testGroundTruth('the cost of stragglers', backupTasks)
