// A lab has four sections that open on demand. A new view is one line here.

import { html, type LitElement, type TemplateResult } from 'lit'
import { isMotionReduced } from '../../../diagrams/message-layer.ts'
import type { LabSession } from '../../../lab/interactive/session.ts'
import { keyMomentsOf } from '../../../lab/key-moments.ts'
import { mayDisturbNetwork } from '../../../lab/permitted-faults.ts'
import { loadElement } from '../../element-loaders.ts'
import { nextPaint } from '../../lazy-loading.ts'

export type SectionName = 'break' | 'inside' | 'messages' | 'share'

interface LabView {
  readonly element: string
  readonly render: (session: LabSession) => TemplateResult
  readonly isAvailable?: (session: LabSession) => boolean
}

const views: Readonly<Record<SectionName, readonly LabView[]>> = {
  break: [
    {
      element: 'swarm-faults',
      // A student who can only send requests waits for the answer, which stands below the form.
      render: session =>
        session.isLive && !mayDisturbNetwork(session.run)
          ? html`<swarm-faults .session=${session} .isRequestForm=${true}></swarm-faults>`
          : html`<swarm-faults .session=${session} @swarm-cluster-action=${showDiagram}></swarm-faults>`,
    },
    {
      element: 'swarm-mining',
      render: () => html`<swarm-mining></swarm-mining>`,
      isAvailable: ({ lab }) => lab.hasMiners === true,
    },
    {
      element: 'swarm-double-spend',
      render: () => html`<swarm-double-spend></swarm-double-spend>`,
      isAvailable: ({ lab }) => lab.hasMiners === true,
    },
  ],
  inside: [
    { element: 'swarm-state', render: session => html`<swarm-state .session=${session}></swarm-state>` },
    {
      element: 'swarm-operations',
      render: session => html`<swarm-operations .session=${session}></swarm-operations>`,
      isAvailable: ({ run, history }) =>
        history.operations.length > 0 || keyMomentsOf(run).scenario?.workload !== undefined,
    },
    { element: 'swarm-charts', render: session => html`<swarm-charts .session=${session}></swarm-charts>` },
    {
      element: 'swarm-queues',
      render: () => html`<swarm-queues></swarm-queues>`,
      isAvailable: ({ lab }) => lab.name === 'load-balancing',
    },
  ],
  messages: [
    { element: 'swarm-network', render: session => html`<swarm-network .session=${session}></swarm-network>` },
    { element: 'swarm-event-log', render: session => html`<swarm-event-log .session=${session}></swarm-event-log>` },
    { element: 'swarm-timeline', render: session => html`<swarm-timeline .session=${session}></swarm-timeline>` },
    {
      element: 'swarm-manual-delivery',
      render: session => html`<swarm-manual-delivery .session=${session}></swarm-manual-delivery>`,
      isAvailable: session => !session.isLive,
    },
  ],
  share: [],
}

/** The views of a section that this lab has. */
export const viewsOf = (section: SectionName, session: LabSession): readonly LabView[] =>
  views[section].filter(({ isAvailable }) => isAvailable?.(session) ?? true)

export function renderRequestForm(session: LabSession): TemplateResult {
  void loadElement('swarm-faults')
  return html`<swarm-faults .session=${session} .isRequestForm=${true} @swarm-cluster-action=${showDiagram}></swarm-faults>`
}

/** What the reader asked to see last: a section that is slow to load must not hide the effect of an action taken meanwhile. */
let latestView: LitElement | Event

/** Scrolls to a section that has opened, where it is below the window, once its views are loaded. */
export async function showSection(lab: LitElement, section: SectionName, opened: readonly LabView[]): Promise<void> {
  latestView = lab
  // A button that moved away from under the pointer would not be clicked.
  const stayInPlace = (event: Event) => (latestView = event)
  lab.addEventListener('pointerdown', stayInPlace)
  await Promise.all(opened.map(({ element }) => loadElement(element)))
  await nextPaint()
  lab.removeEventListener('pointerdown', stayInPlace)
  if (latestView !== lab) return
  const element = lab.renderRoot.querySelector<HTMLElement>(`#opened-${section}`)
  scrollTo(element)
  if (section === 'share') element?.focus({ preventScroll: true }) // Its button is far away, in the header.
}

/** The effect of an action is seen there, and told below it. */
export function showDiagram(event: Event): void {
  latestView = event
  scrollTo(((event.target as HTMLElement).getRootNode() as ShadowRoot).querySelector('swarm-diagram'))
}

const scrollTo = (element: Element | null): void =>
  element?.scrollIntoView({ block: 'nearest', behavior: isMotionReduced() ? 'instant' : 'smooth' })
