// Chooses the caption below the diagram. The scenario's own captions apply while the run follows its script, and take
// their values from the run. After the reader injects a fault, the caption narrates the latest event instead.

import type { TemplateResult } from 'lit'
import type { DiagramNode } from '../../diagrams/model/marks.ts'
import { ellipsize } from '../../engine/core/ellipsize.ts'
import type { Fault } from '../../engine/faults/fault.ts'
import type { TraceEvent } from '../../engine/trace/event.ts'
import type { ManualAction } from '../../engine/trace/manual-actions.ts'
import { formatValue } from '../../engine/trace/value-formatter.ts'
import { displayNamesOf } from '../../lab/display-names.ts'
import { emittedBy } from '../../lab/event-patterns.ts'
import type { LabSession } from '../../lab/interactive/session.ts'
import { keyMomentsOf } from '../../lab/key-moments.ts'
import { LocalizedFormatter } from '../../lab/localized-formatter.ts'
import { momentsOf, type RunMoment, type TrackMoment, violationsOf } from '../../lab/player-moments.ts'
import type { RunHistory } from '../../lab/recording/run-history.ts'
import type { Run } from '../../lab/run-interface.ts'
import type { CaptionValues } from '../../lab/scenario.ts'
import { declaredName, displayName, evidenceSentence, formatFields, type LabTexts } from '../../lab/texts.ts'
import { isPresented } from '../../lab/walkthrough.ts'
import type { Translator } from '../../locales/translator.ts'
import type { OverviewOptions } from './diagram-and-player.ts'
import { hostName } from './node-owners.ts'
import { setupPositionOf } from './playback/steps.ts'

const textLengthMax = 60

export interface Caption {
  /** Node IDs and other names are marked with braces. */
  readonly text: string
  /** The evidence for a violation, or details of what happened. */
  readonly evidence?: string
  /** The text comes from a walkthrough, so braces in it are literal. */
  readonly isPlain?: true
  /** False once playback has moved past the caption's moment. */
  readonly isCurrent: boolean
}

export interface CaptionTexts {
  readonly labTexts: LabTexts
  readonly t: Translator
  /** Null until it loads, which is after the first paint but before the user can act. */
  readonly runCaptions: RunCaptions | null
}

/** Produces captions for faults, for the user's actions and for the outcome of a run. */
export interface RunCaptions {
  /** Renders the actions available now, which appear above the caption. */
  renderActions(options: OverviewOptions): TemplateResult
  /** Summarizes the cluster's state for screen readers. */
  summary(session: LabSession): string
  /** The label on the line between two partitions. Undefined if the user may not heal the network. */
  reconnect(session: LabSession): string | undefined
  /** Pass `hostOf` if a crash or a pause means that a participant has left. */
  ofFault(fault: Fault, hostOf?: LabSession['hostOf']): string
  /** Warns that the diagram is not up to date yet. `progress` is between 0 and 1. */
  ofCatchUp(progress: number): string
  /** What a live run says until something happens. */
  ofIdleLiveRun(session: LabSession, labTexts: LabTexts): string
  /** Says that a fault is scripted, so that a user who has just acted does not think they caused it. */
  ofScenarioFault(fault: Fault): string
  ofActions(actions: readonly ManualAction<any>[]): string
  /** Describes a scripted fault that was skipped because it would have undone the user's change. */
  ofOverruledFault(fault: Fault, run: Run): { readonly title: string; readonly text: string }
  /** Describes a reachability property that has just been reached. */
  ofReachedProperty(sentence: string): string
  /**
   * Describes how a modified scenario ended, and is null before its end. An unmodified one ends with its last key
   * moment.
   */
  ofOutcome(session: LabSession, labTexts: LabTexts): Caption | null
}

