// Records the README's animation, in which two real tabs form a swarm, and a peer catches up on a rumor. Build the site with
// `npm run pages`, then run `npx tsx test/unit/readme/record-swarm.ts` on an idle machine.

import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as delay } from 'node:timers/promises'
import type { Page } from '@playwright/test'
import gifenc from 'gifenc'
import { PNG } from 'pngjs'
import { serveSite } from '../../e2e/elements/site-server.ts'
import { expectPeers, runExperiment } from '../../e2e/journeys/swarm.ts'
import { fixGeneratedName } from '../../e2e/journeys/visitor.ts'
import { launchOnLoopback } from '../../e2e/lesson/class-network.ts'
import { loopbackPermissions } from '../../e2e/network/test-page-server.ts'
import { openWindow } from '../../e2e/open-window.ts'

const root = join(import.meta.dirname, '../../..')
const heightPx = 556
const [firstWidthPx, secondWidthPx, gapPx] = [920, 390, 8]
const frameMs = 150
const colors = 96

interface Frame {
  readonly image: PNG
  readonly seconds: number
}

async function recordFrames(): Promise<readonly Frame[]> {
  const site = await serveSite(process.argv[2] ?? join(root, 'dist/pages'))
  const browser = await launchOnLoopback()
  try {
    const context = await browser.newContext({ colorScheme: 'light', permissions: [...loopbackPermissions] })
    await fixGeneratedName(context)
    const tabs = [await openWindow(context), await openWindow(context)] as const
    await tabs[0].setViewportSize({ width: firstWidthPx, height: heightPx })
    await tabs[1].setViewportSize({ width: secondWidthPx, height: heightPx })
    const frames: Frame[] = []
    async function record(durationMs: number): Promise<void> {
      for (const endMs = Date.now() + durationMs; Date.now() < endMs; ) {
        const startMs = Date.now()
        const [shots] = await Promise.all([Promise.all(tabs.map(tab => tab.screenshot())), delay(frameMs)])
        frames.push({ image: sideBySide(shots), seconds: (Date.now() - startMs) / 1000 })
      }
    }
    await showSwarm(tabs[0], site.origin)
    await expectPeers(tabs[0], 4)
    await record(4000)
    await showSwarm(tabs[1], site.origin)
    await record(4000)
    for (const [experiment, durationMs] of [
      ['Take Fox offline', 1500],
      ['Spread another rumor', 5500],
      ['Reconnect Fox', 5000],
    ] as const) {
      await runExperiment(tabs[0], experiment)
      await record(durationMs)
    }
    return frames
  } finally {
    await browser.close()
    await site.close()
  }
}

async function showSwarm(tab: Page, url: string): Promise<void> {
  await tab.goto(url)
  await tab.evaluate(() => scrollTo(0, document.getElementById('swarm')!.offsetTop - 8))
}

function sideBySide(screenshots: readonly Buffer[]): PNG {
  const image = new PNG({ width: firstWidthPx + gapPx + secondWidthPx, height: heightPx })
  image.data.fill(Buffer.from([82, 96, 111, 255]))
  for (const [index, screenshot] of screenshots.entries()) {
    const tab = PNG.sync.read(screenshot)
    PNG.bitblt(tab, image, 0, 0, tab.width, tab.height, index * (firstWidthPx + gapPx), 0)
  }
  return image
}

/** Pixels that did not change are transparent, which compresses them to nearly nothing. */
function encodeGif(frames: readonly Frame[]): Uint8Array {
  const images = frames.map(({ image }) => image)
  const sample = images.filter((_, index) => index % 10 === 0).map(({ data }) => data)
  const palette = gifenc.quantize(new Uint8Array(Buffer.concat(sample)), colors)
  const transparentIndex = palette.length
  const paletteWithTransparency = [...palette, [0, 0, 0]]
  const gif = gifenc.GIFEncoder()
  let previous: Uint8Array | undefined
  images.forEach(({ data, width, height }, index) => {
    const pixels = gifenc.applyPalette(new Uint8Array(data), palette)
    const changes = pixels.map((color, at) => (previous?.[at] === color ? transparentIndex : color))
    gif.writeFrame(changes, width, height, {
      palette: paletteWithTransparency,
      transparent: true,
      transparentIndex,
      dispose: 1,
      delay: frames[index]!.seconds * 1_000,
    })
    previous = pixels
  })
  gif.finish()
  return gif.bytes()
}

writeFileSync(join(root, 'demo/docs/swarm.gif'), encodeGif(await recordFrames()))
