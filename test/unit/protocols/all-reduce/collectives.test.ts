// Compares each worker's traffic with published factors.

import { collectives } from '../../../conformance/collectives.ts'
import { testGroundTruth } from '../../../support/ground-truth.ts'

testGroundTruth('bytes sent by each node of a ring', collectives)
