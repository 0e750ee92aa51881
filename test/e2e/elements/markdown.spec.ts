// Tests the Markdown of <swarm-editor>: tasks, tables, code, math, scrolling and printing.

import { expect, type Locator, type Page } from '@playwright/test'
import type { SwarmEditor } from '../../../src/elements/documents/editor/swarm-editor.ts'
import { startRelay } from '../../../src/server/server.ts'
import { findAccessibilityViolations } from './accessibility-checks.ts'
import { DocumentsPageFixture, documentOf, test as documentsTest, editorIn, textIn } from './documents-page-fixture.ts'

const test = documentsTest.extend<{ note: Page }>({
  note: async ({ context, documents }, use) => await use(await documents.open(context, 'Ann', '')),
})

const previewIn = (page: Page) => editorIn(page).locator('.preview')
const scrollerIn = (page: Page) => editorIn(page).locator('.cm-scroller')
const taskIn = (pane: Locator, name: string) => pane.getByRole('checkbox', { name, exact: true })

/** Writes directly to the document, as a peer's edit does. */
async function insert(page: Page, markdown: string, at = 0): Promise<void> {
  const shared = await documentOf(page)
  await shared.evaluate(({ doc }, { markdown, at }) => doc.getText('text').insert(at, markdown), { markdown, at })
}

const sourceOf = async (page: Page) => (await documentOf(page)).evaluate(({ doc }) => doc.getText('text').toString())

async function showView(page: Page, view: 'write' | 'split' | 'read'): Promise<void> {
  await documentOf(page)
  await editorIn(page).evaluate(async (editor: SwarmEditor, view) => {
    editor.view = view
    await editor.updateComplete
  }, view)
}

function requestsOf(page: Page): string[] {
  const urls: string[] = []
  page.context().on('request', request => urls.push(request.url()))
  return urls
}

const sample = `# Plan

- [x] elect
- [ ] replicate

| Left | Middle | Right |
|:--|:-:|--:|
| a | b | c |

\`\`\`js
const quorum = count => Math.floor(count / 2) + 1 // "most"
function vote() { return 'yes' }
\`\`\`

A quorum has $\\frac{n}{2} + 1$ votes.

$$
\\sum_{i=1}^n i
$$
`

