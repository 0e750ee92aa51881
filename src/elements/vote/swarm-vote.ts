// The <swarm-vote> element.

import { html, LitElement, nothing, type PropertyValues, type TemplateResult } from 'lit'
import { cache } from 'lit/directives/cache.js'
import { utf8Length } from '../../engine/core/bytes.ts'
import { peerId } from '../../engine/core/ids.ts'
import type { Translator } from '../../locales/translator.ts'
import type { Room } from '../../network/room/room.ts'
import type { CurrentVote } from '../../services/voting/current-vote.ts'
import { optionBytesMax, optionsMax } from '../../services/voting/option-limits.ts'
import type { VoteSession } from '../../services/voting/vote-session.ts'
import { baseStyles } from '../base-styles.ts'
import { cardStyles } from '../card-styles.ts'
import { saveDisplayName, savedDisplayName } from '../document/saved-display-name.ts'
import { downloadFile } from '../download-file.ts'
import { LocalizeController } from '../localize-controller.ts'
import { ConnectionNotice } from '../room/connection-notice.ts'
import { joinErrorText } from '../room/join-error.ts'
import { JoinedRoomController } from '../room/joined-room-controller.ts'
import { acquireRoom, type CountedReference } from '../room/reference-counted-rooms.ts'
import { parseRelaysAttribute } from '../room/relay-attribute-parser.ts'
import { textAttribute } from '../text-attribute.ts'
import { renderCurrentVote, renderPreviousVote } from './current-vote-view.ts'
import { type NamedMember, renderDraft } from './draft-view.ts'
import { ResultFileCheck } from './result-file-check.ts'
import { voteStyles } from './styles.ts'
import { voteOptions } from './vote-options.ts'

/**
 * Holds a vote in which the members of a room agree on every ballot. The result can be saved and verified.
 *
 * @tag swarm-vote
 * @csspart button
 * @csspart card
 * @csspart file
 * @csspart previous
 */
export class SwarmVote extends LitElement {
  static override readonly styles = [baseStyles, cardStyles, voteStyles]
  static override readonly properties = {
    room: textAttribute,
    name: textAttribute,
    password: textAttribute,
    relays: textAttribute,
    meet: textAttribute,
    question: textAttribute,
    options: textAttribute,
    joinedRoom: { attribute: false },
    ownRoom: { state: true },
    progress: { state: true },
    errorText: { state: true },
    isDraftOpen: { state: true },
  }

  /** Name of the room; by default, the element belongs to the `<swarm-room>` beside it. */
  declare room: string
  /** Display name for the other voters. */
  declare name: string
  /** Password of the room: required to join it and to read its messages. */
  declare password: string
  /** Relay addresses, separated by spaces; by default the relay that serves the page. */
  declare relays: string
  /** `anywhere`: finds peers on other networks, through public servers of third parties. */
  declare meet: string
  /** What the vote is about. Without it, the voters type their own questions. */
  declare question: string
  /** Separated by commas; by default those in a question such as `Zoo or sea?`, and otherwise yes and no. */
  declare options: string
  /** The room in which the vote takes place, unless the attribute `room` names one. */
  declare joinedRoom: Room | null
  /** The room joined through the `room` attribute. */
  declare private ownRoom: CountedReference<Room> | null
  declare private progress: 'idle' | 'joining' | 'starting'
  /** Called when rendering, so that it follows a change of the language. */
  declare private errorText: ((t: Translator) => string) | null
  /** After a vote, for another one. */
  declare private isDraftOpen: boolean
  readonly #language = new LocalizeController(this)
  readonly #connectionNotice = new ConnectionNotice(this, () => this.ownRoom?.value)
  readonly #fileCheck = new ResultFileCheck(this)
  /** Chosen by the chair, and remembered when a member leaves and returns. */
  readonly #excludedVoters = new Set<string>()
  #session: VoteSession | null = null
  #latestVoteId: string | null = null
  #stopListening: readonly (() => void)[] = []