export function captionOf(session: LabSession, texts: CaptionTexts): Caption {
  const { run, position } = session
  const { catchUpProgress = null } = run
  if (catchUpProgress !== null) return { text: texts.runCaptions?.ofCatchUp(catchUpProgress) ?? '', isCurrent: true }
  const last = momentsOf(run).findLast(moment => moment.position <= position)
  if (last?.type === 'authored' && (last.position === position || isPresented(run)))
    return { ...textsOfMoment(last, session, texts), isCurrent: last.position === position }
  const outcome = texts.runCaptions?.ofOutcome(session, texts.labTexts)
  if (outcome) return outcome
  const violation = last?.position === position ? undefined : violationAt(session)
  if (violation !== undefined) return { ...textsOfMoment(violation, session, texts), isCurrent: true }
  const { describedLength } = keyMomentsOf(run)
  const isNarrated = position > describedLength && (session.isLive || position > setupPositionOf(run))
  const event = isNarrated ? latestEventAfter(last?.position ?? 0, session, texts) : null
  if (event !== null) return event
  if (last !== undefined) return { ...textsOfMoment(last, session, texts), isCurrent: last.position === position }
  if (session.isLive) return { text: texts.runCaptions?.ofIdleLiveRun(session, texts.labTexts) ?? '', isCurrent: true }
  return { ...setupCaptionOf(run, texts), isCurrent: true }
}

/** A scenario's description may mention its settings, so once they have changed it is only quoted. */
export function setupCaptionOf(run: Run, { labTexts, t }: CaptionTexts): Omit<Caption, 'isCurrent'> {
  const { scenario, followsScript, hasOtherSettings, mutant, retold } = keyMomentsOf(run)
  if (!followsScript || scenario === null) return { text: '' }
  const text = labTexts.scenarios[(retold?.sameAs ?? scenario).name]!
  if (retold?.sameAs !== undefined || (!hasOtherSettings && mutant === null)) return { text }
  return {
    text: t('The scenario now runs with different settings. Step through it to see what changes.'),
    evidence: t('In the original run: “{text}”', { text }),
  }
}

/** A scripted violation has no step of its own, but still gets a caption when the reader stops at it. */
const violationAt = ({ run, history, position, atMs }: LabSession): RunMoment | undefined =>
  atMs === history.timeAt(position) ? violationsOf(run).find(moment => moment.position === position) : undefined

/** The title labels the moment's step in the player. */
export function textsOfMoment(
  moment: TrackMoment,
  { run, hostOf }: Pick<LabSession, 'run'> & Partial<Pick<LabSession, 'hostOf'>>,
  texts: CaptionTexts,
): Omit<Caption, 'isCurrent'> & { readonly title: string } {
  const { labTexts, t, runCaptions } = texts
  switch (moment.type) {
    case 'authored':
      return { title: moment.title.trim() || t('Untitled'), text: moment.text, isPlain: true }
    case 'missing':
      return { title: labTexts.t(moment.keyMoment.title), text: '' }
    case 'outcome':
      return { title: t('Outcome'), text: '' }
    case 'keyMoment':
      return textsOfKeyMoment(moment, run, texts)
    case 'action':
    case 'fault': {
      const text =
        (moment.type === 'action'
          ? runCaptions?.ofActions(moment.actions)
          : runCaptions?.ofFault(moment.fault, moment.isDeparture ? hostOf : undefined)) ?? ''
      return { title: text.replace(/[{}]|\.$/g, ''), text }
    }
    case 'overruled':
      return runCaptions?.ofOverruledFault(moment.fault, run) ?? { title: '', text: '' }
    case 'reached':
      return {
        title: labTexts.propertyTitles[moment.property]!,
        text: runCaptions?.ofReachedProperty(labTexts.properties[moment.property]!) ?? '',
      }
    case 'violation': {
      const text = `${t('A property is violated')}: “${labTexts.properties[moment.property]}”`
      const title = t('{property} violated', { property: labTexts.propertyTitles[moment.property]! })
      return { title, text, evidence: evidenceSentence(labTexts, moment.evidence) }
    }
  }
}

function textsOfKeyMoment(
  { keyMoment, position, values, quoted }: Extract<RunMoment, { type: 'keyMoment' }>,
  run: Run,
  texts: CaptionTexts,
): ReturnType<typeof textsOfMoment> {
  const { labTexts, t } = texts
  const { describedLength } = keyMomentsOf(run)
  const title = labTexts.t(keyMoment.title)
  const event = run.history.events[position - 1]
  if (event === undefined) return { title, text: '' }
  if (position > describedLength) return { title, text: textOfEvent(event, false, texts) ?? `${title}.` }
  if (quoted === undefined) return { title, text: fillCaption(keyMoment.caption, values, labTexts) }
  const caption = withHues(fillCaption(keyMoment.caption, quoted.values, labTexts), [], labTexts)
  const evidence = t('In the original run: “{text}”', { text: caption })
  const text = textOfEvent(event, false, texts) ?? `${inputOf(event, run, texts) ?? title}.`
  const label = quoted.isTitleTrue ? title : (nameOf(event, run, labTexts) ?? title)
  return { title: label, text, evidence }
}

