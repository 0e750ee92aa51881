// Tests how <swarm-document> turns reported transfers into animation steps.

import { expect, it, onTestFinished, vi } from 'vitest'
import { collectionMs, TransferRecorder } from '../../../../../src/elements/activities/document/transfer-recorder.ts'
import { peerId } from '../../../../../src/engine/core/ids.ts'

it('shows each link once per step, and times only transfers within the page', () => {
  vi.useFakeTimers()
  onTestFinished(() => void vi.useRealTimers())
  const [ann, ben, remote] = [peerId('ann'), peerId('ben'), peerId('remote')]
  const show = vi.fn()
  const recorder = new TransferRecorder(peer => peer !== remote, show)
  const update = { from: ann, kind: 'update', bytes: 20 } as const
  for (let keystroke = 0; keystroke < 2; keystroke++) {
    for (const to of [ben, remote]) recorder.add(ann, { ...update, to })
    vi.advanceTimersByTime(3)
    recorder.add(ben, { ...update, to: ben })
  }
  vi.advanceTimersByTime(collectionMs)
  expect(show).toHaveBeenCalledExactlyOnceWith([
    { ...update, to: remote, bytes: 40, tookMs: undefined },
    { ...update, to: ben, bytes: 40, tookMs: 3 },
  ])
})
