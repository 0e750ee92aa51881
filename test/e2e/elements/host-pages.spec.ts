// On someone else's page, an element follows the page's theme, ignores its text styles, and shares the keyboard with it.

import { join } from 'node:path'
import { expect, type Locator, type Page, test } from '@playwright/test'
import { builtSiteFolder } from '../build-pages.ts'

const origin = 'https://school.example'
const calculator = '<swarm-mining></swarm-mining>'
const lab = '<swarm-lab protocol="raft"></swarm-lab>'

async function openHostPage(page: Page, styles: string, body: string): Promise<void> {
  await page.route(`${origin}/**`, route => {
    const { pathname } = new URL(route.request().url())
    if (pathname === '/night.css') return route.fulfill({ contentType: 'text/css', body: 'body { background: #111 }' })
    if (pathname !== '/') return route.fulfill({ path: join(builtSiteFolder(), pathname) })
    const head = `<title>A course</title><style>${styles}</style><script type="module" src="elements.js"></script>`
    return route.fulfill({ contentType: 'text/html', body: `<!doctype html><html lang="en">${head}${body}` })
  })
  await page.goto(origin)
}

const inks = { light: 'rgb(23, 32, 43)', dark: 'rgb(232, 236, 242)' }
const expectTheme = (element: Locator, theme: keyof typeof inks) => expect(element).toHaveCSS('color', inks[theme])

test.describe('the theme', () => {
  const pages = [
    ['a plain page', '', 'dark', 'light'],
    ['a dark color scheme', ':root { color-scheme: dark }', 'light', 'dark'],
    ['a dark background', 'body { background: oklch(0.2 0.02 260) }', 'light', 'dark'],
    ['light text on an image', 'main { background: linear-gradient(#000, #123); color: #fff }', 'light', 'dark'],
    ['gray text on a plain page', 'main { color: #999 }', 'dark', 'light'],
    ['a white box on a dark page', ':root { color-scheme: light dark } main { background: #fff }', 'dark', 'light'],
    ['--tabswarm-theme', 'main { background: #111; --tabswarm-theme: light }', 'dark', 'light'],
  ] as const
  for (const [name, styles, colorScheme, theme] of pages)
    test(`is ${theme} with ${name} on a ${colorScheme} system`, async ({ page }) => {
      await page.emulateMedia({ colorScheme })
      await openHostPage(page, styles, `<main>${calculator}</main>`)
      await expectTheme(page.locator('swarm-mining'), theme)
    })

  test("follows the page's switch, however it works", async ({ page }) => {
    const styles = `
      [data-theme=dark] { color-scheme: dark }
      [data-theme=system] { color-scheme: light dark }
      .night { background: #111; transition: background 0.2s }`
    await openHostPage(page, styles, calculator)
    const element = page.locator('swarm-mining')
    await expectTheme(element, 'light')

    await page.locator('html').evaluate(root => root.setAttribute('data-theme', 'dark'))
    await expectTheme(element, 'dark')
    await page.locator('html').evaluate(root => root.setAttribute('data-theme', 'system'))
    await expectTheme(element, 'light')
    await page.emulateMedia({ colorScheme: 'dark' })
    await expectTheme(element, 'dark')
    await page.emulateMedia({ colorScheme: 'light' })
    await expectTheme(element, 'light')

    await page.locator('body').evaluate(body => body.classList.add('night'))
    await expectTheme(element, 'dark')
    await page.locator('body').evaluate(body => body.classList.remove('night'))
    await expectTheme(element, 'light')

    await page.addStyleTag({ url: 'night.css' })
    await expectTheme(element, 'dark')
  })

  test('reaches the elements inside a lab, and yields to the theme attribute', async ({ page }) => {
    await openHostPage(page, 'body { background: #111 }', lab)
    const diagram = page.locator('swarm-diagram').first()
    await expectTheme(diagram, 'dark')
    await page.locator('swarm-lab').evaluate(element => element.setAttribute('theme', 'light'))
    await expectTheme(diagram, 'light')
  })
})

