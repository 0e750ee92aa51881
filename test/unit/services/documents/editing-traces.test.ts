// Replays real editing sessions, with one author or several concurrent ones, and expects the recorded documents. Each
// author receives the others' edits at the same point as in the recording.

// @module-tag full

import { editingTraces } from '../../../conformance/editing-traces.ts'
import { testGroundTruth } from '../../../support/ground-truth.ts'

testGroundTruth('recorded editing sessions', editingTraces)