test.describe('tasks', () => {
  test('a click on a checkbox in the text checks the task and leaves the caret alone', async ({ note }) => {
    await textIn(note).pressSequentially('- [ ] one\ntwo')
    await taskIn(textIn(note), 'one').click()
    await note.keyboard.type('!')
    expect(await sourceOf(note)).toBe('- [x] one\n- [ ] two!')
    await expect(textIn(note).locator('.cm-line')).toHaveText(['one', 'two!'])
    await expect(taskIn(previewIn(note), 'one')).toBeChecked()
  })

  for (const [behavior, before, keys, after] of [
    ['Mod-Enter checks the task at the caret', '- [ ] a', ['ControlOrMeta+Enter'], '- [x] a'],
    ['Enter continues a numbered list of tasks', '1. [x] a', ['Enter', 'b'], '1. [x] a\n2. [ ] b'],
    ['Enter continues after a task that two people checked', '- [xx] a', ['Enter', 'b'], '- [xx] a\n- [ ] b'],
    ['Enter on an empty task ends the list', '- [ ] a', ['Enter', 'Enter', 'b'], '- [ ] a\n\nb'],
    ['Enter on an empty item leaves a blank line after the list', '- a', ['Enter', 'Enter', 'b'], '- a\n\nb'],
    ['Enter before the text leaves an empty task', '- [ ] a', ['ArrowLeft', 'Enter', 'b'], '- [ ] \n- [ ] ba'],
    ['Backspace removes the whole checkbox', '- [ ] a\n- [ ] b', ['ArrowLeft', 'Backspace'], '- [ ] a\nb'],
    ['the caret steps over a checkbox', '- [ ] a', ['ArrowLeft', 'ArrowLeft', 'b'], 'b- [ ] a'],
  ] as const)
    test(behavior, async ({ note }) => {
      await textIn(note).focus()
      await note.keyboard.insertText(before)
      for (const key of keys) await note.keyboard.press(key)
      expect(await sourceOf(note)).toBe(after)
    })

  test('a stale preview checks the task that was clicked, wherever it has moved', async ({ note }) => {
    await insert(note, '- [ ] same\n- [ ] same')
    await taskIn(previewIn(note), 'same')
      .last()
      .evaluate(
        (checkbox: HTMLElement, { doc }) => {
          doc.getText('text').insert(0, '- [ ] same\n')
          checkbox.click()
        },
        await documentOf(note),
      )
    expect(await sourceOf(note)).toBe('- [ ] same\n- [ ] same\n- [x] same')
  })

  test('a stale preview does not check another task in place of a deleted one', async ({ note }) => {
    await insert(note, '- [ ] one\n- [ ] two')
    await taskIn(previewIn(note), 'one').evaluate(
      (checkbox: HTMLElement, { doc }) => {
        doc.getText('text').delete(0, '- [ ] one\n'.length)
        checkbox.click()
      },
      await documentOf(note),
    )
    expect(await sourceOf(note)).toBe('- [ ] two')
  })

  test('a checkbox in the preview keeps the focus when its list is rendered again', async ({ note }) => {
    await insert(note, '> 1. [ ] one\n>    - [ ] **two**')
    await taskIn(previewIn(note), 'two').press('Space')
    await insert(note, '> 1. [ ] zero\n')
    await expect(taskIn(previewIn(note), 'zero')).toBeVisible()
    await expect(taskIn(previewIn(note), 'two')).toBeFocused()
    expect(await sourceOf(note)).toBe('> 1. [ ] zero\n> 1. [ ] one\n>    - [x] **two**')
  })

  test('a read-only editor disables its checkboxes', async ({ note }) => {
    await insert(note, '- [ ] one')
    await expect(taskIn(previewIn(note), 'one')).toBeEnabled()
    await editorIn(note).evaluate(editor => editor.setAttribute('readonly', ''))
    for (const pane of [textIn(note), previewIn(note)]) await expect(taskIn(pane, 'one')).toBeDisabled()
    await textIn(note).press('ControlOrMeta+Enter')
    expect(await sourceOf(note)).toBe('- [ ] one')
  })
})

