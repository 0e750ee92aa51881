// Goal: real editing sessions lead to the recorded documents. Method: replay recorded edits, of one author and of several
// concurrent ones. Each of these receives the edits of the others when the recorded author did.

// @module-tag ci

import { editingTraces } from '../../../conformance/editing-traces.ts'
import { testGroundTruth } from '../../../support/ground-truth.ts'

testGroundTruth('recorded editing sessions', editingTraces)
