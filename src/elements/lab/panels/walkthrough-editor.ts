// The captions panel edits the run's title and the caption at the current position. The player already lists the captions and
// moves between them. Every keystroke is saved, and every removal can be undone.

import { css, html, type LitElement, nothing, type TemplateResult } from 'lit'
import type { OpenedSession } from '../../../lab/experiment-from-attributes.ts'
import type { LabSession } from '../../../lab/interactive/session.ts'
import { shareLinkPositionMax } from '../../../lab/interactive/share-link.ts'
import type { SimulatedRun } from '../../../lab/simulated-run.ts'
import {
  walkthroughLimits as limits,
  setWalkthrough,
  type Walkthrough,
  walkthroughOf,
  withCaption,
} from '../../../lab/walkthrough.ts'
import type { Translator } from '../../../locales/translator.ts'
import { isUnreadable } from '../../../storage/saved-values.ts'
import { adoptStyles } from '../../shared/lazy-loading.ts'
import type { PlaybackController } from '../playback/controller.ts'
import { secondsText } from '../playback/steps.ts'
import {
  type Draft,
  type Drafts,
  isDraftOf,
  newestFirst,
  openDraft,
  openDrafts,
  saveDraft,
} from './walkthrough-drafts.ts'

interface EditorHost extends LitElement {
  readonly playback: PlaybackController
  openSession(opening: Promise<OpenedSession>): Promise<void>
}

export class WalkthroughEditor {
  readonly #host: EditorHost
  readonly #draftsByLab = new Map<string, Drafts>()
  /** Reverses the latest removal. It is offered until the next edit, while the same run is shown. */
  #removal: { readonly run: SimulatedRun; undo(): void } | null = null

  constructor(host: EditorHost) {
    this.#host = host
    adoptStyles(host, styles)
  }

