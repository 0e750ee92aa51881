// The chat history keeps everyone's messages readable when one member writes very fast.

import { expect, it } from 'vitest'
import { peerId } from '../../../src/engine/core/ids.ts'
import { ChatHistory } from '../../../src/services/chat.ts'

it("a flood neither displaces other members' messages nor blocks their next ones", () => {
  const chat = new ChatHistory()
  const say = (name: string, text: string, nowMs: number) => chat.receive(peerId(name), { sender: name, text }, nowMs)
  say('ann', 'before', 0)
  for (let nowMs = 0; nowMs < 5000; nowMs++) say('eve', 'spam', nowMs)
  say('ann', 'after', 5000)
  expect(chat.messages.filter(({ sender }) => sender === 'ann').map(({ text }) => text)).toEqual(['before', 'after'])
})
