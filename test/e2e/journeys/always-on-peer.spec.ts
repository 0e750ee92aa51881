// The always-on peer, started with the command that the Documents page shows.

// @module-tag ci

import { expect, type Page } from '@playwright/test'
import type {} from '../../../src/elements/documents/events.ts'
import { PeerProcess } from '../../support/peer-process.ts'
import { test } from './visitor.ts'

const editorOn = (page: Page) => page.locator('swarm-editor')
const textOn = (page: Page) => editorOn(page).getByRole('textbox', { name: 'Text', exact: true })

test('a document outlives the only browser that had it', async ({ newDevice }, testInfo) => {
  test.slow()
  const ann = await newDevice('Notes')
  await ann.getByRole('textbox', { name: 'Room', exact: true }).fill(`always on ${testInfo.repeatEachIndex}`)
  await ann.getByRole('button', { name: 'Open', exact: true }).click()
  await expect(ann).toHaveURL(/room=always/)
  await editorOn(ann).getByRole('button', { name: 'Invite', exact: true }).click()
  const command = await ann.getByLabel('run this command').inputValue()
  const [, link] = /^npx tabswarm peer '(.+)' --data \S+$/.exec(command)!
  const peer = new PeerProcess([link!, '--data', testInfo.outputPath('peer')])
  try {
    await peer.waitFor(/Keeping "notes"/)
    await textOn(ann).press('ControlOrMeta+End')
    await expect(editorOn(ann).locator('.badge')).toContainText('Saved on the always-on peer')
    // The badge is drawn with a delay, so right after a key it can still show the previous confirmation. The event cannot.
    await editorOn(ann).evaluate((editor: HTMLElement) =>
      editor.addEventListener('swarm-document-status', ({ detail }) => (editor.dataset.alwaysOn = detail.alwaysOn)),
    )
    await textOn(ann).pressSequentially('Kept overnight')
    await expect(editorOn(ann)).toHaveAttribute('data-always-on', 'saved')
    await ann.context().close()

    const bob = await newDevice()
    await bob.goto(link!)
    await expect(textOn(bob)).toContainText('Kept overnight')
  } finally {
    await peer.stop('SIGKILL')
  }
})