test.describe('rendering', () => {
  test('a wide table aligns its columns and scrolls by itself on a phone', async ({ note }) => {
    await note.setViewportSize({ width: 360, height: 700 })
    await insert(note, `|a|b|c|\n|:--|:-:|--:|\n|${'unbreakableword'.repeat(4)}|b|c|`)
    await showView(note, 'read')
    for (const [index, alignment] of ['start', 'center', 'end'].entries())
      await expect(previewIn(note).locator('td').nth(index)).toHaveCSS('text-align', alignment)
    const overflows = (element: Element) => element.scrollWidth > element.clientWidth
    await previewIn(note).scrollIntoViewIfNeeded()
    await expect.poll(() => previewIn(note).locator('table').evaluate(overflows)).toBe(true)
    expect(await previewIn(note).evaluate(overflows)).toBe(false)
  })

  test('a bare URL becomes a link, and a line break stays', async ({ note }) => {
    await insert(note, 'See https://example.org/a_b.\nOr README.md')
    await expect(previewIn(note).getByRole('link')).toHaveText(['https://example.org/a_b'])
    await expect(previewIn(note).locator('br')).toHaveCount(1)
  })

  test('loads the libraries for code and math only when the text needs them', async ({ note }) => {
    const libraries = () =>
      note.evaluate(() =>
        performance.getEntriesByType('resource').flatMap(({ name }) => /markdown-(code|math)/.exec(name)?.[1] ?? []),
      )
    await insert(note, '$5 and $10\n\n```\nplain\n```\n\n')
    await expect(previewIn(note).locator('pre')).toHaveText('plain')
    await insert(note, '$x^2$\n\n')
    await expect(previewIn(note).locator('math msup')).toBeVisible()
    expect(await libraries()).toEqual(['math'])
    await insert(note, '```python\nreturn "a"\n```\n\n')
    await expect(previewIn(note).locator('.hljs-keyword')).toHaveText('return')
    expect(await libraries()).toEqual(['math', 'code'])
  })

  test('shows the source of code and math if their libraries fail to load', async ({ note, documents }) => {
    await note.route(/markdown-(code|math)/, route => route.abort())
    await insert(note, '$x^2$\n\n```js\nreturn 1\n```')
    await editorIn(note).evaluate(async (editor: SwarmEditor) => {
      window.print = () => {}
      await editor.print() // waits for both
    })
    await expect(previewIn(note).locator('code')).toHaveText(['$x^2$', 'return 1'])
    await expect.poll(() => documents.errors).toEqual(Array(2).fill(expect.stringContaining('ERR_FAILED')))
    documents.errors.length = 0
  })

  test('shows the source of a formula that is invalid or would take too long', async ({ note }) => {
    const formulas = [
      '$\\frac{1$',
      '$\\def\\a#1{\\a{#1#1}}\\a x$',
      '$$\\begin{alignat}{999999999}a\\end{alignat}$$',
      '$$\n\\begin{align%\nat}{999999999}a\\end{alignat}\n$$',
    ]
    await insert(note, [...formulas, '$$\\begin{alignat}{2}a&b\\end{alignat}$$', '$\\pmb{a}$'].join('\n\n'))
    await expect(previewIn(note).locator('.invalid')).toHaveText(formulas)
    await expect(previewIn(note).locator('math')).toHaveCount(2)
  })

  test('shows the source of code and math that nest too deeply', async ({ note }) => {
    const [code, formula] = ['`${ '.repeat(1200), `$${'x^{'.repeat(200)}a${'}'.repeat(200)}$`]
    await insert(note, `~~~js\n${code}\n~~~\n\n${formula}\n\n~~~js\nreturn\n~~~`)
    await expect(previewIn(note).locator('pre span')).toHaveText(['return'])
    await expect(previewIn(note).locator('.invalid')).toHaveText(formula)
  })

  test('tasks, tables, code and math pass axe in both color schemes @full', async ({ note }) => {
    await editorIn(note).evaluate(editor => editor.style.setProperty('--swarm-editor-height', '40rem'))
    await insert(note, sample)
    await expect(previewIn(note).locator('math')).toHaveCount(2)
    await expect(previewIn(note).locator('.hljs-string')).toBeVisible()
    for (const colorScheme of ['light', 'dark'] as const) {
      await note.emulateMedia({ colorScheme })
      expect(await findAccessibilityViolations(note)).toEqual([])
    }
  })

  test('hostile text runs no script and causes no request, even without a CSP', async ({ context, pages }) => {
    const relay = await startRelay({ port: 0, host: '127.0.0.1', pagesFolder: pages.folder })
    try {
      const origin = `http://127.0.0.1:${relay.port}/`
      const page = await new DocumentsPageFixture(origin).open(context, 'Ann', '')
      await editorIn(page).evaluate(editor => editor.style.setProperty('--swarm-editor-height', '200rem'))
      await insert(page, '$x$\n\n```js\nreturn\n```\n\n')
      await expect(previewIn(page).locator('math, .hljs-keyword')).toHaveCount(2)
      await page.waitForLoadState('networkidle')
      const requests = requestsOf(page)
      const url = `${origin}leak`
      const markup = `<img src="${url}" onerror="window.hit=1"><script>window.hit=1</script>`
      const formulas = [
        `\\href{javascript:window.hit=1}{a}`,
        `\\href{${url}}{a}`,
        `\\url{${url}}`,
        `\\includegraphics[height=1em]{${url}}`,
        `\\style{background:url(${url})}{a}`,
        `\\class{preview}{a}\\id{keys}{a}\\data{a=b}{a}`,
        `\\color{red;background:url(${url})}a`,
        `\\colorbox{url(${url})}{a}`,
        `\\fcolorbox{red url(${url})}{red}{a}`,
        `\\ref{a}`,
        `\\text{${markup}}`,
      ]
      const hostile = [
        markup,
        `<style>@import "${url}";</style><iframe src="${url}"></iframe><link rel="prefetch" href="${url}">`,
        `![image](${url}) [run](javascript:window.hit=1) javascript:window.hit=1`,
        `- [ ] ${markup}`,
        `|${markup}|\n|-|`,
        `\`\`\`html\n${markup}\n\`\`\``,
        `\`\`\`${markup}\na\n\`\`\``,
        '```constructor\na\n```',
        '```__proto__\na\n```',
        ...formulas.map(formula => `$${formula}$`),
        'The end',
      ]
      await insert(page, `${hostile.join('\n\n')}\n\n`)
      await expect(previewIn(page).getByText('The end')).toBeVisible()
      await expect(previewIn(page).locator('.invalid')).toHaveCount(formulas.length - 1)
      await expect(previewIn(page).locator('img, script, style, iframe, link, [src], [id], math [href]')).toHaveCount(0)
      await expect(previewIn(page).locator('[href]')).not.toHaveCount(0)
      await expect(previewIn(page).locator('[href]:not([href^="http://"])')).toHaveCount(0)
      // This markup does load and run when parsed, which proves that no policy is in the way.
      await page.evaluate(async url => {
        await new Promise(requestAnimationFrame)
        document.body.insertAdjacentHTML('beforeend', `<img src="${url}" onerror="window.control=1">`)
      }, `${origin}control`)
      await page.waitForFunction(() => 'control' in window)
      expect(requests).toEqual([`${origin}control`])
      expect(await page.evaluate(() => 'hit' in window)).toBe(false)
    } finally {
      await relay.stop()
    }
  })
})

