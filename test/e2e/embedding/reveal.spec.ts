// The elements in a real reveal.js deck, from the downloaded folder.

import { symlink } from 'node:fs/promises'
import { join } from 'node:path'
import { expect, type Page, test } from '@playwright/test'
import { labNames } from '../../../src/tooling/lab-names.ts'
import { isInSample } from '../../support/tiers.ts'
import { expectPeers, inviteDevice } from '../journeys/swarm.ts'
import { openWindow } from '../open-window.ts'
import { embeddingSnippet } from '../package/snippets.ts'
import { type Published, publish, type Takeaways, visitAsAuthor, writeFiles } from './author.ts'
import { runChecklist } from './checklist.ts'
import { widgetNames } from './embed-dialog.ts'

/** Builds a deck from the guide's recipe. The slides follow the recipe's title slide. */
async function publishDeck(takeaways: Takeaways, folder: string, slides: readonly string[]): Promise<Published> {
  const recipe = embeddingSnippet('reveal.js', 'publishing-tools')
  await writeFiles(folder, { 'index.html': recipe.replace(/<section><swarm-.*<\/section>/s, () => slides.join('\n')) })
  await symlink(join(takeaways.folder, 'tabswarm'), join(folder, 'tabswarm'))
  await symlink(join(import.meta.dirname, '../../../node_modules/reveal.js/dist'), join(folder, 'dist'))
  return await publish(folder)
}

test.describe('checklist', () =>
  runChecklist({
    publish: (takeaways, folder) =>
      publishDeck(
        takeaways,
        folder,
        widgetNames.map(name => `<section id="${name}"><h3>Title</h3>${takeaways.tag(name)}</section>`),
      ),
    pathOf: widget => `#/${widget}`,
    setTheme: (page, theme) =>
      page.locator('link[href*="theme/"]').evaluate(
        async (link: HTMLLinkElement, name) => {
          link.href = `dist/theme/${name}.css`
          await new Promise(resolve => link.addEventListener('load', resolve))
        },
        theme === 'dark' ? 'dracula' : 'white',
      ),
    isDeck: true,
    secondTab: 'button',
  }))

test.describe('on a slide', () => {
  const labs = labNames().filter(isInSample)
  let deck: Published
  test.beforeAll(async ({ browser }, { outputDir }) => {
    test.setTimeout(180_000)
    deck = await publishDeck(await visitAsAuthor(browser), outputDir, ['<section><swarm-lab></swarm-lab></section>'])
  })
  test.afterAll(() => deck.close())

  for (const name of labs)
    test(`${name} fits at every step`, async ({ page }) => {
      await page.emulateMedia({ reducedMotion: 'reduce' })
      await page.goto(`${deck.url}#/1`)
      await page.locator('swarm-lab').evaluate((lab, name) => lab.setAttribute('protocol', name), name)
      await expect(page.getByText('Try it')).toBeVisible()
      for (const step of await page.locator('.player-track li:not(.missed) button').all()) {
        await step.click()
        await expect
          .poll(() => page.locator('.lab').evaluate(lab => lab.scrollHeight - lab.clientHeight))
          .toBeLessThan(2)
      }
    })
})

