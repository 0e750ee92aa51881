// Draws the vote's overview from synthetic reports, as a projector would for a class that runs elsewhere.

import { expect, it } from 'vitest'
import { renderOverview } from '../../../../../src/elements/activities/vote/overview.ts'
import { peerId } from '../../../../../src/engine/core/ids.ts'
import { english } from '../../../../../src/locales/translator.ts'
import { PeerDirectory, type Scene } from '../../../../../src/services/activities/scene.ts'
import type { ReportedVote, VoteReport } from '../../../../../src/services/activities/vote/report.ts'
import { storyOf, summarize } from '../../../../../src/services/activities/vote/summary.ts'
import { sceneAmong, snapshotOf } from '../../../services/activities/scenes.ts'

/** Up to 30 peers vote, and the first seven are the replicas. */
function classOf(count: number, changes: (index: number) => Partial<ReportedVote> = () => ({})): Scene<VoteReport> {
  const ids = Array.from({ length: count }, (_, index) => peerId(`p${index}`))
  const [voters, replicas] = [ids.slice(0, 30), ids.slice(0, 7)]
  const voteOf = (index: number): ReportedVote => ({
    id: 'vote',
    startedMs: 0,
    chair: ids[0]!,
    options: ['Zoo', 'Sea'],
    replicas,
    quorum: 5,
    traitors: [],
    areTraitorsSilent: false,
    provenTraitors: [],
    phase: 'closed',
    voters: voters.map(id => ({ id, hasBallot: true })),
    counts: [voters.length - 2, 2],
    checkCode: 'same',
    isCasting: false,
    broadcasts: [
      {
        phase: 'COMMIT',
        view: 0,
        sequenceNumber: 1,
        digest: 'a',
        proposal: null,
        to: [...replicas.keys()].filter(other => other !== index),
        from: [...replicas.keys()],
      },
    ],
    ...changes(index),
  })
  const members = ids.map(
    id => ({ id, name: '', color: 0, place: 'device', window: null, isOnline: true, widgets: [] }) as const,
  )
  return sceneAmong(
    new PeerDirectory(members, english, id => `Capybara ${ids.indexOf(id)}`),
    new Map(ids.map((id, index) => [id, { isTraitor: false, presetChoice: null, vote: voteOf(index) }])),
  )
}

function draw(scene: Scene<VoteReport>, position = 1): string {
  const summary = summarize(scene)
  const snapshot = snapshotOf(scene, { summary, story: summary && storyOf(summary), misses: [] }, position)
  return JSON.stringify(renderOverview(snapshot, { width: 890, height: 414 }))
}

it('names all of 12 peers, and gives each replica a lane and a result', () => {
  const drawn = draw(classOf(12))
  for (let index = 0; index < 12; index++) expect(drawn).toContain(`Capybara ${index}`)
  expect(drawn.match(/Zoo 10–2/g)).toHaveLength(7)
  expect(drawn).toContain('COMMIT: 42')
  expect(drawn).toContain('All 7 honest replicas have the same result.')
})

it('bases the verdict on the quorum’s signatures once replicas have left with their reports', () => {
  const { t, peers, reports } = classOf(7)
  const drawn = draw(
    sceneAmong(new PeerDirectory(peers.members.slice(0, 1), t, id => id), new Map([...reports].slice(0, 1))),
  )
  expect(drawn).toContain('Agreement holds')
  expect(drawn).toContain('Signed by a quorum of 5. Some replicas are away.')
})

it('counts the other voters and the watchers among 40 peers', () => {
  const drawn = draw(classOf(40))
  expect(drawn).toContain('Other voters: 23')
  expect(drawn).toContain('Watching: 10')
  expect(drawn).not.toContain('Capybara 7')
})

it('withholds the results and the verdict until the replay has ended', () => {
  expect(draw(classOf(12), 0)).not.toMatch(/Zoo 10–2|Agreement/)
})

it('counts a replica’s COMMITs from its own report, once the replay has reached them', () => {
  const entry = { view: 0, sequenceNumber: 1, digest: 'a', proposal: null, to: [0, 1, 2, 3, 4, 5, 6] }
  const scene = classOf(7, index => ({
    broadcasts: [
      { ...entry, phase: 'PREPARE', from: [1, 2, 3, 4, 5, 6] },
      { ...entry, phase: 'COMMIT', from: index === 3 ? [2, 3] : entry.to },
    ],
  }))
  expect(draw(scene, 0)).toContain('Capybara 3 has 4 of the 4 matching PREPARE messages')
  expect(draw(scene, 0)).not.toContain('matching COMMIT messages')
  expect(draw(scene, 1)).toContain('Capybara 3 has 2 of the 5 matching COMMIT messages')
  expect(draw(scene, 1)).toContain('Capybara 4 has 5 of the 5 matching COMMIT messages')
})

it('reports a violation if two honest replicas have different results, but not for a traitor’s result', () => {
  const differing = (index: number) => ({ checkCode: index === 3 ? 'other' : 'same' })
  expect(draw(classOf(12, differing))).toContain('Agreement violated')
  expect(draw(classOf(12, index => ({ ...differing(index), traitors: [peerId('p3')] })))).toContain('Agreement holds')
})

it.for([335, 600, 780])('shows options of 12 characters in full in a figure of %i px', width => {
  const options = ['Manslaughter', 'Self-defense']
  const { peers, reports } = classOf(4, () => ({ options, quorum: 3, counts: [3, 1], traitors: [peerId('p3')] }))
  const voters = new Map([...reports].map(([id, report]) => [id, { ...report, presetChoice: 0 }]))
  const scene = { ...sceneAmong(peers, voters), isFigure: true }
  const summary = summarize(scene)
  const snapshot = snapshotOf(scene, { summary, story: summary && storyOf(summary), misses: [] }, 1)
  const figure = { question: 'What was it?', options, hasBallots: true }
  const drawn = JSON.stringify(renderOverview(snapshot, { width, height: 320 }, figure))
  expect(drawn).not.toContain('…')
  expect(drawn).toContain('Self-defense')
  expect(drawn.match(/3–1/g)).toHaveLength(3)
})
