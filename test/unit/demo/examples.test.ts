// These tests check that the docs show all of the example apps' source.

import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'

const demo = join(import.meta.dirname, '../../../demo')

test.each(['cursors', 'rooms', 'seats', 'shared'])('the docs include every file in examples/%s', name => {
  const page = readFileSync(join(demo, `docs/pages/example-${name}.md`), 'utf8')
  const included = Array.from(page.matchAll(/^<<< .*\/(.+)$/gm), ([, file]) => file)
  expect(included.sort()).toEqual(readdirSync(join(demo, 'examples', name)).sort())
})
