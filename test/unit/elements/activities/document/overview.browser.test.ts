// The document overview fits every frame, names a small swarm's peers and counts a large swarm's.

import { render } from 'lit'
import { expect, it, onTestFinished } from 'vitest'
import { overviewStyles, renderOverview } from '../../../../../src/elements/activities/document/overview.ts'
import type { Size } from '../../../../../src/elements/activities/frame/content.ts'
import { frameStyles } from '../../../../../src/elements/activities/frame/styles.ts'
import { baseStyles } from '../../../../../src/elements/shared/base-styles.ts'
import { memberIds } from '../../../../../src/engine/core/ids.ts'
import { historyOf } from '../../../../../src/services/activities/document/history.ts'
import type { DocumentReport, StoredItem, Version } from '../../../../../src/services/activities/document/report.ts'
import { sceneOf, snapshotOf } from '../../../services/activities/scenes.ts'

const phases = ['line', 'forked', 'merged'] as const
const sizes = [
  { width: 890, height: 414 },
  { width: 690, height: 414 },
  { width: 430, height: 414 },
  { width: 356, height: 260 },
]

const versionOf = (word: string, editCount: number): Version => ({
  digest: word,
  editCount,
  runs: [{ author: null, text: `${'a long line\n'.repeat(3)}${word}${' and more'.repeat(4)}` }],
  focus: 36,
})

/** The second peer is the one that goes offline. */
function draw(count: number, phase: (typeof phases)[number], size: Size, figureItems?: StoredItem[]): HTMLElement {
  const ids = memberIds(count)
  const [base, trunk, own, merged] = [
    versionOf('old', 1),
    versionOf('big', 2),
    versionOf('red', 2),
    versionOf('both', 3),
  ]
  const items = ids
    .slice(0, 7)
    .map((author, client) => ({ author, client, clock: 1234, text: 'word', isTied: client < 2 }))
  const reportOf = (index: number): DocumentReport => ({
    current: phase !== 'forked' ? merged : index === 1 ? own : trunk,
    previous: trunk,
    edit: { author: ids[0]!, bytes: 20 },
    fork: index === 1 && phase !== 'line' ? { base, own, isOver: phase === 'merged' } : null,
    tie: items.slice(0, 2),
    stored: { items: figureItems ?? items, start: 100, focus: figureItems ? 1 : 0, count: 400 },
  })
  const scene = sceneOf(
    new Map(ids.map((id, index) => [id, reportOf(index)])),
    id => ({
      name: `Capybara ${40 + ids.indexOf(id)}`,
      place: 'device',
      window: { key: 'phone', place: 'device', device: 'phone', number: 1 },
      isOnline: phase !== 'forked' || id !== ids[1],
    }),
    { ...reportOf(0), current: base },
  )
  const host = document.body.appendChild(document.createElement('div'))
  onTestFinished(() => host.remove())
  Object.assign(host.style, { width: `${size.width}px`, height: `${size.height}px` })
  const root = host.attachShadow({ mode: 'open' })
  root.adoptedStyleSheets = [baseStyles, frameStyles, overviewStyles].map(({ styleSheet }) => styleSheet!)
  const shown = { ...scene, isFigure: figureItems !== undefined }
  render(renderOverview(snapshotOf(shown, { history: historyOf(scene), isMoving: false }), size), root)
  return root.querySelector('.replicas')!
}

it.for([2, 4, 12, 40])('fits %i peers with a long text into every frame', count => {
  for (const phase of phases)
    for (const size of sizes) {
      const picture = draw(count, phase, size)
      const where = `${phase} at ${size.width} px`
      expect(picture.dataset.phase).toBe(phase)
      const overflowing = [picture, ...picture.querySelectorAll('.history, .replica, .items')].filter(
        part => part.scrollHeight > part.clientHeight + 1 || part.scrollWidth > part.clientWidth + 1,
      )
      expect
        .soft(
          overflowing.map(({ className }) => className),
          where,
        )
        .toEqual([])
      for (const { textContent } of picture.querySelectorAll('.excerpt'))
        expect.soft(textContent, where).toMatch(/old|big|red|both/)
    }
})

it.for([
  [' Tuesday', ' Friday'],
  [' Thanksgiving', ' Independence'],
])('shows%s and%s in full in a figure, next to the tombstone', words => {
  const items = ['Essay due', ...words, null, ', at noon.'].map((text, client) => ({
    author: memberIds(2)[client - 1] ?? null,
    client,
    clock: 1,
    text,
    isTied: false,
  }))
  for (const size of [{ width: 335, height: 320 }, { width: 358, height: 320 }, sizes[2]!, sizes[1]!]) {
    const row = draw(3, 'merged', size, items).querySelector('.items')!
    const whole = [...row.querySelectorAll('.content')].filter(part => part.scrollWidth <= part.clientWidth)
    expect(whole.map(({ textContent }) => textContent)).toEqual(
      expect.arrayContaining([...words.map(word => word.replace(' ', '␣')), 'tombstone']),
    )
    expect(row.scrollWidth).toBeLessThanOrEqual(row.clientWidth + 1)
  }
})

it('names 12 peers', () => {
  expect(draw(12, 'line', sizes[2]!).querySelectorAll('.holder')).toHaveLength(12)
})

it('says only once where neighboring peers run', () => {
  const notes = draw(6, 'line', sizes[0]!).querySelectorAll('.columns .note')
  expect([...notes].map(({ textContent }) => textContent)).toEqual(['Phone'])
})

it('counts the 39 connected replicas, and names the one that is offline', () => {
  const picture = draw(40, 'forked', sizes[1]!)
  expect(picture.querySelector('.trunk')!.textContent).toContain('39 replicas')
  expect([...picture.querySelectorAll('.holder')].map(({ textContent }) => textContent)).toEqual(['Capybara 41'])
})
