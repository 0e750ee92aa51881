// Follows the guide's recipe in JupyterLab, which is installed with micromamba on first use. Without it, the tests are skipped.

// @module-tag full

import { spawn } from 'node:child_process'
import { randomUUID } from 'node:crypto'
import { once } from 'node:events'
import { delimiter, join } from 'node:path'
import { expect, type Page, test } from '@playwright/test'
import { loaderCode, selfHostedRoots } from '../../../src/elements/embed/snippets.ts'
import { expectPeers } from '../journeys/swarm.ts'
import { type Published, type Takeaways, writeFiles } from './author.ts'
import { runChecklist } from './checklist.ts'
import { copyElements, installCondaTool, micromamba, pagesOf, recipe } from './publishing-tools.ts'

const token = randomUUID()
/** Without `reset`, JupyterLab would also restore the notebooks of earlier tests. */
const labPath = (path: string) => `lab${path}?reset&token=${token}`

/** A notebook whose only cell has been run. */
function notebookOf(source: string): string {
  const output = { output_type: 'display_data', metadata: {}, data: { 'text/html': source.replace('%%html\n', '') } }
  return JSON.stringify({
    nbformat: 4,
    nbformat_minor: 5,
    metadata: { kernelspec: { name: 'python3', display_name: 'Python 3' } },
    cells: [{ id: 'widget', cell_type: 'code', execution_count: 1, metadata: {}, source, outputs: [output] }],
  })
}

/** Nothing may be fetched from the internet, and the tests need the app's commands. */
const serverOptions = [
  '--no-browser',
  '--allow-root',
  '--ip=127.0.0.1',
  '--expose-app-in-browser',
  '--LabApp.extension_manager=readonly',
  '--LabApp.check_for_updates_class=jupyterlab.NeverCheckForUpdate',
  `--IdentityProvider.token=${token}`,
]

async function startLab(takeaways: Takeaways, folder: string): Promise<Published> {
  const bin = join(await installCondaTool('jupyter-lab', 'jupyterlab=4.6'), 'bin')
  const [cwd, home] = [join(folder, 'course'), join(folder, 'home')]
  const notebooks = pagesOf(takeaways, 'ipynb', markup =>
    notebookOf(recipe('JupyterLab').replace(/<swarm-.*>/, () => markup)),
  )
  const pasted = loaderCode(selfHostedRoots.notebook, '', 'notebook') + takeaways.tag('gossip')
  await writeFiles(cwd, { ...notebooks, 'week-3/untrusted.ipynb': notebookOf(pasted) })
  await copyElements(takeaways, cwd)
  await writeFiles(home, {
    '.jupyter/lab/user-settings/@jupyterlab/apputils-extension/notification.jupyterlab-settings':
      '{ "fetchNews": "false", "checkForUpdates": false }',
  })

  const env = { HOME: home, PATH: `${bin}${delimiter}${process.env.PATH}` }
  const trust = spawn('jupyter', ['trust', ...Object.keys(notebooks)], { cwd, env, stdio: 'ignore' })
  expect(await once(trust, 'close')).toEqual([0, null])
  const server = spawn('jupyter-lab', serverOptions, { cwd, env, stdio: ['ignore', 'ignore', 'pipe'] })
  const closed = once(server, 'close')
  let log = ''
  const url = await new Promise<string>((resolve, reject) => {
    server.stderr.on('data', chunk => {
      log += chunk
      const [, url] = /is running at:.*?(http:\/\/127\.0\.0\.1:\d+\/)/s.exec(log) ?? []
      if (url !== undefined) resolve(url)
    })
    void closed.then(() => reject(new Error(`JupyterLab did not start:\n${log}`)))
  })
  return {
    url,
    async close() {
      server.kill()
      await closed
    },
  }
}

interface LabWindow {
  readonly jupyterapp: {
    readonly commands: { execute(command: string, options: object): Promise<unknown> }
    readonly shell: { widgets(area: string): Iterable<{ dispose(): void }> }
  }
}

const execute = (page: Page, command: string, options = {}) =>
  page.evaluate(
    async ([command, options]) =>
      void (await (window as unknown as LabWindow).jupyterapp.commands.execute(command, options)),
    [command, options] as const,
  )

test.describe('JupyterLab', () => {
  test.skip(micromamba === null, 'needs micromamba')
  let lab: Published

  runChecklist({
    publish: async (takeaways, folder) => (lab = await startLab(takeaways, folder)),
    pathOf: name => labPath(`/tree/${name}.ipynb`),
    hasArticles: true,
    start: {
      path: labPath(''),
      goTo: (page, name) => page.locator('.jp-DirListing').getByText(`${name}.ipynb`, { exact: true }).dblclick(),
    },
    // The Close command may ask whether to save, because a kernel that starts changes the notebook's metadata.
    leave: page =>
      page.evaluate(() => {
        for (const widget of [...(window as unknown as LabWindow).jupyterapp.shell.widgets('main')]) widget.dispose()
      }),
    async setTheme(page, theme) {
      await execute(page, 'apputils:change-theme', { theme: theme === 'dark' ? 'JupyterLab Dark' : 'JupyterLab Light' })
      await expect(page.locator('body')).toHaveAttribute('data-jp-theme-light', `${theme === 'light'}`)
      await expect(page.locator('#jupyterlab-splash')).toHaveCount(0)
    },
    secondTab: 'button',
  })

  test('the dialog’s code works in somebody else’s notebook in a subfolder, once its cell is run', async ({ page }) => {
    await page.goto(lab.url + labPath('/tree/week-3/untrusted.ipynb'))
    await expect(page.getByText('Python 3 (ipykernel) | Idle')).toBeVisible({ timeout: 60_000 })
    await expect(page.locator('swarm-gossip')).toHaveCount(0)
    await page.locator('.jp-Cell .cm-content').press('Control+Enter')
    await expectPeers(page, 4)
  })
})