test.describe('a deck', () => {
  let deck: Published
  test.beforeAll(async ({ browser }, { outputDir }) => {
    test.setTimeout(180_000)
    // Slides that fade stay in the viewport while they are hidden.
    const slides = [
      '<swarm-proof-of-work></swarm-proof-of-work>',
      '<swarm-lab protocol="raft"></swarm-lab>',
      '<swarm-board document="plan"></swarm-board>',
      '<swarm-proof-of-work></swarm-proof-of-work>',
    ].map(tag => `<section data-transition="fade">${tag}</section>`)
    deck = await publishDeck(await visitAsAuthor(browser), outputDir, slides)
  })
  test.afterAll(() => deck.close())
  test.use({ viewport: { width: 1920, height: 1080 } })

  const expectSlide = (page: Page, index: number) => expect(page).toHaveURL(`${deck.url}#/${index}`)

  test('stops mining and playing on a hidden slide, and a clicker works from inside a field', async ({ context }) => {
    const [page, observer] = [await openWindow(context), await openWindow(context)]
    await page.goto(`${deck.url}#/1`)
    await expect(page.getByLabel('Pay to').locator('option')).toHaveCount(3)
    await observer.goto(`${deck.url}#/1`)
    const miningPeer = observer.locator('.mining-ring')
    await page.getByLabel('Keep mining').check()
    await expect(miningPeer).toHaveCount(1)

    await page.getByLabel('Coins', { exact: true }).press('PageDown')
    await expectSlide(page, 2)
    await expect(miningPeer).toHaveCount(0)
    await expect(page.locator('[part=overview] svg')).toHaveCount(0)

    const play = page.locator('swarm-lab .play')
    await play.click()
    await expect(play).toHaveAccessibleName('Pause')
    await page.keyboard.press('PageUp')
    await expect(play).toHaveAttribute('aria-label', 'Play')
    await expect(miningPeer).toHaveCount(1)
  })

  test('closes an invitation when its slide is hidden, and keeps a wheel that scrolls a panel @full', async ({
    page,
  }) => {
    await page.goto(`${deck.url}#/1`)
    await page.evaluate('Reveal.configure({ mouseWheel: true })')
    await inviteDevice(page)
    await expect(page.getByRole('dialog')).toBeVisible()
    await page.keyboard.press('PageDown')
    await page.getByRole('button', { name: 'All controls' }).click()
    await page.locator('swarm-lab .description').hover()
    await page.mouse.wheel(0, 300)
    await expect(page.locator('.lab')).not.toHaveJSProperty('scrollTop', 0)
    expect(await page.evaluate('Reveal.getIndices().h')).toBe(2)
  })

  test('moves only one peer to a frame that shows the same deck, as the speaker view does @full', async ({ page }) => {
    await page.goto(`${deck.url}#/1`)
    await expectPeers(page, 4)
    await page.evaluate(() =>
      document.body.append(Object.assign(document.createElement('iframe'), { src: '?receiver#/1', width: '900' })),
    )
    await expect(
      page.frameLocator('iframe').getByRole('group', { name: 'Peers on this page' }).locator('[aria-pressed]'),
    ).toHaveCount(1)
    await expectPeers(page, 4)
  })

  test('continues an activity that appears again on a later slide', async ({ page }) => {
    await page.goto(`${deck.url}#/1`)
    for (const [index, slide] of [1, 4, 1].entries()) {
      await page.evaluate(`Reveal.slide(${slide})`)
      const card = page.locator('section.present [part=card]')
      await expect(card.getByLabel('Pay to').locator('option')).toHaveCount(3)
      await card.getByRole('button', { name: 'Mine a block' }).click()
      await expect(card).toContainText(`${50 * (index + 1)} coins`)
    }
  })

  test('opens a share link on its slide and at its step', async ({ page, context }) => {
    await page.goto(`${deck.url}#/2`)
    const caption = page.locator('.sentences > p').first()
    await expect(page.getByText('Try it')).toBeVisible()
    const setup = await caption.innerText()
    await page.getByRole('button', { name: 'Next', exact: true }).click()
    await expect(caption).not.toHaveText(setup)
    await page.getByRole('button', { name: 'All controls' }).click()
    await page.getByRole('button', { name: 'Share or embed' }).click()
    const link = await page.getByLabel('Link to this point of the run').first().inputValue()
    expect(link).toContain('#/2?swarm-lab=1&')

    const reader = await openWindow(context)
    await reader.goto(link)
    await expectSlide(reader, 2)
    await expect(reader.locator('.sentences > p').first()).toHaveText(await caption.innerText())
  })

  test('keeps an invited tab on its slide and in its room, even after a reload', async ({ context }) => {
    const tabs = [await openWindow(context), await openWindow(context)]
    for (const tab of tabs) await tab.goto(`${deck.url}#/1?room=seminar`)
    for (const step of ['open', 'reload']) {
      if (step === 'reload') await tabs[1]!.reload()
      await expectSlide(tabs[1]!, 1)
      await expect(tabs[1]!.locator('section.present [part=status]')).toHaveText(/^\s*2 peers/)
    }
  })

  test('keeps a dragged card under the pointer on a scaled slide @full', async ({ page }) => {
    await page.goto(`${deck.url}#/3`)
    const board = page.locator('swarm-board')
    await board.getByRole('button', { name: 'Add a card' }).first().click()
    await page.keyboard.type('Read the paper\n')
    await page.keyboard.press('Escape')
    const card = (await board.locator('.card').first().boundingBox())!
    await page.mouse.move(card.x + 20, card.y + 10)
    await page.mouse.down()
    await page.mouse.move(card.x + 420, card.y + 60, { steps: 4 })
    const dragged = (await board.locator('.ghost').boundingBox())!
    expect(Math.hypot(dragged.x - card.x - 400, dragged.y - card.y - 50)).toBeLessThan(20)
  })
})