/** Text values are names, such as node IDs, so they are marked like the names that the caption spells out. */
function fillCaption(caption: string, values: CaptionValues, { t }: LabTexts): string {
  const format = (value: unknown): string =>
    Array.isArray(value)
      ? new Intl.ListFormat(t.language).format(value.map(format))
      : typeof value === 'number'
        ? t.number(value)
        : `{${value}}`
  return formatFields(t, caption, values, format)
}

const withAllNames = ({ lab }: Run, labTexts: LabTexts): LabTexts => ({
  ...labTexts,
  names: { ...lab.names, ...lab.displayNames },
})

/** "Read quorum reached": the name of a fault, or of the event that a step emits. */
function nameOf(event: TraceEvent, run: Run, labTexts: LabTexts): string | undefined {
  const emitted = emittedBy(event).find(({ type }) => labTexts.events[type] !== undefined)
  const type = event.type === 'fault' ? event.fault.type : emitted?.type
  const name = type && new LocalizedFormatter(displayNamesOf(run.lab), labTexts.t).name(type)
  return name?.replace(/^./, letter => letter.toUpperCase())
}

/** "{n3} receives GET", or null if the event is not the arrival of a message or request. */
function inputOf(event: TraceEvent, run: Run, { labTexts, t }: CaptionTexts): string | null {
  if (event.type !== 'step') return null
  const { node, input } = event
  const body = input.type === 'message' ? input.message : input.type === 'request' ? input.request : null
  if (body === null) return null
  const message = displayName(withAllNames(run, labTexts), body.type)
  return t('{node} receives {message}', { node: `{${node}}`, message })
}

/** Replaces `{node}` and `{from}` with the IDs of the nodes involved in the event. */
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

/** Excludes a Byzantine node's claims, and a heal that changes nothing. */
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
  const textOf = (value: unknown) => declaredName(labTexts, `${value}`) ?? inSentence(value)
  for (const effect of event.effects)
    if (effect.type === 'emit' && labTexts.events[effect.event.type] !== undefined)
      return withParticipants(
        formatFields(labTexts.t, labTexts.events[effect.event.type]!, effect.event, textOf),
        event,
      )
  return null
}

/** Text stays unquoted, because it is often a name and the sentence has its own quotation marks. Braces would be markup. */
const inSentence = (value: unknown): string =>
  typeof value === 'string' && value !== ''
    ? ellipsize(value, textLengthMax).replace(/{/g, '(').replace(/}/g, ')')
    : formatValue(value)

export const mentionedIn = ({ text, isCurrent, isPlain }: Caption): ReadonlySet<string> =>
  new Set(isCurrent && !isPlain ? Array.from(text.matchAll(/\{([^{}]+)\}/g), ([, name]) => name!) : [])

/** Follows the ID of a participant's own node with their name: "n2 (Bob)". */
export const withOwners = (text: string, { members, hostOf, isClass }: LabSession, t: Translator): string =>
  text.replace(/\{([^{}]+)\}/g, (marked, name: string) => {
    const node = members.find(member => member === name)
    const host = node && hostOf(node)
    return !host || host.isBot || host.presence !== 'present'
      ? marked
      : `${marked} (${isClass && host.isYou ? t('you') : hostName(host, t)})`
  })

/** Prepares text for `renderInlineMarkup`. Node IDs get their hue, and other names become translated plain text. */
export const withHues = (text: string, nodes: readonly DiagramNode[], labTexts: LabTexts): string =>
  text.replace(/\{([^{}]+)\}/g, (_, name: string) => {
    const hue = nodes.find(({ id }) => id === name)?.hue
    return hue === undefined ? (declaredName(labTexts, name) ?? name) : `{${name} ${hue}}`
  })
