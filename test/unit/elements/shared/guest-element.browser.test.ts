// A compact figure takes its ground color, which fills halos and hollow shapes, from the page behind it.

import { html, LitElement } from 'lit'
import { expect, it, onTestFinished } from 'vitest'
import { baseStyles } from '../../../../src/elements/shared/base-styles.ts'
import { asGuest } from '../../../../src/elements/shared/guest-element.ts'

class Figure extends LitElement {
  static override readonly properties = { compact: { type: Boolean } }
  static override readonly styles = baseStyles
  override render = () => html`<p style="color: var(--ground)"></p>`
}
customElements.define('test-figure', asGuest(Figure))

const grey = 'rgb(63, 63, 63)'
const ownDark = 'rgb(17, 21, 28)'

function mount(style: string, attributes: string) {
  const page = document.body.appendChild(document.createElement('div'))
  onTestFinished(() => page.remove())
  page.style.cssText = style
  page.innerHTML = `<div style="color: #ccc"><test-figure ${attributes}></test-figure></div>`
  const ground = async () => {
    await new Promise(requestAnimationFrame)
    return getComputedStyle(page.querySelector('test-figure')!.shadowRoot!.querySelector('p')!).color
  }
  return { page, ground }
}

it('follows the background of the page', async () => {
  const { page, ground } = mount(`background: ${grey}`, 'compact')
  expect(await ground()).toBe(grey)
  page.style.background = 'rgb(0, 43, 54)'
  await expect.poll(ground).toBe('rgb(0, 43, 54)')
})

it.for([
  ['it has a frame', `background: ${grey}`, ''],
  ['the author has chosen a theme', `background: ${grey}`, 'compact theme="dark"'],
  ['the author has chosen a color', `background: ${grey}; --swarm-ground: ${ownDark}`, 'compact'],
  ['light text shows that something covers a light background', 'background: white', 'compact'],
] as const)('ignores the background of the page if %s', async ([, style, attributes]) => {
  expect(await mount(style, attributes).ground()).toBe(ownDark)
})
