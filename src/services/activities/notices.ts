// Some events have no place in the picture, such as a tab that has opened or closed. The caption reports each one for a while.

import type { PeerId } from '../../engine/core/ids.ts'

export interface Notice {
  /** A notice is shown once, unless it is withdrawn and later returns. */
  readonly key: string
  readonly text: string
  /** The caption links to the timeline of the connection to this peer. */
  readonly connection?: PeerId | undefined
}

const noticeMs = 12_000

export class Notices {
  readonly #changed: () => void
  #dismissed: readonly string[] = []
  #shown: Notice | undefined
  #timer: ReturnType<typeof setTimeout> | undefined

  constructor(changed: () => void) {
    this.#changed = changed
  }

  /** The first notice that has not had its turn. Its time runs only once the visitor can see it. */
  choose(notices: readonly Notice[]): Notice | undefined {
    this.#dismissed = this.#dismissed.filter(dismissed => notices.some(({ key }) => key === dismissed))
    const notice = notices.find(({ key }) => !this.#dismissed.includes(key))
    if (notice?.key !== this.#shown?.key) this.stopTimer()
    this.#shown = notice
    if (notice !== undefined && !globalThis.document?.hidden) this.#timer ??= setTimeout(this.dismiss, noticeMs)
    return notice
  }

  readonly dismiss = (): void => {
    if (this.#shown === undefined) return
    this.#dismissed = [...this.#dismissed, this.#shown.key]
    this.#changed()
  }

  stopTimer(): void {
    clearTimeout(this.#timer)
    this.#timer = undefined
  }
}
