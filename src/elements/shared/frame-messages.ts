// The messages between the iframe page and the page that embeds it, and the sending side for command buttons.

import { translatorOf } from './author-errors.ts'

export interface FrameCommand {
  readonly command: string
  /** The first parameter, or an object with all of them. */
  readonly value?: unknown
  /** A button's `data-` attributes, of which the frame takes those that are parameters. */
  readonly data?: object
}

type MessageToFrame =
  | { readonly type: 'tabswarm-ping' }
  | ({ readonly type: 'tabswarm-command'; readonly id?: unknown } & FrameCommand)

export type MessageFromFrame =
  | { readonly type: 'tabswarm-ready' }
  | { readonly type: 'tabswarm-result'; readonly id: unknown; readonly result?: unknown; readonly error?: FrameError }
  | { readonly type: 'tabswarm-event'; readonly name: string; readonly detail: unknown }
  | { readonly type: 'tabswarm-height'; readonly height: number }

interface FrameError {
  readonly name: string
  readonly message: string
}

const loadTimeoutMs = 30_000
let commandCount = 0

/** Resolves or rejects as the action does in the frame. */
export async function sendCommand(frame: HTMLIFrameElement, command: FrameCommand): Promise<unknown> {
  // A sandboxed frame has no origin to address, and a button's attributes are no secret.
  const post = (message: MessageToFrame) => frame.contentWindow?.postMessage(message, '*')
  // A frame that is still loading misses the ping, but announces itself later.
  post({ type: 'tabswarm-ping' })
  if (
    (await nextMessage(frame, ({ type }) => type === 'tabswarm-ready', AbortSignal.timeout(loadTimeoutMs))) === null
  ) {
    const t = await translatorOf(frame)
    throw new Error(t('The frame “{id}” did not answer. Check its address.', { id: frame.id }))
  }
  const id = `button ${++commandCount}`
  post({ type: 'tabswarm-command', id, ...command })
  const answer = await nextMessage(frame, message => message.type === 'tabswarm-result' && message.id === id)
  if (answer?.type !== 'tabswarm-result') return
  if (answer.error) throw Object.assign(new Error(`${answer.error.message}`), { name: `${answer.error.name}` })
  return answer.result
}

/** Null if the signal aborts first. */
function nextMessage(
  frame: HTMLIFrameElement,
  matches: (message: MessageFromFrame) => boolean,
  signal?: AbortSignal,
): Promise<MessageFromFrame | null> {
  return new Promise(resolve => {
    const finish = (message: MessageFromFrame | null) => {
      removeEventListener('message', onMessage)
      resolve(message)
    }
    const onMessage = ({ source, data }: MessageEvent) => {
      if (source === frame.contentWindow && data && matches(data)) finish(data)
    }
    addEventListener('message', onMessage)
    signal?.addEventListener('abort', () => finish(null))
  })
}
