// The side panel shows one section at a time, and loads its views when it opens. A new view is one line in this table.

import { html, type TemplateResult } from 'lit'
import { isMotionReduced } from '../../../diagrams/message-layer.ts'
import { msg } from '../../../engine/core/text.ts'
import type { LabSession } from '../../../lab/interactive/session.ts'
import { keyMomentsOf } from '../../../lab/key-moments.ts'

export const sectionTitles = {
  code: msg('Code'),
  state: msg('State'),
  messages: msg('Messages'),
  timeline: msg('Timeline'),
  network: msg('Network'),
  captions: msg('Captions'),
  faults: msg('More faults'),
}

export type SectionName = keyof typeof sectionTitles

interface LabView {
  readonly element: string
  readonly render: (session: LabSession) => TemplateResult
  readonly isAvailable?: (session: LabSession) => boolean
}

const views: Readonly<Record<SectionName, readonly LabView[]>> = {
  code: [
    {
      element: 'swarm-code',
      render: session => html`<swarm-code .session=${session}></swarm-code>`,
      isAvailable: ({ history }) => history.protocol.external === undefined,
    },
  ],
  state: [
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
    { element: 'swarm-event-log', render: session => html`<swarm-event-log .session=${session}></swarm-event-log>` },
    { element: 'swarm-network', render: session => html`<swarm-network .session=${session}></swarm-network>` },
    {
      element: 'swarm-manual-delivery',
      render: session => html`<swarm-manual-delivery .session=${session}></swarm-manual-delivery>`,
      isAvailable: session => !session.isLive,
    },
  ],
  timeline: [
    { element: 'swarm-timeline', render: session => html`<swarm-timeline .session=${session}></swarm-timeline>` },
  ],
  network: [], // <swarm-live-cluster> supplies this one, so that a simulation never refers to network code.
  captions: [], // This section has no views, because panels.ts renders the caption editor itself.
  faults: [
    {
      element: 'swarm-faults',
      render: session => html`<swarm-faults .session=${session} @swarm-cluster-action=${showDiagram}></swarm-faults>`,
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
}

export const viewsOf = (section: SectionName, session: LabSession): readonly LabView[] =>
  views[section].filter(({ isAvailable }) => isAvailable?.(session) ?? true)

/** On a narrow screen the panel is below the diagram, so the effect of an action would go unseen. */
export const showDiagram = ({ target }: Event): void =>
  reveal(((target as HTMLElement).getRootNode() as ShadowRoot).querySelector('swarm-diagram'))

export const reveal = (element: Element | null): void =>
  element?.scrollIntoView({ block: 'nearest', behavior: isMotionReduced() ? 'instant' : 'smooth' })
