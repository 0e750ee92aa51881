// Configuration of a live cluster: it comes from other peers, so every field is validated.

import { describe, expect, test } from 'vitest'
import { openingScenarioOf } from '../../../../src/lab/define-lab.ts'
import mapReduce from '../../../../src/protocols/map-reduce/lab.ts'
import ping from '../../../../src/protocols/ping/lab.ts'
import raft from '../../../../src/protocols/raft/lab.ts'
import { LabClusterConfigReader, nodeCountFor } from '../../../../src/services/live-lab/cluster-config.ts'

describe('the configuration of a live cluster', () => {
  test('contains the chosen attributes and round-trips', () => {
    const written = new LabClusterConfigReader(raft).write({
      scenario: 'calm',
      nodes: '7',
      mutant: raft.mutants[0]!.name,
    })
    const read = new LabClusterConfigReader(raft).read(written.text)
    expect([read.scenario.name, read.nodesMin, read.mutant]).toEqual(['calm', 7, raft.mutants[0]!.name])
    expect(new LabClusterConfigReader(raft).write({}).nodesMin).toBe(openingScenarioOf(raft).nodeCount)
  })
  test('starts with a coordinator and a worker, and adds a worker per additional participant', () => {
    expect(new LabClusterConfigReader(mapReduce).write({})).toMatchObject({ nodesMin: 2, options: { slowFactor: 1 } })
  })
  test.each([
    ['grows with the participants, up to a limit', raft, {}, [5, 5, 7, 16]],
    ['keeps a size that was chosen', raft, { nodes: '3' }, [3, 3, 3, 3]],
    ['has a node for everyone if the protocol supports joining', mapReduce, {}, [2, 5, 7, 30]],
  ])('%s', (_, lab, attributes, expected) => {
    const config = new LabClusterConfigReader(lab).write(attributes)
    expect([1, 5, 7, 30].map(participants => nodeCountFor(config, participants))).toEqual(expected)
  })
  test.each([
    ['ping', ping, {}, true],
    ['ping with a fixed size', ping, { nodes: '3' }, false],
    ['MapReduce with any size', mapReduce, { nodes: '3' }, true],
    ['Raft', raft, {}, false],
  ])('says whether a latecomer becomes a node: %s', (_, lab, attributes, expected) => {
    expect(new LabClusterConfigReader(lab).write(attributes).acceptsJoins).toBe(expected)
  })
  test('is parsed once while it does not change', () => {
    const configReader = new LabClusterConfigReader(raft)
    const calm = configReader.write({ scenario: 'calm' })
    expect(configReader.read(calm.text)).toBe(calm)
    expect(configReader.write({ scenario: 'busy' }).scenario.name).toBe('busy')
    expect(configReader.read(calm.text)).toMatchObject({ text: calm.text, nodesMin: calm.nodesMin })
  })
  test.each([
    ['not an object', '[1]', 'cluster config: expected a record in JSON'],
    ['not JSON', '{', 'cluster config: expected a record in JSON'],
    ['another protocol', '{"protocol":"ping"}', "protocol: this cluster runs 'ping'"],
    ['an unknown scenario', '{"protocol":"raft","scenario":"party"}', 'scenario: expected one of'],
    ['a scenario that is not a string', '{"protocol":"raft","scenario":7}', 'scenario: expected text'],
    ['an unknown mutant', '{"protocol":"raft","mutant":"none"}', 'mutant: expected one of'],
    ['zero nodes', '{"protocol":"raft","nodes":"0"}', 'nodes: expected a whole number'],
    ['too many nodes for live runs', '{"protocol":"raft","nodes":"200"}', 'nodes: expected at most 128'],
    ['an unknown option', '{"protocol":"raft","options":"{\\"rain\\":1}"}', 'options.rain: expected one of'],
  ])('%s', (_, text, why) => {
    expect(() => new LabClusterConfigReader(raft).read(text)).toThrow(why)
  })
  test("is rejected by another protocol's lab", () => {
    expect(() => new LabClusterConfigReader(ping).read(new LabClusterConfigReader(raft).write({}).text)).toThrow(
      'protocol',
    )
  })
})
