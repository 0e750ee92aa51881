// Elements are views. What a page says to other peers is defined in src/services, where it can be tested without a DOM.

import type { SourceFile, TidyRule } from './source-tree.ts'
import { forbiddenCodeIn, isTypeScript } from './typescript-parser.ts'

const forbiddenPatterns = [
  { pattern: /\.channel(?=[<(])|\bnew BroadcastChannel\b/g, reason: 'channels belong in a service' },
  { pattern: /\.records(?=[<(])/g, reason: 'records belong in a service' },
  {
    pattern: /\b(?:create|join|joinOrCreate|openLab)Cluster\b|\bnew RoomCluster\b/g,
    reason: 'clusters are opened by a service',
  },
]

export const viewsOnly: TidyRule = {
  sentence: 'elements define no channels or records, and open no clusters',
  violations: files => files.filter(isElement).flatMap(file => forbiddenCodeIn(file, forbiddenPatterns)),
}

const isElement = (file: SourceFile): boolean => isTypeScript(file) && file.path.startsWith('src/elements/')
