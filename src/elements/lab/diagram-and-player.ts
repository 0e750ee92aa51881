// Every lab, even a compact one, shows the cluster's diagram, a caption and the player.

import { html, nothing, type TemplateResult } from 'lit'
import type { OptionChanged } from '../../diagrams/chart.ts'
import { renderInlineMarkup } from '../../diagrams/inline-markup.ts'
import { withNames } from '../../diagrams/model/node-names.ts'
import type { NodeSelected } from '../../diagrams/swarm-diagram.ts'
import type { PeerId } from '../../engine/core/ids.ts'
import type { LabAttributes } from '../../lab/experiment-from-attributes.ts'
import type { LabSession } from '../../lab/interactive/session.ts'
import { momentsOf } from '../../lab/player-moments.ts'
import {
  type Caption,
  type CaptionTexts,
  captionOf,
  mentionedIn,
  setupCaptionOf,
  textsOfMoment,
  withHues,
  withOwners,
} from './caption.ts'
import { clusterMomentOf } from './diagram/cluster-moment.ts'
import { drawLiveMoment, drawMoment } from './diagram/draw-moment.ts'
import { withTerms } from './glossary/with-terms.ts'
import { MessageArrivalTimes } from './network/state/message-arrival-times.ts'
import { classNamesOf, ownerLabelsOf, ownNodeOf, withoutBots } from './node-owners.ts'
import type { PlaybackController } from './playback/controller.ts'
import { renderPlayer } from './playback/play-button-and-track.ts'
import { secondsText } from './playback/steps.ts'
import { optionsWith } from './session/options-attribute.ts'
import { selectionOf } from './view/selection.ts'

export interface OverviewOptions {
  readonly session: LabSession
  readonly texts: CaptionTexts
  readonly language: string
  readonly playback: PlaybackController
  readonly openNodeMenu: (peer: PeerId, place: DOMRect) => void
  readonly changeOption: (change: LabAttributes) => void
  /** The name of the run's mutant, if any. */
  readonly mutant: string | null
  /** The scenario that was open when the user chose the mutant. */
  readonly scenarioBeforeMutant: string | null
  /** Reverts the user's last change. Null if there is nothing to undo. */
  readonly undo: (() => void) | null
  /** Null for a compared run, since the lab's own run already has the button. */
  readonly openScenario: ((change: LabAttributes) => void) | null
}

export class LabOverview {
  readonly #arrivalTimes = new MessageArrivalTimes()

  render(options: OverviewOptions): TemplateResult {
    const { session, texts, language, playback } = options
    return html`${this.renderMoment(options)} ${renderPlayer({ session, texts, language, playback })}
      <p class="unseen">${playback.isPlaying ? nothing : texts.runCaptions?.summary(session)}</p>`
  }

  /** The diagram and its caption. */
  renderMoment(options: OverviewOptions): TemplateResult {
    const { session, texts, language, playback, openNodeMenu, changeOption } = options
    const { labTexts, t } = texts
    const caption = captionOf(session, texts)
    const selected = selectionOf(session).peer
    const [mentioned, arrivalTimes] = [mentionedIn(caption), this.#arrivalTimes]
    const moment = clusterMomentOf({ session, labTexts, language, selected, mentioned, arrivalTimes })
    const draw = session.run.backend === 'simulated' ? drawMoment : drawLiveMoment
    const { nodes, diagram } = draw(moment, session.lab.diagram, t)
    const names = classNamesOf(session, t)
    const marked = session.isClass ? caption.text : withOwners(caption.text, session, t)
    const sentence = withNames(withHues(marked, nodes, labTexts), names)
    const owners = ownerLabelsOf(session, t)
    // The glossary loads after the panels, or it would compete with a diagram that is still waiting for its parts.
    const glossary = texts.runCaptions === null ? {} : session.lab
    return html`<swarm-diagram part="diagram" .diagram=${diagram} .selected=${selected} .t=${t} .labels=${{ reconnect: texts.runCaptions?.reconnect(session), owners, names: withoutBots(names, session), ownNode: ownNodeOf(session) }}
        @swarm-node=${(event: NodeSelected) => selectNode(session, event, openNodeMenu)}
        @swarm-option=${({ detail: { name, value, isFinal } }: OptionChanged) => {
          // A change restarts a live run for everyone, so wait until the drag ends.
          if (session.isLive === isFinal) changeOption({ options: optionsWith(session, { [name]: value }) })
        }}></swarm-diagram>
      <div class=${caption.isCurrent ? 'caption' : 'caption past'} part="caption">
        <p class="about"><time class="clock">${secondsText(session.atMs, language)}</time>
          ${texts.runCaptions?.renderActions(options)}
        </p>
        <div class="sentences">
          <p aria-live=${playback.isPlaying ? 'off' : 'polite'}>${withTerms(glossary, language, markTerms => (caption.isPlain ? markTerms(caption.text) : renderInlineMarkup(sentence, markTerms)))}${renderEvidence(caption.evidence && withNames(caption.evidence, names))}</p>
          ${renderReservedSpace(setupCaptionOf(session.run, texts))}
          ${momentsOf(session.run).map(moment => renderReservedSpace(textsOfMoment(moment, session, texts)))}
        </div>
      </div>`
  }
}

const renderEvidence = (evidence: string | undefined): TemplateResult | typeof nothing =>
  evidence === undefined ? nothing : html`<small>${evidence}</small>`

/** Invisible copies of all captions keep the player from moving between steps. */
const renderReservedSpace = ({ text, evidence }: Omit<Caption, 'isCurrent'>): TemplateResult =>
  html`<p class="reserved" aria-hidden="true">${text.replace(/[{}]/g, '')}${renderEvidence(evidence)}</p>`

function selectNode(
  session: LabSession,
  { detail: { id, place } }: NodeSelected,
  openNodeMenu: OverviewOptions['openNodeMenu'],
): void {
  const peer = session.members.find(member => member === id)
  if (peer === undefined) return
  selectionOf(session).select({ peer })
  openNodeMenu(peer, place)
}
