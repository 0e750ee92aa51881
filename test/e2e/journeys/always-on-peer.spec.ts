// The always-on peer, started with the command that the Share dialog of Notes shows.

// @module-tag ci

import { expect } from '@playwright/test'
import { PeerProcess } from '../../support/peer-process.ts'
import { buttonOn, createNote, share, statusOn, textOn, type } from '../notes/notes-page.ts'
import { test } from './visitor.ts'

test('one peer keeps two notes after the only browser that had them has closed', async ({ newDevice }, testInfo) => {
  test.slow()
  const ann = await newDevice('Notes')
  await createNote(ann, '# First')
  const first = await share(ann, 'Ann')
  await createNote(ann, '# Second')
  const second = await share(ann)
  await buttonOn(ann, 'Share').click()
  await ann.getByText('Keep it available with an always-on peer').click()
  const [, links] = /^npx (?:--offline )?tabswarm peer '(.+)' --data \S+$/.exec(
    await ann.getByLabel('Command').inputValue(),
  )!
  await ann.keyboard.press('Escape')
  const peer = new PeerProcess([...links!.split("' '"), '--data', testInfo.outputPath('peer')])
  try {
    for (const title of ['First', 'Second']) {
      await ann.getByRole('link', { name: title }).click()
      await expect(textOn(ann)).toContainText(title)
      await type(ann, ' was kept')
      await expect(statusOn(ann)).toContainText('Saving…') // Until then, it shows the previous confirmation.
      await expect(statusOn(ann)).toHaveText(/Saved here\s+saved by an always-on peer/, { timeout: 60_000 })
    }
    await ann.context().close()

    const bob = await newDevice()
    await bob.goto(first.edit)
    await expect(textOn(bob)).toHaveText('# First was kept')
    await bob.goto(second.view)
    await expect(bob.getByRole('heading', { name: 'Second was kept' })).toBeVisible()
    await expect(statusOn(bob)).toContainText('in sync with an always-on peer')
  } finally {
    await peer.stop('SIGKILL')
  }
})
