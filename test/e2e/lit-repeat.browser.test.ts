// Lists whose items come and go, such as messages in flight, must not leak DOM nodes. lit-html 3.3.1 to 3.3.3 leave a
// comment for each removed item (https://github.com/lit/lit/issues/5298), which is why package.json excludes those
// versions.

import { html, render } from 'lit'
import { repeat } from 'lit/directives/repeat.js'
import { expect, it } from 'vitest'

it('a removed item leaves no node behind', () => {
  const list = document.createElement('ul')
  const nodeCounts = [1, 2, 3].map(first => {
    render(
      repeat([first, first + 1], String, item => html`<li>${item}</li>`),
      list,
    )
    return list.childNodes.length
  })
  expect(new Set(nodeCounts).size).toBe(1)
})
