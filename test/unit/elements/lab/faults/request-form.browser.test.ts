// Submits every client request form of every lab, to a running node and to a crashed one.

import { expect, onTestFinished, test } from 'vitest'
import { loadElement } from '../../../../../src/elements/element-loaders.ts'
import type { SwarmFaults } from '../../../../../src/elements/lab/faults/swarm-faults.ts'
import type { Lab } from '../../../../../src/lab/define-lab.ts'
import { injectFaults } from '../../../../../src/lab/interactive/inject-faults.ts'
import { requestFormsOf } from '../../../../../src/lab/interactive/send-request.ts'
import { LabSession } from '../../../../../src/lab/interactive/session.ts'
import { SimulatedRun } from '../../../../../src/lab/simulated-run.ts'

const labLoaders = import.meta.glob<Lab>('../../../../../src/protocols/*/lab.ts', { import: 'default' })

test.for(Object.keys(labLoaders))('%s offers only requests that can be submitted', async path => {
  const errors: string[] = []
  const collect = ({ message }: ErrorEvent) => errors.push(message)
  addEventListener('error', collect)
  onTestFinished(() => removeEventListener('error', collect))

  const lab = await labLoaders[path]!()
  const session = new LabSession(new SimulatedRun({ lab, seed: 1, scenario: lab.scenarios[0]!.name }), () => null)
  session.play(1)
  await loadElement('swarm-faults')
  const view = Object.assign(document.createElement('swarm-faults') as SwarmFaults, { session })
  document.body.replaceChildren(view)
  await expect.poll(() => view.renderRoot.querySelector('section')).not.toBeNull()

  const names = Object.keys(requestFormsOf(session))
  const form = view.renderRoot.querySelector<HTMLFormElement>('form.request')
  expect(form !== null).toBe(names.length > 0)
  if (form === null) return

  const submitAll = async () => {
    for (const name of names) {
      const requestChoice = form.querySelectorAll('select')[1]!
      requestChoice.value = name
      requestChoice.dispatchEvent(new Event('change'))
      await view.updateComplete
      for (const input of form.querySelectorAll('input')) input.value ||= '1'
      form.requestSubmit()
      await view.updateComplete
    }
  }
  await submitAll()
  expect(
    injectFaults(session, { faults: session.members.map(node => ({ type: 'crash', node, disk: 'synced' })) }),
  ).toBe(true)
  await submitAll()
  expect(errors).toEqual([])
})
