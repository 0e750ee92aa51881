// Computes the expected results in Node before the Chromium tests start.

import type { TestProject } from 'vitest/node'
import { isInSample } from '../support/tiers.ts'
import { type ComputationDigests, computeDigests, labs } from './cross-engine-determinism.ts'

declare module 'vitest' {
  interface ProvidedContext {
    readonly labNames: readonly string[]
    readonly answersFromNode: ComputationDigests
  }
}

export default function setUp(project: TestProject): void {
  const labNames = labs.map(({ name }) => name).filter(isInSample)
  project.provide('labNames', labNames)
  project.provide('answersFromNode', computeDigests(labNames))
}
