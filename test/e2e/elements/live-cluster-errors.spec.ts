// What a reader is told when a live cluster cannot be joined or restarted.

// @module-tag full

import { expect, type Locator, test } from '@playwright/test'
import type { SwarmLiveCluster } from '../../../src/elements/lab/live-cluster/swarm-live-cluster.ts'
import type { LabAttributes } from '../../../src/lab/experiment-from-attributes.ts'
import { portuguese, spanish } from '../../support/translators.ts'
import { next, teach } from '../lesson/class-steps.ts'
import { runOn } from './lab-sections.ts'
import { useSite } from './site-server.ts'

const site = useSite()

const restartWith = (cluster: Locator, attributes: LabAttributes) =>
  cluster.evaluate(
    (element: SwarmLiveCluster, labAttributes) => Object.assign(element, { labAttributes }).requestRestart(() => {}),
    attributes,
  )

test('a failure to join or restart shows a translated message and logs the details', async ({ page }) => {
  const warnings: string[] = []
  page.on('console', message => warnings.push(message.text()))
  await page.goto(`${site.origin}demo/lab.html?protocol=ping&room=errors&nodes=129&lang=es`)
  const cluster = page.locator('swarm-live-cluster')
  const expectError = (text: string) =>
    expect(cluster.locator('.error')).toHaveText(`${spanish('An error occurred')}. ${text}`)
  await expectError(
    spanish('Could not join the cluster: real peers run at most {nodesMax} nodes. Choose fewer nodes and try again.', {
      nodesMax: 128,
    }),
  )

  await page.locator('swarm-lab').evaluate(lab => lab.setAttribute('nodes', '2'))
  await cluster.getByRole('button', { name: spanish('Try again') }).click()
  await expect(cluster.locator('.windows .node')).toHaveCount(2)

  await restartWith(cluster, { nodes: '129' })
  await expectError(
    spanish('Could not restart the cluster: real peers run at most {nodesMax} nodes. Choose fewer nodes.', {
      nodesMax: 128,
    }),
  )
  await restartWith(cluster, { scenario: 'unknown' })
  await expectError(
    spanish('Could not restart the cluster. Try again, or reload the page. See the browser console for details.'),
  )
  expect(warnings).toContainEqual(expect.stringContaining('scenario: expected one of'))

  await page.evaluate(() => void (document.documentElement.lang = 'en'))
  await expect(cluster.locator('.error')).toHaveText(
    `An error occurred. Could not restart the cluster. Try again, or reload the page. See the browser console for details.`,
  )
})

test('an error disappears when another participant starts a new run', async ({ context }) => {
  const join = async () => {
    const page = await context.newPage()
    await page.goto(`${site.origin}demo/lab.html?protocol=ping&room=new-run&nodes=2&lang=es`)
    const cluster = page.locator('swarm-live-cluster')
    await expect(cluster.locator('.windows .node')).toHaveCount(2)
    return cluster
  }
  const first = await join()
  await restartWith(first, { scenario: 'unknown' })
  await expect(first.locator('.error')).toBeVisible()
  await join() // The second tab starts the next run by itself.
  await expect(first.page().locator('.restart-notice')).toContainText(spanish('Review the previous run'))
  await expect(first.locator('.error')).toBeHidden()
})

test('returning to the simulator while joining is not an error, and the next attempt succeeds', async ({ page }) => {
  await page.goto(`${site.origin}demo/lab.html?protocol=ping&nodes=2`)
  // The cluster opens its disk after the room is joined, and before it has a run.
  await page.locator('swarm-lab').evaluate(lab => {
    const { getAll } = IDBObjectStore.prototype
    IDBObjectStore.prototype.getAll = function (range) {
      if ((range as IDBKeyRange).lower[0].startsWith('clusters/')) {
        IDBObjectStore.prototype.getAll = getAll
        lab.removeAttribute('run-on')
        lab.classList.add('left')
      }
      return getAll.call(this, range)
    }
  })
  await runOn(page, 'Browser tabs')
  await expect(page.locator('swarm-lab')).toHaveClass('left')
  await expect(page.locator('swarm-live-cluster')).toHaveCount(0)
  await expect(page.locator('[part=backend]')).toHaveText('Simulation')

  await runOn(page, 'Browser tabs')
  await expect(page.locator('.windows .node')).toHaveCount(2)
  await expect(page.getByRole('alert')).toHaveCount(0)
})

test('a link to a protected room asks for its password', async ({ page }) => {
  await page.goto(`${site.origin}demo/lab.html?protocol=ping&nodes=2&room=locked&protected=1`)
  await page.getByLabel('Password').fill('secret')
  await page.getByRole('button', { name: 'Join', exact: true }).click()
  await expect(page.locator('.windows .node')).toHaveCount(2)
})

test("a failure to open a class's run shows a translated message", async ({ page }) => {
  await page.goto(`${site.origin}demo/classroom.html?protocol=ping&lang=pt`)
  await teach(page)
  await next(page)
  await expect(page.locator('swarm-lab .player')).toBeVisible()
  await page.locator('label.nodes input').evaluate(input => Object.assign(input, { max: '', value: '129' }))
  await page.getByRole('button', { name: portuguese('Run on student devices') }).click()
  await expect(page.getByRole('alert')).toHaveText(
    portuguese(
      'Could not open the run. Reload the page. If it fails again, the instructor can choose another scenario or node count. See the browser console for details.',
    ),
  )
})
