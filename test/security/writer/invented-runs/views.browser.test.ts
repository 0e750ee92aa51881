// Guarantee: a node operator cannot corrupt other runs. Events that it invents must not make any view of a lab throw.

import { expect, inject, it, onTestFinished } from 'vitest'
import { page } from 'vitest/browser'
import { loadElement } from '../../../../src/elements/element-loaders.ts'
import type { SwarmLab } from '../../../../src/elements/lab/swarm-lab.ts'
import { selectionOf } from '../../../../src/elements/lab/view/selection.ts'
import type { Lab } from '../../../../src/lab/define-lab.ts'
import { LabSession } from '../../../../src/lab/interactive/session.ts'
import { InventedRun } from './invented-run.ts'

const labLoaders = import.meta.glob<Lab>('../../../../src/protocols/*/lab.ts', { import: 'default' })
const commonViews = ['network', 'timeline', 'state', 'properties', 'faults', 'operations', 'charts', 'event-log']
const inventionsPerRun = 60

it.for(inject('labNames'))('%s', async name => {
  const errors: unknown[] = []
  const collect = ({ reason }: PromiseRejectionEvent) => errors.push(reason)
  addEventListener('unhandledrejection', collect)
  onTestFinished(() => removeEventListener('unhandledrejection', collect))
  const invented = new InventedRun(await labLoaders[`../../../../src/protocols/${name}/lab.ts`]!(), 1)
  const session = new LabSession(invented.run, () => invented.run.history.membersAt(0)[0]!)
  const views = await showAllViews(session)
  for (let count = 0; count < inventionsPerRun; count++) {
    const [event] = invented.invent()
    if (event === undefined) continue
    session.goTo(event.index + 1)
    if ('node' in event) selectionOf(session).select({ peer: event.node })
    await new Promise(requestAnimationFrame)
  }
  expect(errors).toEqual([])
  expect(views.filter(({ shadowRoot }) => shadowRoot!.childElementCount === 0)).toEqual([])
})

async function showAllViews(session: LabSession): Promise<HTMLElement[]> {
  const names = [...commonViews, ...(session.lab.hasMiners ? ['mining'] : [])].map(name => `swarm-${name}`)
  await Promise.all(['swarm-lab', ...names].map(loadElement))
  const lab = document.createElement('swarm-lab') as SwarmLab
  await lab.openSession(Promise.resolve({ session, attributes: {} }))
  const views = [lab, ...names.map(name => Object.assign(document.createElement(name), { session }))]
  await page.viewport(1800, 1600) // diagrams are drawn only in the viewport
  document.body.style.cssText = 'display: grid; grid: auto-flow 400px / repeat(3, 600px)'
  document.body.replaceChildren(...views)
  return views
}