  render(session: LabSession, run: SimulatedRun, t: Translator): TemplateResult {
    const walkthrough = walkthroughOf(run)
    const [first] = walkthrough.captions
    const preview = () => {
      setWalkthrough(run, walkthrough, { isPresented: true })
      session.goTo(first!.position)
      this.#focus('.forward')
    }
    return html`<div class="walkthrough" @focusin=${() => this.#host.playback.pause()}>
        ${first === undefined ? html`<p class="quiet">${t('Make your own walkthrough: inject faults or send requests, then go to any point and add a caption. “Share or embed” turns your captions into the steps that readers see.')}</p>` : nothing}
        <label>${t('Walkthrough title')}
          <input class="run-title" maxlength=${limits.titleLength} .value=${walkthrough.title}
            @input=${(event: Event) => this.#edit(run, { ...walkthroughOf(run), title: textIn(event) })} /></label>
        ${this.#renderCaption(session, run, t)}
        ${this.#removal?.run === run ? html`<button type="button" class="restore" @click=${this.#removal.undo}>${t('Undo removal')}</button>` : nothing}
        ${isUnreadable(this.#draftsOf(run).loadError) ? html`<p class="error" role="alert">${t('Some saved drafts could not be loaded. They have not been changed.')}</p>` : nothing}
        ${this.#draftsOf(run).saveError ? html`<p class="error" role="alert">${t('This browser could not save the draft. To keep it, copy the link from “Share or embed”.')}</p>` : nothing}
        ${
          first === undefined
            ? nothing
            : html`<button type="button" @click=${preview}>${t('Preview')}</button>
                <p class="quiet">${t('Readers will see only your captions as steps. You have used {count} of {max}.', { count: walkthrough.captions.length, max: limits.captions })}</p>`
        }
      </div>
      ${this.#renderDrafts(run, t)}`
  }

  #renderCaption(session: LabSession, run: SimulatedRun, t: Translator): TemplateResult {
    const { position, history } = session
    const { captions } = walkthroughOf(run)
    const caption = captions.find(one => one.position === position)
    const time = secondsText(history.timeAt(position), t.language)
    const set = (content: Parameters<typeof withCaption>[2]) =>
      this.#edit(run, withCaption(walkthroughOf(run), position, content))
    const insert = (content: Parameters<typeof set>[0]) => {
      set(content)
      session.goTo(position)
      this.#focus('.step-title')
    }
    if (caption === undefined)
      return html`<button type="button" class="primary" ?disabled=${captions.length >= limits.captions || position > shareLinkPositionMax}
        @click=${() => insert({ title: '', text: '' })}>${t('Add a caption at {time}', { time })}</button>`
    const remove = () => {
      set(null)
      this.#offerUndo(run, () => insert(caption))
    }
    return html`<label>${t('Step title')}
        <input class="step-title" maxlength=${limits.captionTitleLength} .value=${caption.title}
          @input=${(event: Event) => set({ ...caption, title: textIn(event) })} /></label>
      <label>${t('Caption at {time}', { time })}
        <textarea rows="3" maxlength=${limits.textLength} .value=${caption.text}
          @input=${(event: Event) => set({ ...caption, text: textIn(event) })}></textarea></label>
      <button type="button" @click=${remove}>${t('Remove this caption')}</button>`
  }

  #renderDrafts(run: SimulatedRun, t: Translator): TemplateResult | typeof nothing {
    const saved = this.#draftsOf(run)
    const drafts = newestFirst(saved)
    if (drafts.length === 0) return nothing
    const open = (draft: Draft) => this.#host.openSession(openDraft(draft)).then(() => this.#focus('.run-title'))
    const remove = (draft: Draft, { detail }: MouseEvent) => {
      if (detail > 1) return // The second half of a double click would hit the next draft.
      saved.delete(draft.link)
      this.#offerUndo(run, () => {
        saved.set(draft.link, draft)
        this.#removal = null
        this.#focus('.run-title')
      })
    }
    return html`<div class="drafts"><h3>${t('Drafts saved in this browser')}</h3>
      <ul>${drafts.map(draft => {
        const title = draft.title || t('Untitled')
        const savedAt = new Date(draft.savedAtMs).toLocaleString(t.language, { dateStyle: 'short', timeStyle: 'short' })
        return html`<li>
          <button type="button" aria-current=${isDraftOf(run, draft)} @click=${() => open(draft)}>${title} <small class="quiet">${savedAt}</small></button>
          <button type="button" aria-label=${t('Remove the draft “{title}”', { title })} @click=${(event: MouseEvent) => remove(draft, event)}>✕</button></li>`
      })}</ul></div>`
  }

  #edit(run: SimulatedRun, walkthrough: Walkthrough): void {
    saveDraft(this.#draftsOf(run), run, walkthrough)
    this.#removal = null
    this.#host.requestUpdate()
  }

  #draftsOf({ lab: { name } }: SimulatedRun): Drafts {
    if (!this.#draftsByLab.has(name)) {
      this.#draftsByLab.set(name, openDrafts(name))
      this.#draftsByLab.get(name)!.subscribe(() => this.#host.requestUpdate())
    }
    return this.#draftsByLab.get(name)!
  }

  #offerUndo(run: SimulatedRun, undo: () => void): void {
    this.#removal = { run, undo }
    this.#focus('.restore')
  }

  /** Most buttons here disappear when they are pressed, so each one says where the focus goes next. */
  #focus(selector: string): void {
    this.#host.requestUpdate()
    void this.#host.updateComplete.then(() => this.#host.renderRoot.querySelector<HTMLElement>(selector)?.focus())
  }
}

/** Links reject lone surrogates, which can be left over when pasted text is cut to length. */
const textIn = ({ target }: Event): string => (target as HTMLInputElement).value.replace(/\p{Surrogate}/gu, '')

const styles = css`
  .walkthrough { display: flex; flex-wrap: wrap; gap: var(--space-2); font-size: var(--small); }
  .walkthrough p { flex-basis: 100%; }
  .walkthrough label { flex-basis: 100%; display: grid; gap: var(--space-1); font-weight: 600; }
  .walkthrough :is(input, textarea) { inline-size: 100%; padding: var(--space-1) var(--space-2); border: 1px solid var(--field); border-radius: var(--radius-cell); background: var(--ground); font-weight: 400; resize: vertical; }
  .drafts li { display: flex; gap: var(--space-1); margin-block-start: var(--space-1); font-size: var(--small); }
  .drafts [aria-current] { flex: 1; text-align: start; overflow-wrap: anywhere; }
  .drafts [aria-current='true'] { border-color: var(--accent); box-shadow: inset 3px 0 var(--accent); }
`
