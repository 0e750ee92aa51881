// Simulates classroom labs with thirty nodes and the options for real peers, and checks that the result is correct and
// every node takes part.

import { expect, test } from 'vitest'
import { memberIds } from '../../../src/engine/core/ids.ts'
import { type Lab, openingScenarioOf } from '../../../src/lab/define-lab.ts'
import { prepareExperiment } from '../../../src/lab/experiment.ts'
import allReduce from '../../../src/protocols/all-reduce/lab.ts'
import { classify } from '../../../src/protocols/all-reduce/perceptron.ts'
import kademlia from '../../../src/protocols/kademlia/lab.ts'
import mapReduce from '../../../src/protocols/map-reduce/lab.ts'
import { coordinator } from '../../../src/protocols/map-reduce/protocol.ts'
import type { Task } from '../../../src/protocols/map-reduce/task-scheduler.ts'
import {
  computeTile,
  imageHeight,
  imageWidth,
  type TileSize,
  tileShapes,
} from '../../../src/protocols/master-worker/fractal.ts'
import masterWorker from '../../../src/protocols/master-worker/lab.ts'
import { master, type Tile } from '../../../src/protocols/master-worker/protocol.ts'

const laptopCount = 30

/** As on real peers, the scenario gives its options, but neither its script nor its clients. */
function startClass(lab: Lab, nodeCount: number, options: object = {}) {
  const scenario = { name: 'class', description: '', nodeCount, durationMs: 60_000 }
  const { simulator } = prepareExperiment({
    lab: { ...lab, scenarios: [scenario] },
    scenario: scenario.name,
    seed: 1,
    options: { ...openingScenarioOf(lab).options, ...lab.onRealPeers!.options, ...options },
  })
  simulator.runTo(250)
  return simulator
}

test('thirty workers count the words of a text, one line each', () => {
  const simulator = startClass(mapReduce, laptopCount + 1)
  const text = 'To be, or not to be: that is it. To sleep! '.repeat(20)
  const request = mapReduce.requestForms!.countText!.requestFor({ text }, simulator.node(coordinator))
  let outcome: unknown
  simulator.request(coordinator, request!, settled => void (outcome = settled))
  simulator.runUntil(() => outcome !== undefined, 20_000)
  const { words, reduces, maps } = simulator.node(coordinator).job
  expect(outcome).toMatchObject({ type: 'answered' })
  expect(words).toEqual(['to', 'be', 'sleep', 'that', 'not'])
  expect(reduces.map(({ count }: Task) => count)).toEqual([60, 40, 20, 20, 20])
  expect(new Set(maps.map(({ doneBy }: Task) => doneBy)).size).toBe(laptopCount)
})

test.each(['equalShares', 'whoIsFree'])('thirty workers all draw tiles of the same fractal: %s', distribution => {
  const simulator = startClass(masterWorker, laptopCount + 1, { distribution })
  let outcome: unknown
  simulator.request(master, { type: 'draw', view: 'whole' }, settled => void (outcome = settled))
  simulator.runUntil(() => outcome !== undefined, 5_000)
  const tiles: readonly Tile[] = simulator.node(master).image.tiles
  expect(outcome).toMatchObject({ type: 'answered' })
  expect(new Set(tiles.map(({ worker }) => worker)).size).toBe(laptopCount)
  const imageOf = (pixelsByTile: readonly Uint8Array[], size: TileSize) => {
    const { width, height } = tileShapes[size]
    return Array.from({ length: imageWidth * imageHeight }, (_, pixel) => {
      const [x, y] = [pixel % imageWidth, Math.floor(pixel / imageWidth)]
      const tile = Math.floor(y / height) * (imageWidth / width) + Math.floor(x / width)
      return pixelsByTile[tile]![(y % height) * width + (x % width)]
    })
  }
  const largeTiles = Array.from({ length: 12 }, (_, tile) => computeTile('whole', tile, 'large'))
  expect(
    imageOf(
      tiles.map(({ pixels }) => pixels!),
      'small',
    ),
  ).toEqual(imageOf(largeTiles, 'large'))
})

test.each(['ring', 'star'])('thirty workers train one model that recognizes all their drawings: %s', topology => {
  const simulator = startClass(allReduce, laptopCount, { topology })
  // Each digit is a pair of pixels. Each of the three laptops that draw it adds another pixel.
  const drawings = memberIds(laptopCount).map((node, index) => {
    const digit = index % 10
    const dark = [digit, 10 + digit, 20 + Math.floor(index / 10)]
    return { node, digit, pixels: Array.from({ length: 25 }, (_, pixel) => Number(dark.includes(pixel))).join('') }
  })
  for (const { node, ...drawing } of drawings) simulator.request(node, { type: 'draw', ...drawing })
  const models = () => drawings.map(({ node }) => simulator.node(node).saved)
  simulator.runUntil(() => models().every(({ round }) => round === 4), 20_000)
  const { weights } = models()[0]
  for (const model of models()) expect(model).toMatchObject({ round: 4, weights })
  expect(drawings.map(({ pixels }) => classify(weights, pixels))).toEqual(drawings.map(({ digit }) => digit))
})

test('each of thirty Kademlia nodes finds all thirty names, even after a minute', () => {
  const simulator = startClass(kademlia, laptopCount)
  const nodes = memberIds(laptopCount)
  let foundCount = 0
  simulator.runTo(10_000)
  for (const node of nodes) simulator.request(node, { type: 'put', key: `Student ${node}`, value: 'cat' }, () => {})
  simulator.runTo(80_000)
  for (const node of nodes)
    for (const other of nodes)
      simulator.request(node, { type: 'get', key: `Student ${other}` }, outcome => {
        if (outcome.type === 'answered' && outcome.response === 'cat') foundCount++
      })
  simulator.runTo(83_000)
  expect(foundCount).toBe(laptopCount ** 2)
})
