// Talks to the page that embeds this one: obeys its commands, and sends it the element's events and height. That page can be
// any site, so it gets only what it could also get by running the element itself.

import type { LitElement } from 'lit'
import { loadElement } from '../../src/elements/autoloader.ts'
import { isElementName } from '../../src/elements/element-loaders.ts'
import { commandInRoomText, missingCommandText } from '../../src/elements/embed/frame-texts.ts'
import type { FrameCommand, MessageFromFrame } from '../../src/elements/shared/frame-messages.ts'
import { splitFragment } from '../../src/network/room/link.ts'
import { SettingError } from '../../src/services/activities/definition.ts'
import { pageLinkFields } from '../../src/services/page/page-link.ts'
import { activityOf } from './element-from-url.ts'

/** A lab's other events hold its session, or the link that admits people to its live run. */
const labEvents = ['step', 'property']

/** A frame's parent never changes, and a sandboxed one has no origin to address. */
const post = (message: MessageFromFrame): void => parent.postMessage(message, '*')

export function serveEmbeddingPage(created: Promise<HTMLElement>): void {
  // The visitor may enter a room with a password or a role that the embedding page lacks. That page can change the
  // fragment at any time, so removing the room from it again changes nothing.
  let isInRoom = pageLinkFields().has('room')
  addEventListener('hashchange', ({ newURL }) => (isInRoom ||= splitFragment(newURL).fields.has('room')))

  const perform = async ({ command, value, data }: FrameCommand): Promise<unknown> => {
    const [element, { performCommand }] = await Promise.all([created, import('../../src/elements/shared/commands.ts')])
    const refuseInRoom = () => {
      if (isInRoom) throw new SettingError(commandInRoomText)
    }
    refuseInRoom()
    if (typeof command !== 'string') throw new SettingError(missingCommandText)
    return await performCommand(element, command, value, data).finally(refuseInRoom)
  }

  addEventListener('message', async ({ source, data }) => {
    if (source !== parent) return
    if (data?.type === 'tabswarm-ping') post({ type: 'tabswarm-ready' })
    if (data?.type !== 'tabswarm-command') return
    try {
      post({ type: 'tabswarm-result', id: data.id, result: await perform(data) })
    } catch (error) {
      post({ type: 'tabswarm-result', id: data.id, error: await describe(error as Error) })
    }
  })
  post({ type: 'tabswarm-ready' })

  void created.then(async element => {
    const own = element.localName === 'swarm-lab' ? labEvents : Object.keys(activityOf(element.localName)?.events ?? {})
    for (const name of [...own, 'error'].map(name => `swarm-${name}`))
      element.addEventListener(name, event => {
        if (!isInRoom) post({ type: 'tabswarm-event', name, detail: (event as CustomEvent).detail })
      })
    await untilDrawn(element as LitElement)
    new ResizeObserver(postHeight).observe(document.documentElement)
  })
}

async function describe(error: Error): Promise<{ name: string; message: string }> {
  const { translatorOf } = await import('../../src/elements/shared/author-errors.ts')
  const t = await translatorOf(document.body)
  return { name: error.name, message: error instanceof SettingError ? t(error.text) : error.message }
}

function postHeight(): void {
  const height = Math.ceil(document.documentElement.getBoundingClientRect().height)
  parent.postMessage({ subject: 'lti.frameResize', height }, '*')
  post({ type: 'tabswarm-height', height })
}

/** The embedding page would jump with each height that the element has while it loads. */
async function untilDrawn(element: LitElement): Promise<void> {
  if (element.localName === 'swarm-lab') {
    await new Promise(resolve => {
      for (const name of ['swarm-run', 'swarm-error']) element.addEventListener(name, resolve, { once: true })
    })
    await loadElement('swarm-diagram')
  }
  if (isElementName(element.localName)) await loadElement(element.localName)
  await element.updateComplete
  await element.shadowRoot?.querySelector<LitElement>('swarm-diagram')?.updateComplete
}
