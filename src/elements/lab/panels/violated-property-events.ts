// Dispatches an event on the lab for each property that has become violated since the last update.

import type { LabSession } from '../../../lab/interactive/session.ts'
import type { Run } from '../../../lab/run-interface.ts'
import { english } from '../../../locales/translator.ts'
import { PropertyViolatedEvent } from '../events.ts'

export class ViolatedPropertyEvents {
  readonly #host: HTMLElement
  #last: { readonly run: Run; readonly violatedIds: readonly string[] } | null = null

  constructor(host: HTMLElement) {
    this.#host = host
  }

  update({ run, propertyReports }: LabSession): void {
    const knownIds = this.#last?.run === run ? this.#last.violatedIds : []
    const violatedIds: string[] = []
    for (const { id, verdict } of propertyReports) {
      if (verdict.type !== 'violated') continue
      violatedIds.push(id)
      if (!knownIds.includes(id))
        this.#host.dispatchEvent(
          new PropertyViolatedEvent({ id, verdict: 'violated', evidence: english(verdict.explanation) }),
        )
    }
    this.#last = { run, violatedIds }
  }
}
