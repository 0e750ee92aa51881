// The caption under the diagram: what the current moment shows, with the names of nodes marked in their colours. Between
// two moments it is that of the last one; a run that left its scenario is told by its latest event.

import type { TemplateResult } from 'lit'
import type { DiagramNode } from '../../diagrams/model/marks.ts'
import type { Fault } from '../../engine/faults/fault.ts'
import type { TraceEvent } from '../../engine/trace/event.ts'
import type { ManualAction } from '../../engine/trace/manual-actions.ts'
import { formatValue } from '../../engine/trace/value-formatter.ts'
import type { LabSession } from '../../lab/interactive/session.ts'
import { keyMomentsOf } from '../../lab/key-moments.ts'
import { momentsOf, type RunMoment, type TrackMoment, violationsOf } from '../../lab/player-moments.ts'
import type { RunHistory } from '../../lab/recording/run-history.ts'
import type { Run } from '../../lab/run-interface.ts'
import { declaredName, formatFields, type LabTexts, translatedEvidence } from '../../lab/texts.ts'
import type { Translator } from '../../locales/translator.ts'
import type { OverviewOptions } from './diagram-and-player.ts'

export interface Caption {
  /** Names are in braces. */
  readonly text: string
  /** What broke a property, or what exactly happened. */
  readonly evidence?: string
  /** False on the way from its moment to the next. */
  readonly isCurrent: boolean
}

export interface CaptionTexts {
  readonly labTexts: LabTexts
  readonly t: Translator
  /** Loaded after the first paint, and before a reader can act. */
  readonly runCaptions: RunCaptions | null
}

/** Sentences about faults, about what the reader did or can do, and about how a run ended. */
export interface RunCaptions {
  /** Above the caption: what the reader can do now. */
  renderActions(options: OverviewOptions): TemplateResult
  /** The state of the cluster, for a screen reader. */
  summary(session: LabSession): string
  /** On the line between two partitions; undefined where the reader cannot join them. */
  reconnect(session: LabSession): string | undefined
  /** In a live run, a crash or a pause may mean that a participant has left. */
  ofFault(fault: Fault, hostOf?: LabSession['hostOf']): string
  /** What a live run says until something happens. */
  ofIdleLiveRun(session: LabSession, labTexts: LabTexts): string
  /** After an action of the reader, who may wonder about a fault that they did not cause. */
  ofScenarioFault(fault: Fault): string
  ofActions(actions: readonly ManualAction<any>[]): string
  /** A fault of the scenario that would have undone what the reader did. */
  ofOverruledFault(fault: Fault, run: Run): { readonly title: string; readonly text: string }
  /** What can happen with this protocol, and has just happened. */
  ofReachedProperty(sentence: string): { readonly title: string; readonly text: string }
  /** How a scenario ended that did not go as planned; null before its end. One that did ends with its last key moment. */
  ofOutcome(session: LabSession, labTexts: LabTexts): Caption | null
  /** Instead of the time of a key moment. */
  notAsPlanned(): string
}

export function captionOf(session: LabSession, texts: CaptionTexts): Caption {
  const { run, position } = session
  const outcome = texts.runCaptions?.ofOutcome(session, texts.labTexts)
  if (outcome) return outcome
  const last = momentsOf(run).findLast(moment => moment.position <= position)
  const violation = last?.position === position ? undefined : violationAt(session)
  if (violation !== undefined) return { ...textsOfMoment(violation, session, texts), isCurrent: true }
  const { scenario, describedLength } = keyMomentsOf(run)
  const event = position <= describedLength ? null : latestEventAfter(last?.position ?? 0, session, texts)
  if (event !== null) return event
  if (last !== undefined) return { ...textsOfMoment(last, session, texts), isCurrent: last.position === position }
  if (session.isLive) return { text: texts.runCaptions?.ofIdleLiveRun(session, texts.labTexts) ?? '', isCurrent: true }
  // The description would tell the end of a story that has not begun.
  const isDescribed = run.backend === 'simulated' && describedLength === 0
  return { text: (isDescribed && texts.labTexts.scenarios[scenario?.name ?? '']) || '', isCurrent: true }
}

/** The property that breaks at the current event, which is no moment of a story that was written like this. */
const violationAt = ({ run, history, position, atMs }: LabSession): RunMoment | undefined =>
  atMs === history.timeAt(position) ? violationsOf(run).find(moment => moment.position === position) : undefined