/** The first half is long only as source, so that equal percentages would be different places. */
const sections = Array.from({ length: 60 }, (_, index) => {
  const body = index < 30 ? `[link](https://example.org/${'a/'.repeat(200)})` : '- item\n'.repeat(6)
  return `## Section ${index}\n\n${body}\n\n`
}).join('')

/** The number of the first section whose heading is in view. */
const firstSectionIn = (scroller: Locator) =>
  scroller.evaluate(element => {
    const { top, bottom } = element.getBoundingClientRect()
    const heading = [...element.querySelectorAll('h3, .md-2')].find(one => {
      const box = one.getBoundingClientRect()
      return box.bottom > top && box.top < bottom
    })
    return Number(/\d+/.exec(heading?.textContent ?? '')?.[0])
  })

/** Scrolls as a reader does, until the section's heading is at the top. */
async function scrollToSection(scroller: Locator, section: number): Promise<void> {
  await scroller.dispatchEvent('wheel')
  await scroller.evaluate(async (element, section) => {
    const { top } = element.getBoundingClientRect()
    const sectionsFrom = (heading: Element) => section - Number(/\d+/.exec(heading.textContent)?.[0])
    for (let settledFrames = 0; settledFrames < 3; await new Promise(requestAnimationFrame)) {
      // The editor renders only the lines near its viewport, and marks them as headings only once it has parsed them.
      const headings = [...element.querySelectorAll('h3, .md-2')]
      if (headings[0] === undefined) continue
      const target = headings.find(heading => sectionsFrom(heading) === 0)
      const distance =
        target === undefined
          ? Math.sign(sectionsFrom(headings[0])) * element.clientHeight
          : target.getBoundingClientRect().top - top
      settledFrames = Math.abs(distance) < 2 ? settledFrames + 1 : 0
      element.scrollTop += distance
    }
  }, section)
}

