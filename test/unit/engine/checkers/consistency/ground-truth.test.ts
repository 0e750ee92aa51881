// Compares our verdicts with published ones for histories from etcd, a key-value store and Knossos's tests.

import { histories } from '../../../../conformance/histories.ts'
import { testGroundTruth } from '../../../../support/ground-truth.ts'

testGroundTruth('histories with known verdicts', histories)
