// Captions for faults, for the actions of the reader and for how a run ended, in the language of the lab.

import { msg, type Text } from '../../../engine/core/text.ts'
import type { ByzantineAction } from '../../../engine/faults/byzantine-action.ts'
import type { Fault } from '../../../engine/faults/fault.ts'
import type { ManualAction } from '../../../engine/trace/manual-actions.ts'
import { appliedDelayOf } from '../../../lab/interactive/offered-delay.ts'
import type { LabSession } from '../../../lab/interactive/session.ts'
import { keyMomentsOf } from '../../../lab/key-moments.ts'
import { mayDisturbNetwork } from '../../../lab/permitted-faults.ts'
import { isOver, momentsOf, violationsOf } from '../../../lab/player-moments.ts'
import { displayName, type LabTexts, translatedEvidence } from '../../../lab/texts.ts'
import type { Translator } from '../../../locales/translator.ts'
import { faultSentence } from '../../event-log/trace-event-sentences.ts'
import type { Caption, RunCaptions } from '../caption.ts'
import { absenceText } from '../node-owners.ts'
import { renderCaptionActions } from './caption-actions.ts'
import { lecturerActions } from './lecturer-actions.ts'

/** Read for each caption, as the language can change. */
export interface CaptionSources {
  readonly language: { readonly t: Translator }
  readonly lab: { readonly isFollowing: boolean }
}

export const createRunCaptions = ({ language, lab }: CaptionSources): RunCaptions => ({
  renderActions: options => renderCaptionActions(options, language.t),
  summary(session) {
    const { members, history, position } = session
    return [
      language.t(
        '{nodes} {nodes, plural, one {node} other {nodes}}, {up} up. {inFlight} {inFlight, plural, one {message} other {messages}} in flight.',
        {
          nodes: members.length,
          up: members.filter(peer => session.replayedNode(peer).status === 'up').length,
          inFlight: history.messagesInFlightAt(position).length,
        },
      ),
      session.brokenPropertyCount === null
        ? ''
        : language.t(
            '{count, plural, =0 {No property is violated.} one {1 property is violated.} other {{count} properties are violated.}}',
            { count: session.brokenPropertyCount },
          ),
    ].join(' ')
  },
  reconnect: ({ run }) =>
    lab.isFollowing || !mayDisturbNetwork(run) ? undefined : language.t('Reconnect the network'),
  ofFault(fault, hostOf) {
    const { t } = language
    if (fault.type !== 'crash' && fault.type !== 'pause') return faultSentence(fault, t)
    const host = hostOf?.(fault.node)
    const absence = host && absenceText(host, t)
    return absence
      ? t('{absence}, so {node} is down.', { absence, node: highlighted(fault.node) })
      : faultSentence(fault, t)
  },
  ofIdleLiveRun({ lab: { mainActions, isOneShot } }, labTexts) {
    const action = isOneShot || lab.isFollowing ? undefined : mainActions?.[0]
    return action === undefined
      ? language.t('The nodes are running live. Their events will be described here.')
      : language.t('The nodes are running live. Choose “{action}” to give them something to do.', {
          action: labTexts.t(action.label),
        })
  },
  ofScenarioFault: fault => `${faultSentence(fault, language.t)} ${language.t('That is part of the scenario.')}`,
  ofActions: actions =>
    lab.isFollowing || lecturerActions.has(actions[0]!)
      ? lecturerActionSentence(actions, language.t)
      : readerActionSentence(actions, language.t),
  ofReachedProperty: sentence => ({
    title: sentence.replace(/( \(§.*\))?\.$/, ''),
    text: `${language.t('Worth noticing')}: ${sentence}`,
  }),
  ofOutcome: (session, labTexts) => outcomeCaption(session, labTexts, language.t),
  notAsPlanned: () => language.t('not as in the scenario'),
  ofOverruledFault: (fault, { actions }) =>
    lab.isFollowing || actions.some(({ action }) => lecturerActions.has(action))
      ? {
          title: language.t('The change stays'),
          text: language.t('The scenario would have undone a change to this run, but the change stays.'),
        }
      : overruledFaultSentence(fault, language.t),
})

