// Model-checks a lab by testing its properties on every interleaving of events in a small, bounded cluster.

import type { Finding, Property } from '../engine/checkers/properties/property.ts'
import { PropertyError } from '../engine/checkers/properties/property-error.ts'
import { resultOf } from '../engine/checkers/time-slicing.ts'
import { holds } from '../engine/checkers/verdict.ts'
import { toText } from '../engine/core/text.ts'
import { defaultExplorationBounds, type ExplorationBounds } from '../engine/simulator/exploration/bounds.ts'
import {
  type ExplorationProgress,
  type ExplorationResult,
  exploreProtocol,
} from '../engine/simulator/exploration/breadth-first-search.ts'
import type { ExplorationProperty } from '../engine/simulator/exploration/property-checking.ts'
import { english } from '../locales/translator.ts'
import { type Lab, protocolOf } from './define-lab.ts'
import { findMutant } from './experiment.ts'

export type { ExplorationResult } from '../engine/simulator/exploration/breadth-first-search.ts'

/** Omitted bounds default to those from `explorationBoundsOf`. */
export interface ExplorationOptions extends Partial<ExplorationBounds> {
  readonly nodeCount: number
  readonly mutant?: string
  readonly options?: Readonly<Record<string, unknown>>
  /** Polled regularly. Return true on a timeout or to abort. */
  readonly isCancelled?: () => boolean
  readonly onProgress?: (seen: ExplorationProgress) => void
}

/** Returns a lab's default bounds. */
export const explorationBoundsOf = (lab: Lab): ExplorationBounds => ({
  ...defaultExplorationBounds,
  ...lab.explorationBounds,
})

export function exploreLab(lab: Lab, explorationOptions: ExplorationOptions): ExplorationResult {
  const { nodeCount, mutant: name, options, isCancelled, onProgress, ...bounds } = explorationOptions
  const mutant = name === undefined ? undefined : findMutant(lab, name)
  const allOptions = { ...lab.defaultOptions, ...mutant?.options, ...options }
  return exploreProtocol({
    protocol: protocolOf(lab, allOptions, mutant),
    nodes: nodeCount,
    properties: lab.properties.flatMap(property => explorationPropertiesOf(property, allOptions)),
    bounds: { ...explorationBoundsOf(lab), ...bounds },
    isCancelled,
    onProgress,
  })
}

/**
 * Adapts a property for the model checker, which checks safety at every event and liveness in terminal states. Saves
 * are instantaneous there, so there are no `synced` events.
 */
export function explorationPropertiesOf(property: Property, options: object): readonly ExplorationProperty[] {
  const { id } = property
  const memory = () => property.memory(options)
  switch (property.type) {
    case 'safety':
      return [
        {
          id,
          memory,
          checkEvent: reportingFailures(id, (memory, event, cluster) => property.check(memory, event, cluster)),
          checkTerminalState: reportingFailures(id, (memory, cluster) => {
            const verdict = property.atEnd === undefined ? holds : resultOf(property.atEnd(memory, cluster))
            return verdict.type !== 'violated' || verdict.explanation
          }),
        },
      ]
    case 'liveness':
      return [
        {
          id,
          memory,
          checkEvent: reportingFailures(
            id,
            (memory, event, cluster) => property.observe?.(memory, event, cluster) ?? true,
          ),
          checkTerminalState: reportingFailures(id, property.check),
        },
      ]
    case 'reachability':
      return []
  }
}

const reportingFailures =
  (id: string, check: (...args: any[]) => Finding) =>
  (...args: unknown[]): true | string => {
    try {
      const finding = check(...args)
      return finding === true || english(toText(finding))
    } catch (error) {
      throw new PropertyError(id, 'during the exploration', error)
    }
  }
