// The quorum-store lab.

import { defineLab } from '../../lab/full-lab.ts'
import { conflictResolutions } from './dotted-version-vectors.ts'
import { labWithoutRules } from './lab-without-rules.ts'
import { mutants } from './mutants.ts'
import { requestForms } from './request-forms.ts'
import { rules } from './rules.ts'

export default defineLab({
  ...labWithoutRules,
  rules,
  mutants,
  requestForms,
  variedOptions: { conflictResolution: conflictResolutions, hintLifetimeMs: [500, 60_000] },
})