function outcomeCaption(session: LabSession, labTexts: LabTexts, t: Translator): Caption | null {
  const { run, atMs, brokenPropertyCount } = session
  const { properties } = labTexts
  const isAtEnd = isOver(run) && atMs === run.endMs && keyMomentsOf(run).describedLength < Infinity
  if (!isAtEnd || brokenPropertyCount === null) return null
  const text = t(
    '{broken, plural, =0 {The scenario is over, and all properties have held.} other {The scenario is over, and {broken, plural, one {a property is violated:} other {{broken} properties are violated.}}}}',
    { broken: brokenPropertyCount },
  )
  const delay = appliedDelayOf(run)
  if (delay !== undefined) {
    const evidence = [text, ...violationsOf(run).map(({ property }) => properties[property])].join(' ')
    return { text: displayName(labTexts, `${delay.name}.outcome`), evidence, isCurrent: true }
  }
  const [violation, ...others] = violationsOf(run)
  if (violation !== undefined && others.length === 0) {
    const evidence = translatedEvidence(labTexts, violation.evidence)
    return { text: `${text} ${properties[violation.property]}`, evidence, isCurrent: true }
  }
  if (violation !== undefined) return { text, evidence: properties[violation.property]!, isCurrent: true }
  const reached = momentsOf(run).findLast(moment => moment.type === 'reached')
  const evidence = reached?.type === 'reached' ? { evidence: properties[reached.property]! } : {}
  return { text: [text, ...sentencesAboutStopped(session, t)].join(' '), ...evidence, isCurrent: true }
}

/** Properties about the end do not expect anything of nodes that are not running, so that they hold says little. */
function sentencesAboutStopped(session: LabSession, t: Translator): readonly string[] {
  const stopped = session.members.filter(peer => session.replayedNode(peer).status !== 'up')
  return stopped.length === 0
    ? []
    : [
        t('Still not running: {nodes}. If anything depends on that, it has to wait.', {
          nodes: stopped.map(highlighted).join(', '),
        }),
      ]
}

const manualActionMessages = {
  deliver: msg('You triggered an event.'),
  drop: msg('You dropped a message.'),
  duplicate: msg('You duplicated a message.'),
  delay: msg('You delayed an event.'),
  corrupt: msg('You changed a message.'),
}

/** Several actions are one to the reader: the cuts of all links of a node. */
function readerActionSentence(actions: readonly ManualAction<any>[], t: Translator): string {
  const action = actions[0]!
  if (action.type === 'request') return t('You sent {node} a request.', { node: highlighted(action.node) })
  if (action.type !== 'fault') return t(manualActionMessages[action.type])
  const { fault } = action
  if (actions.length > 1 && fault.type === 'join') return t('You added false nodes.')
  const isolated = actions.length > 1 && fault.type === 'cut' ? (fault.from ?? fault.to) : null
  return isolated === null ? ofFault(fault, t) : t('You isolated {node}.', { node: highlighted(isolated) })
}

function lecturerActionSentence([action, ...others]: readonly ManualAction<any>[], t: Translator): string {
  const isOneFault = action?.type === 'fault' && others.length === 0
  return isOneFault
    ? `${t('The lecturer has intervened.')} ${faultSentence(action.fault, t)}`
    : t('The lecturer has intervened.')
}

const faultMessages = {
  partition: msg('You cut the network.'),
  cut: msg('You cut a link.'),
  mend: msg('You repaired a link.'),
  heal: msg('You repaired the network.'),
  loss: msg('You made the network lose messages.'),
  delay: msg('You changed the latency.'),
  duplicate: msg('You made the network duplicate messages.'),
  reorder: msg('You made messages overtake each other.'),
  bandwidth: msg('You changed the bandwidth.'),
  order: msg('You changed the order of messages.'),
  crash: msg('You crashed {node}.'),
  disk: msg('You changed the disk of {node}.'),
  restart: msg('You restarted {node}.'),
  pause: msg('You paused {node}.'),
  resume: msg('You resumed {node}.'),
  skew: msg('You set the clock of {node}.'),
  drift: msg('You changed the speed of {node}’s clock.'),
  slow: msg('You slowed {node} down.'),
  byzantine: msg('You made {node} a traitor.'),
  join: msg('You added {node}.'),
  leave: msg('You removed {node}.'),
}

function ofFault(fault: Fault, t: Translator): string {
  if (fault.type === 'crash' && fault.disk === 'lost')
    return t('You crashed {node} and erased its disk.', { node: highlighted(fault.node) })
  const text = fault.type === 'byzantine' ? ofByzantineActions(fault.actions) : faultMessages[fault.type]
  return t(text, 'node' in fault ? { node: highlighted(fault.node) } : {})
}

function ofByzantineActions(actions: readonly ByzantineAction[]): Text {
  if (actions.length === 0) return msg('You made {node} honest again.')
  return actions.every(({ type, to }) => type === 'silent' && to === null)
    ? msg('You kept {node} from sending.')
    : faultMessages.byzantine
}

const overruledFaultSentence = (fault: Fault, t: Translator): { title: string; text: string } => ({
  title: t('Your change stays'),
  text:
    'node' in fault
      ? t('The scenario would have changed {node} here, but what you did stays.', { node: highlighted(fault.node) })
      : fault.type === 'heal'
        ? t('The scenario repairs the network here, but what you changed stays.')
        : t('The scenario would have changed the network here, but what you did stays.'),
})

/** Captions draw a node ID in braces in that node's color. */
const highlighted = (node: string): string => `{${node}}`
