// Failure detector and heartbeat schedule, with time as an input.

import { describe, expect, it } from 'vitest'
import { peerId } from '../../../../src/engine/core/ids.ts'
import {
  churnHeartbeatIntervalMs,
  churnPeriodMs,
  FailureDetector,
  failureTimeoutMs,
  HeartbeatSchedule,
  heartbeatIntervalMs,
  probeDelayMs,
  probeIntervalMs,
  refutationIntervalMs,
  suspicionTimeoutMs,
} from '../../../../src/network/gossip/failure-detector.ts'

const ann = peerId('ann')

/** Times at which heartbeats are sent within a period. */
function wordsOf(heartbeat: HeartbeatSchedule, fromMs: number, toMs: number): number[] {
  const messages: number[] = []
  for (let nowMs = fromMs; nowMs < toMs; nowMs += 250) {
    if (!heartbeat.isDue(nowMs)) continue
    messages.push(nowMs)
    heartbeat.heartbeatSent(nowMs)
  }
  return messages
}

describe('a heartbeat is sent', () => {
  it('at once, and every eight seconds in a stable room', () => {
    expect(wordsOf(new HeartbeatSchedule(), 0, 3 * heartbeatIntervalMs)).toEqual([
      0,
      heartbeatIntervalMs,
      2 * heartbeatIntervalMs,
    ])
  })
  it('every three seconds while members join, and for ten more seconds', () => {
    const heartbeat = new HeartbeatSchedule()
    heartbeat.heartbeatSent(0)
    heartbeat.peerJoined(1000)
    const messages = wordsOf(heartbeat, 1000, churnPeriodMs + 2 * heartbeatIntervalMs)
    expect(messages.slice(0, 3)).toEqual([1, 2, 3].map(count => count * churnHeartbeatIntervalMs))
    expect(messages[3]! - messages[2]!).toBe(heartbeatIntervalMs)
  })
  it('at once when the peer may be suspected, but at most once a second', () => {
    const heartbeat = new HeartbeatSchedule()
    heartbeat.heartbeatSent(0)
    heartbeat.suspected(2000)
    expect(wordsOf(heartbeat, 2000, 3000)).toEqual([2000])
    for (let nowMs = 2000; nowMs < 3000; nowMs += 10) heartbeat.suspected(nowMs)
    expect(wordsOf(heartbeat, 3000, 4000)).toEqual([2000 + refutationIntervalMs])
  })
})

describe('a peer without a connection', () => {
  it('fails when it is silent for too long', () => {
    const presence = new FailureDetector()
    presence.heartbeatReceived(ann, 0)
    expect(presence.takeFailed(failureTimeoutMs - 1)).toEqual([])
    expect(presence.takeFailed(failureTimeoutMs)).toEqual([ann])
    expect(presence.takeFailed(2 * failureTimeoutMs)).toEqual([])
  })
  it('fails soon when it is suspected, unless it sends a heartbeat', () => {
    const presence = new FailureDetector()
    presence.heartbeatReceived(ann, 0)
    presence.suspect(ann, 1000)
    presence.heartbeatReceived(ann, 1500)
    expect(presence.takeFailed(1000 + suspicionTimeoutMs)).toEqual([])
    presence.suspect(ann, 5000)
    presence.suspect(ann, 6000)
    expect(presence.takeFailed(5000 + suspicionTimeoutMs)).toEqual([ann])
  })
  it('is probed, at a limited rate, when another member has reported it and it has not refuted that', () => {
    const presence = new FailureDetector()
    const reportAt = (nowMs: number) => {
      presence.heartbeatReceived(ann, nowMs)
      presence.suspicionReceived(ann, nowMs)
    }
    reportAt(0)
    expect([probeDelayMs - 1, probeDelayMs].map(nowMs => presence.takeReported(nowMs))).toEqual([[], [ann]])
    reportAt(probeDelayMs)
    const nextMs = probeDelayMs + probeIntervalMs
    expect([nextMs - 1, nextMs].map(nowMs => presence.takeReported(nowMs))).toEqual([[], [ann]])
    reportAt(nextMs)
    presence.heartbeatReceived(ann, nextMs)
    expect(presence.takeReported(2 * nextMs)).toEqual([])
  })
  it('gets an extension when this page itself was suspended', () => {
    const presence = new FailureDetector()
    presence.heartbeatReceived(ann, 0)
    presence.suspect(ann, 0)
    presence.extendDeadlines(5000)
    expect(presence.takeFailed(5000 + suspicionTimeoutMs - 1)).toEqual([])
    expect(presence.takeFailed(5000 + suspicionTimeoutMs)).toEqual([ann])
  })
  it('cannot be suspected when it is not monitored', () => {
    const presence = new FailureDetector()
    presence.suspect(ann, 0)
    expect(presence.takeFailed(failureTimeoutMs)).toEqual([])
  })
})