test("the page's root font size and text styles do not change a lab's layout", async ({ context }) => {
  const measure = async (styles: string) => {
    const page = await context.newPage()
    await page.emulateMedia({ reducedMotion: 'reduce' })
    await openHostPage(page, styles, lab)
    await expect(page.locator('.node')).toHaveCount(5)
    await expect(page.locator('swarm-properties li').first()).toBeAttached()
    return () =>
      page.locator('h2, .caption, .player, .node').evaluateAll(elements =>
        elements.map(element => {
          const { fontSize, textAlign, textShadow, textTransform } = getComputedStyle(element)
          return { ...element.getBoundingClientRect().toJSON(), fontSize, textAlign, textShadow, textTransform }
        }),
      )
  }
  const plain = await measure('')
  const text = `font: italic 42px/3 serif; text-align: center; text-transform: uppercase; text-shadow: 1px 1px red;
    text-indent: 2em; letter-spacing: 3px; word-spacing: 9px; white-space: nowrap`
  for (const rootPx of [10, 20]) {
    const styled = await measure(`html { font-size: ${rootPx}px } body { ${text} }`)
    await expect(async () => expect(await styled()).toEqual(await plain())).toPass()
  }
})

test("text follows the reader's default font size and --swarm-scale", async ({ page, context }) => {
  const devTools = await context.newCDPSession(page)
  await devTools.send('Page.setFontSizes', { fontSizes: { standard: 20 } })
  await openHostPage(page, 'html { font-size: 10px; --swarm-scale: 1.5 }', calculator)
  await expect(page.locator('swarm-mining')).toHaveCSS('font-size', '30px')
})

test.describe('the keyboard', () => {
  /** Like a slide deck, the page takes every key that reaches it. */
  async function takeKeys(page: Page): Promise<() => Promise<string[]>> {
    const keys = await page.evaluateHandle(() => {
      const taken: string[] = []
      document.addEventListener('keydown', event => {
        taken.push(event.key)
        event.preventDefault()
      })
      return taken
    })
    return () => keys.evaluate(taken => taken.splice(0))
  }

  async function press(control: Locator, ...keys: string[]): Promise<void> {
    await control.focus()
    for (const key of keys) await control.page().keyboard.press(key)
  }

  test('controls keep their own keys, and pass on the rest', async ({ page }) => {
    await openHostPage(page, '', calculator)
    const takenKeys = await takeKeys(page)

    const field = page.getByRole('textbox').first()
    await field.clear()
    await page.keyboard.type('exam on friday / 9?')
    await press(field, 'ArrowLeft', 'Backspace', 'PageDown', 'Control+k')
    await expect(field).toHaveValue('exam on friday / ?')
    expect(await takenKeys()).toEqual(['PageDown', 'Control', 'k'])

    const slider = page.getByRole('slider').first()
    const before = await slider.inputValue()
    await press(slider, 'ArrowLeft', 'PageUp', 'b')
    await expect(slider).not.toHaveValue(before)
    expect(await takenKeys()).toEqual(['PageUp', 'b'])

    await press(page.getByRole('button').first(), 'ArrowRight', 'PageDown', 'Space')
    expect(await takenKeys()).toEqual(['ArrowRight', 'PageDown'])
  })

  test('a lab keeps its shortcuts unless they are off, and Escape closes its dialog', async ({ page }) => {
    await openHostPage(page, '', lab)
    const takenKeys = await takeKeys(page)
    await expect(page.locator('swarm-properties li').first()).toBeAttached() // The shortcuts load with the panels.
    const share = page.getByRole('button', { name: 'Share or embed' })
    await press(share, 'ArrowRight', 'PageDown')
    expect(await takenKeys()).toEqual(['PageDown'])

    await page.locator('swarm-lab').evaluate(element => element.setAttribute('keys', 'off'))
    await press(share, 'ArrowRight', 'Enter')
    await expect(page.getByRole('dialog')).toBeVisible()
    await page.keyboard.press('Escape')
    await expect(page.getByRole('dialog')).toBeHidden()
    expect(await takenKeys()).toEqual(['ArrowRight'])
  })
})