test.describe('scrolling', () => {
  test.beforeEach(async ({ note }) => {
    await insert(note, sections)
    await expect(previewIn(note).locator('h3')).toHaveCount(60)
  })

  test('each pane follows the other to the same line, without moving it back', async ({ note }) => {
    for (const [leader, follower, section] of [
      [scrollerIn(note), previewIn(note), 20],
      [previewIn(note), scrollerIn(note), 45],
      [previewIn(note), scrollerIn(note), 10],
    ] as const) {
      await scrollToSection(leader, section)
      await expect.poll(() => firstSectionIn(follower)).toBe(section)
      expect(await firstSectionIn(leader)).toBe(section)
    }
  })

  test('the editor keeps following the preview when its own scroll events are late', async ({ note }) => {
    await scrollerIn(note).evaluate(scroller => {
      const stall = () => {
        for (const endMs = performance.now() + 400; performance.now() < endMs; );
      }
      scroller.parentElement!.addEventListener('scroll', stall, { capture: true })
    })
    await scrollToSection(previewIn(note), 45)
    await expect.poll(() => firstSectionIn(scrollerIn(note))).toBe(45)
    expect(await firstSectionIn(previewIn(note))).toBe(45)
  })

  test('the preview shows what is typed at the end of the text', async ({ note }) => {
    await textIn(note).press('ControlOrMeta+End')
    await note.keyboard.type('The end')
    await expect(previewIn(note).getByText('The end')).toBeInViewport()
  })

  test('switching between writing and reading keeps the place', async ({ note }) => {
    await showView(note, 'write')
    await scrollToSection(scrollerIn(note), 20)
    await showView(note, 'read')
    await expect.poll(() => firstSectionIn(previewIn(note))).toBe(20)
    await scrollToSection(previewIn(note), 45)
    await showView(note, 'write')
    await expect.poll(() => firstSectionIn(scrollerIn(note))).toBe(45)
  })
})

test('a hidden preview renders nothing until it is shown', async ({ note }) => {
  await insert(note, 'old')
  await expect(previewIn(note)).toHaveText('old')
  await note.clock.install()
  await showView(note, 'write')
  await textIn(note).pressSequentially('new ')
  await note.clock.runFor(5000)
  await expect(previewIn(note)).toHaveText('old')
  await showView(note, 'split')
  await expect(previewIn(note)).toHaveText('new old')
})

test.describe('printing', () => {
  test('print() waits for code and math, even while the preview is hidden', async ({ note }) => {
    await showView(note, 'write')
    await insert(note, sample)
    const counts = await editorIn(note).evaluate(async (editor: SwarmEditor) => {
      let counts: number[] = []
      window.print = () => {
        counts = ['math', '.hljs-string'].map(selector => editor.renderRoot.querySelectorAll(selector).length)
      }
      await editor.print()
      return counts
    })
    expect(counts).toEqual([2, 1])
  })

  test('the browser prints only the rendered note, completely and in black', async ({ note }) => {
    await note.emulateMedia({ colorScheme: 'dark' })
    await insert(note, 'Begun\n\n')
    await expect(previewIn(note)).toHaveText('Begun')
    await showView(note, 'write')
    await insert(note, `${`${'word '.repeat(200)}\n\n`.repeat(120)}**The end**`, 'Begun\n\n'.length)
    const pdf = (await note.pdf()).toString('latin1')
    expect(pdf.match(/\/Type \/Page\b/g)!.length).toBeGreaterThan(15)
    await note.emulateMedia({ media: 'print' })
    await expect(previewIn(note).locator('strong')).toHaveCSS('color', 'rgb(0, 0, 0)')
    await expect(editorIn(note).locator('button, .cm-editor').filter({ visible: true })).toHaveCount(0)
  })
})
