// Rule that services run protocols as the simulator does: configured by options, and driven only by the node host.

import type { SourceFile, TidyRule } from './source-tree.ts'
import { isTypeScript, parseSource } from './typescript-parser.ts'

const patches = [
  {
    // Channels have `onMessage` and `onRequest` too, but those are methods.
    pattern: /\bon(?:Timer|Peers|JobDone)\b|\bon(?:Message|Request)\s*:\s*\{|\.on(?:Message|Request)\s*[.[,)]/g,
    reason: 'give the protocol an option instead of replacing or calling its handlers',
  },
  {
    pattern: /\.\.\.\s*(?:\w+Decisions|protocol|\w+\.decisions)\b(?!\s*[.(])/g,
    reason: 'give the protocol an option instead of copying it or its decisions',
  },
  { pattern: /\bnew\s+(?:Host|StepContext)\b|\bfireTimer\b/g, reason: 'only the node host steps a live node' },
]

export const unpatchedProtocols: TidyRule = {
  sentence: 'no service patches a protocol or steps its nodes by hand',
  violations: files => files.filter(isService).flatMap(patchesIn),
}

const isService = (file: SourceFile): boolean =>
  isTypeScript(file) && file.path.startsWith('src/services/') && file.path !== 'src/services/node/node-host.ts'

const patchesIn = (file: SourceFile): string[] =>
  patches.flatMap(({ pattern, reason }) =>
    (parseSource(file).bare.match(pattern) ?? []).map(found => `${file.path} contains ${found}: ${reason}`),
  )
