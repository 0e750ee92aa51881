// Tabs of a site share their databases, and a transaction that waits for its tab blocks those of all others.

import { expect, it, onTestFinished } from 'vitest'
import { writers } from './frozen-writer.ts'

it.each(Object.entries(writers))(
  'a tab that freezes while it saves %s does not block the others',
  async (name, open) => {
    const save = await open()
    const worker = new Worker(new URL('./frozen-writer.ts', import.meta.url), { type: 'module' })
    onTestFinished(() => worker.terminate())
    worker.postMessage(name)
    await new Promise(resolve => (worker.onmessage = resolve))
    let isSaved = false
    const saving: Promise<unknown> | null = save()
    void saving?.then(() => (isSaved = true))
    await expect.poll(() => isSaved, { timeout: 20_000 }).toBe(true)
  },
)
