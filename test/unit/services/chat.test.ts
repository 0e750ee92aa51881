// A chat keeps everyone's messages readable when one member writes very fast.

import { expect, it, vi } from 'vitest'
import { Chat, type ChatMessage, chatMessagesMax } from '../../../src/services/chat.ts'
import { pagesWithFakeTimers } from './cluster/in-memory-pages.ts'

const pages = pagesWithFakeTimers()
const wait = (ms: number) => vi.advanceTimersByTimeAsync(ms)

function joinChat(name: string) {
  const shown = { messages: [] as readonly ChatMessage[] }
  const chat = new Chat(pages.join(name), { nameOf: ({ id }) => id, onChange: messages => (shown.messages = messages) })
  return Object.assign(shown, { chat })
}

it("a flood neither displaces other members' messages nor blocks their next ones", async () => {
  const [ann, bob, eve] = [joinChat('ann'), joinChat('bob'), joinChat('eve')]
  await wait(1000)
  ann.chat.send('before')
  await wait(100)
  for (let count = 0; count < 4 * chatMessagesMax; count++) eve.chat.send('spam')
  await wait(1000)
  ann.chat.send('after')
  await wait(100)
  const textsFrom = (name: string) => bob.messages.filter(({ sender }) => sender === name).map(({ text }) => text)
  expect(textsFrom('ann')).toEqual(['before', 'after'])
  expect(textsFrom('eve')).toContain('spam')
})
