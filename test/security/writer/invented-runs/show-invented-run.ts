// Processes a forged run as a page would, under a time limit: replays its steps, checks its properties, and renders the
// templates for its diagram and node views.

import { createContext, runInContext } from 'node:vm'
import { loadLazyParts, renderDiagram } from '../../../../src/diagrams/render-diagram.ts'
import type { Property } from '../../../../src/engine/checkers/properties/property.ts'
import type { TraceEvent } from '../../../../src/engine/trace/event.ts'
import type { Lab } from '../../../../src/lab/define-lab.ts'
import { LabSession } from '../../../../src/lab/interactive/session.ts'
import type { NodeView } from '../../../../src/lab/node-view.ts'
import { english } from '../../../../src/locales/translator.ts'
import { drawSession } from '../../../unit/elements/lab/diagram/draw-session.ts'
import { attempt } from './attempt.ts'
import { InventedRun } from './invented-run.ts'

const inventionsPerRun = 40

/** Returns the number of invented events. */
export async function showInventedRun(lab: Lab, seed: number, timeout: number): Promise<number> {
  await loadLazyParts()
  const { view } = (await lab.nodeView?.()) ?? {}
  const propertyErrors: unknown[] = []
  const invented = new InventedRun(
    { ...lab, properties: lab.properties.map(property => neverDecided(property, propertyErrors)) },
    seed,
  )
  const session = new LabSession(invented.run)
  const simulatedLength = session.history.length
  const context = createContext()
  const withTimeLimit = (run: () => void) => runInContext('run()', Object.assign(context, { run }), { timeout })
  for (let count = 0; count < inventionsPerRun; count++)
    withTimeLimit(() => {
      const events = invented.invent()
      for (const event of [...events.slice(0, 1), ...events.slice(-1)]) show(session, event, view)
    })
  invented.run.disconnect()
  withTimeLimit(() => invented.run.propertyVerdicts.reportsAt(session.history.length))
  if (propertyErrors.length > 0) throw propertyErrors[0]
  return session.history.length - simulatedLength
}

/** A page stops checking a property that is decided or has thrown, which an attacker can avoid, but chance cannot. */
function neverDecided(property: Property, errors: unknown[]): Property {
  const tolerant =
    (check: (...parameters: any[]) => unknown) =>
    (...parameters: unknown[]) => {
      try {
        attempt(() => check(...parameters))
      } catch (error) {
        errors.push(error) // the monitor would catch it
      }
      return property.type !== 'reachability'
    }
  return {
    ...property,
    check: tolerant(property.check),
    ...('observe' in property && { observe: tolerant(property.observe) }),
  } as Property
}

function show(session: LabSession, event: TraceEvent, view: NodeView | undefined): void {
  session.goTo(event.index + 1)
  const drawn = attempt(() => drawSession(session))
  if (drawn !== null) renderDiagram(drawn.diagram)
  if (event.type !== 'step') return
  const { peer, node, timers } = session.replayedNode(event.node)
  const { members, atMs } = session
  if (node !== undefined)
    view?.render({
      peer,
      node,
      timers,
      members,
      atMs,
      changedPaths: new Set(),
      t: english,
      nameOf: String,
      request() {},
    })
}