  constructor() {
    super()
    this.room = this.name = this.password = this.relays = this.meet = this.question = this.options = ''
    this.joinedRoom = this.ownRoom = null
    this.progress = 'idle'
    this.errorText = null
    this.isDraftOpen = false
    new JoinedRoomController(this)
  }
  override disconnectedCallback(): void {
    super.disconnectedCallback()
    this.#leave()
  }

  #leave(): void {
    this.#closeSession()
    this.ownRoom?.release()
    this.ownRoom = null
  }

  private get currentRoom(): Room | null {
    return this.room === '' ? this.joinedRoom : (this.ownRoom?.value ?? null)
  }

  protected override willUpdate(changes: PropertyValues): void {
    if (changes.has('room') || changes.has('password')) this.#leave()
    if (['room', 'password', 'joinedRoom', 'ownRoom', 'question'].some(name => changes.has(name)))
      void this.#openSession()
  }

  /** Somebody else may begin a vote while this element is outside the window, or shows a draft. */
  protected override updated(): void {
    const vote = this.#session?.vote
    if (!vote || vote.id === this.#latestVoteId) return
    this.#latestVoteId = vote.id
    if (!vote.isVoter || vote.phase !== 'voting') return
    this.isDraftOpen = false
    this.scrollIntoView({ block: 'nearest' })
  }

  async #openSession(): Promise<void> {
    this.#closeSession()
    this.errorText = null
    const room = this.currentRoom
    if (room === null) return
    const { VoteSession } = await import('../../services/voting/vote-session.ts')
    if (room !== this.currentRoom || this.#session !== null || !this.isConnected) return
    const update = () => this.requestUpdate()
    try {
      this.#session = new VoteSession(room, { question: this.question, changed: update })
    } catch (error) {
      console.warn(error) // its channel is taken
      this.errorText = t => t('This page already shows this vote elsewhere.')
      return
    }
    this.#stopListening = [room.on('peer-join', update), room.on('peer-leave', update), room.on('peer-change', update)]
    update()
  }

  #closeSession(): void {
    for (const stop of this.#stopListening) stop()
    this.#stopListening = []
    this.#session?.close()
    this.#session = null
  }

  /** The cache keeps a draft while the vote of another member is shown. */
  protected override render(): TemplateResult {
    const { t, code } = this.#language
    const vote = this.isDraftOpen ? null : (this.#session?.vote ?? null)
    const previous = this.#session?.previousVote ?? null
    return html`<section class="card" part="card" aria-labelledby="title">
      ${cache(vote === null ? this.#renderBeginning() : this.#renderVote(vote))}
      ${this.#connectionNotice.render()}
      ${previous === null ? nothing : renderPreviousVote({ vote: previous, t, language: code, save: () => void this.#save(previous) })}
      ${this.#fileCheck.render(t, code)}
    </section>`
  }

  #renderVote(vote: CurrentVote): TemplateResult {
    const { t, code } = this.#language
    const session = this.#session!
    const room = this.currentRoom!
    return renderCurrentVote({
      vote,
      latecomers: session.latecomers,
      isImpersonated: vote.isImpersonated(room.self),
      isPresent: member => member === room.self || room.peers.has(member),
      t,
      language: code,
      join: () => void session.join().catch(() => {}), // the chair has left
      save: () => void this.#save(vote),
      repeat: () => {
        this.isDraftOpen = true
      },
      leave: () => {
        session.abandon()
        this.isDraftOpen = vote.phase !== 'closed' // otherwise the next announced vote would hide the form at once
      },
    })
  }

  #renderBeginning(): TemplateResult {
    const { t } = this.#language
    return html`<h2 id="title">${this.question || t('Vote')}</h2>
      <p>${t('The laptops agree on every ballot before they count it.')}</p>
      ${this.#session === null ? this.#renderJoinForm() : this.#renderDraft(this.#session)}
      ${this.errorText === null ? nothing : html`<p class="warning" role="alert">${this.errorText(t)}</p>`}`
  }

  #renderJoinForm(): TemplateResult | typeof nothing {
    const { t } = this.#language
    if (this.currentRoom !== null) return nothing
    if (this.room === '') return html`<p class="quiet">${t('Join a room to vote.')}</p>`
    const isJoining = this.progress === 'joining'
    return html`<form @submit=${this.#join}>
      <div class="fields"><label>${t('Your name')}
        <input name="name" required maxlength="40" autocomplete="nickname" .value=${this.name || savedDisplayName()} /></label></div>
      <button class="primary" part="button" ?disabled=${isJoining}>${isJoining ? t('Joining…') : t('Take part')}</button>
    </form>`
  }

  #renderDraft({ traitorsMax }: VoteSession): TemplateResult {
    return renderDraft({
      t: this.#language.t,
      hasQuestion: this.question !== '',
      members: this.#members(),
      excludedVoters: this.#excludedVoters,
      traitorsMax,
      isStarting: this.progress === 'starting',
      toggleVoter: this.#toggleVoter,
      start: this.#start,
    })
  }

  readonly #toggleVoter = ({ target }: Event): void => {
    const { checked, value } = target as HTMLInputElement
    if (checked) this.#excludedVoters.delete(value)
    else this.#excludedVoters.add(value)
  }

  /** This page comes first. */
  #members(): readonly NamedMember[] {
    const room = this.currentRoom!
    return [{ id: room.self, name: room.name }, ...room.peers.values()].map(({ id, name }) => ({
      id,
      name: name || id.slice(-4),
    }))
  }

  readonly #join = async (event: SubmitEvent): Promise<void> => {
    event.preventDefault()
    const name = String(new FormData(event.target as HTMLFormElement).get('name')).trim()
    const { room, password, meet } = this
    saveDisplayName(name)
    this.progress = 'joining'
    this.errorText = null
    try {
      const relays = parseRelaysAttribute(this.relays)
      const joined = await acquireRoom({ room, name, password, relays, meet })
      joined.value.setName(name) // another element may have joined before
      if (this.isConnected && room === this.room && password === this.password) this.ownRoom = joined
      else joined.release()
    } catch (error) {
      console.warn(error)
      this.errorText = t =>
        t('Could not join: {reason}', { reason: joinErrorText(error, this.#connectionNotice.language.t) })
    }
    this.progress = 'idle'
  }

  readonly #start = async (event: SubmitEvent): Promise<void> => {
    event.preventDefault()
    const { t } = this.#language
    const session = this.#session!
    const form = event.target as HTMLFormElement
    const fields = new FormData(form)
    const question = this.question || String(fields.get('question'))
    const options = voteOptions(this.options || String(fields.get('options') ?? ''), question)
    const tooLong = options.find(option => utf8Length(option) > optionBytesMax)
    this.errorText = null
    if (options.length > optionsMax)
      this.errorText = t => t('A vote can have {max} options at most.', { max: optionsMax })
    else if (tooLong !== undefined) this.errorText = t => t('Shorten this option: “{option}”', { option: tooLong })
    if (this.errorText !== null) return
    this.progress = 'starting'
    const chosen = (field: string) => fields.getAll(field).map(id => peerId(String(id)))
    const draft = {
      question,
      options: options.length < 2 ? [t('Yes'), t('No')] : options,
      isSecret: fields.has('secret'),
      traitors: chosen('traitor'),
    }
    const hasBegun = await session.start(draft, chosen('voter'))
    this.progress = 'idle'
    if (hasBegun) form.reset()
    if (hasBegun || session.busyMembers.length === 0) this.isDraftOpen = false
    if (hasBegun || session !== this.#session) return
    const busy = this.#members().flatMap(({ id, name }) => (session.busyMembers.includes(id) ? [name] : []))
    this.errorText = t =>
      busy.length === 0
        ? t('The vote did not start. Somebody else is starting one, or still votes. Try again.')
        : t(
            'The vote did not start. Busy with another vote, or invited too often: {names}. Try again in a minute, or uncheck these names to start without them.',
            { names: new Intl.ListFormat(this.#language.code).format(busy) },
          )
  }

  async #save({ record, election }: CurrentVote): Promise<void> {
    const { resultFileText } = await import('../../services/voting/vote-result.ts')
    const date = new Date(election.startedMs).toISOString().slice(0, 10)
    const content = new Blob([resultFileText(record!)], { type: 'application/json' })
    downloadFile(`${this.#language.t('vote')}-${date}.json`, content)
  }
}