/** `title`: for the player. */
export function textsOfMoment(
  moment: TrackMoment,
  { run, hostOf }: Pick<LabSession, 'run'> & Partial<Pick<LabSession, 'hostOf'>>,
  texts: CaptionTexts,
): Omit<Caption, 'isCurrent'> & { readonly title: string } {
  const { labTexts, t, runCaptions } = texts
  switch (moment.type) {
    case 'missing':
    case 'keyMoment': {
      const { title, caption } = labTexts.keyMoments[moment.keyMoment.name] ?? moment.keyMoment
      const event = run.history.events[moment.position - 1]
      if (moment.type === 'missing' || event === undefined) return { title, text: '' }
      if (keyMomentsOf(run).isDescribed(moment)) return { title, text: withParticipants(caption, event) }
      const fact = event.type === 'step' ? textOfEvent(event, true, texts)?.replace(/[{}]/g, '') : undefined
      return { title, text: `${title}.`, ...(fact ? { evidence: fact } : {}) }
    }
    case 'action':
    case 'fault': {
      const text =
        (moment.type === 'action'
          ? runCaptions?.ofActions(moment.actions)
          : runCaptions?.ofFault(moment.fault, hostOf)) ?? ''
      return { title: text.replace(/[{}]|\.$/g, ''), text }
    }
    case 'overruled':
      return runCaptions?.ofOverruledFault(moment.fault, run) ?? { title: '', text: '' }
    case 'reached':
      return runCaptions?.ofReachedProperty(labTexts.properties[moment.property]!) ?? { title: '', text: '' }
    case 'violation': {
      const text = `${t('A property is violated')}: “${labTexts.properties[moment.property]}”`
      return { title: text, text, evidence: translatedEvidence(labTexts, moment.evidence) }
    }
  }
}

/** `{node}` and `{from}` become the names of those who took part in the event. */
function withParticipants(text: string, event: TraceEvent): string {
  const names: Record<string, string | undefined> = {
    node: 'node' in event ? event.node : undefined,
    from: event.type === 'step' && event.input.type === 'message' ? event.input.from : undefined,
  }
  return text.replace(/\{(node|from)\}/g, (placeholder, name: string) => `{${names[name] ?? placeholder}}`)
}

function latestEventAfter(start: number, session: LabSession, texts: CaptionTexts): Caption | null {
  const { history, position, run } = session
  const { keyEventIndices, events } = history
  const isScenarioChanged = run.backend === 'simulated' && run.actions.length > 0 && run.header.faultSchedule === null
  for (let key = keyEventIndices.length - 1; keyEventIndices[key]! >= start; key--) {
    const index = keyEventIndices[key]!
    const event = events[index]!
    if (index >= position || !isNews(event, history)) continue
    // On real peers, this is how a node arrives on another device.
    if (run.backend !== 'simulated' && event.type === 'fault' && event.fault.type === 'restart') return null
    const text = textOfEvent(event, isScenarioChanged, texts)
    if (text !== null) return { text, isCurrent: index + 1 === position }
  }
  return null
}

/** Neither what a Byzantine node announces, nor the repair of a network that is whole. */
function isNews(event: TraceEvent, history: RunHistory): boolean {
  const { index } = event
  if (event.type === 'fault')
    return event.fault.type !== 'heal' || history.networkConditionsAt(index) !== history.networkConditionsAt(index + 1)
  return !history
    .activeFaultsAt(index)
    .some(({ type, peer }) => type === 'byzantine' && 'node' in event && peer === event.node)
}

function textOfEvent(
  event: TraceEvent,
  isScenarioChanged: boolean,
  { labTexts, runCaptions }: CaptionTexts,
): string | null {
  if (event.type === 'fault') {
    const { fault } = event
    const isDetail = (fault.type === 'delay' || fault.type === 'loss') && fault.to !== null
    return isDetail ? null : (runCaptions?.[isScenarioChanged ? 'ofScenarioFault' : 'ofFault'](fault) ?? null)
  }
  if (event.type !== 'step') return null
  const textOf = (value: unknown) => declaredName(labTexts, `${value}`) ?? formatValue(value)
  for (const effect of event.effects)
    if (effect.type === 'emit' && labTexts.events[effect.event.type] !== undefined)
      return withParticipants(
        formatFields(labTexts.t, labTexts.events[effect.event.type]!, effect.event, textOf),
        event,
      )
  return null
}

export const mentionedIn = ({ text, isCurrent }: Caption): ReadonlySet<string> =>
  new Set(isCurrent ? Array.from(text.matchAll(/\{([^{}]+)\}/g), ([, name]) => name!) : [])

/** Follows the ID of a participant's own node with their name: "n2 (Bob)". */
export const withOwners = (text: string, { members, hostOf }: LabSession, t: Translator): string =>
  text.replace(/\{([^{}]+)\}/g, (marked, name: string) => {
    const node = members.find(member => member === name)
    const host = node && hostOf(node)
    return !host || host.isBot || host.presence !== 'present'
      ? marked
      : `${marked} (${host.isYou ? t('you') : host.name})`
  })

/** For `renderInlineMarkup`: a node has the mark of its hue, and anything else is plain text in the reader's language. */
export const withHues = (text: string, nodes: readonly DiagramNode[], labTexts: LabTexts): string =>
  text.replace(/\{([^{}]+)\}/g, (_, name: string) => {
    const hue = nodes.find(({ id }) => id === name)?.hue
    return hue === undefined ? (declaredName(labTexts, name) ?? name) : `{${name} ${hue}}`
  })
