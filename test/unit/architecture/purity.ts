// Rule that pure modules are deterministic: the same seed gives the same run on every JavaScript engine.

import { moduleOf } from './import-boundaries.ts'
import type { SourceFile, TidyRule } from './source-tree.ts'
import { forbiddenCodeIn, isTypeScript } from './typescript-parser.ts'

interface ForbiddenPattern {
  readonly pattern: RegExp
  readonly reason: string
}

/** Functions that all engines compute exactly; the others are approximations. */
const exactMath = 'abs|ceil|clz32|floor|fround|imul|max|min|round|sign|sqrt|trunc|random|[A-Z]\\w*'

const forbiddenPatterns: readonly ForbiddenPattern[] = [
  { pattern: /\bDate\s*[.(]|\bnew\s+Date\b|\bperformance\b/g, reason: 'time must be an input' },
  { pattern: /\bset(Timeout|Interval|Immediate)\b|\bqueueMicrotask\b/g, reason: 'timers must be effects' },
  { pattern: /\bMath\s*\.\s*random\b/g, reason: 'random numbers must come from the seed' },
  {
    pattern: new RegExp(`\\bMath\\s*\\.\\s*(?!(?:${exactMath})\\b)\\w+`, 'g'),
    reason: 'results differ between engines',
  },
  {
    pattern: /(?<!\b\d+n?\s*)\*\*|\*\*(?!\s*\d)/g,
    reason: 'results differ between engines, unless both operands are literals',
  },
  { pattern: /\basync\b|\bawait\b/g, reason: 'steps must be synchronous' },
  { pattern: /\blocaleCompare\b|\btoLocale\w+|\bIntl\b/g, reason: 'results depend on the locale' },
  { pattern: /\bWeakRef\b|\bFinalizationRegistry\b/g, reason: 'garbage collection is not deterministic' },
  { pattern: /\bglobalThis\b/g, reason: 'it gives access to platform APIs' },
]

export const deterministicModules: TidyRule = {
  sentence: 'pure modules use no clock, no randomness, no locale, and no arithmetic that differs between engines',
  violations: files => files.filter(isPure).flatMap(file => forbiddenCodeIn(file, forbiddenPatterns)),
}

const isPure = (file: SourceFile): boolean => isTypeScript(file) && moduleOf(file.path)?.isPure === true
