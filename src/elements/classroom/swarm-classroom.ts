// The <swarm-classroom> element.

import { html, LitElement, nothing, type TemplateResult } from 'lit'
import { msg } from '../../engine/core/text.ts'
import type { Translator } from '../../locales/translator.ts'
import { randomElement, randomInteger } from '../../network/identity/random-id.ts'
import type { Room } from '../../network/room/room.ts'
import { ownerKey, shortIdOf } from '../../network/roster/owner-key.ts'
import { ClassSession, classRoomName } from '../../services/classroom/class-session.ts'
import { mayMine, mayUseLab } from '../../services/classroom/lesson.ts'
import { baseStyles } from '../base-styles.ts'
import { saveDisplayName, savedDisplayName, setDisplayNameOfPage } from '../document/saved-display-name.ts'
import { loadElement } from '../element-loaders.ts'
import { defaultRun } from '../lab/scenario-choice.ts'
import type { SwarmLab } from '../lab/swarm-lab.ts'
import { LabTextsController } from '../lab-view/texts-controller.ts'
import { LocalizeController } from '../localize-controller.ts'
import { ConnectionNotice } from '../room/connection-notice.ts'
import { joinErrorText } from '../room/join-error.ts'
import { parseRelaysAttribute } from '../room/relay-attribute-parser.ts'
import { joinRoomOfElement } from '../room/room-from-attributes.ts'
import { textAttribute } from '../text-attribute.ts'
import { type FirstLab, renderClassLab, renderSharedRun } from './class-lab-view.ts'
import { type ClassRecords, loadRecords, storeRecords } from './class-records.ts'
import { ClassJoinedEvent } from './events.ts'
import { initialClass } from './initial-class.ts'
import { LabChoice } from './lab-choice.ts'
import { LabSynchronizer } from './lab-synchronizer.ts'
import { renderLecturerView } from './lecturer-view.ts'
import { LinkedRun } from './linked-run.ts'
import { renderRunSummary } from './run-summary-view.ts'
import { SeatMap } from './seat-map.ts'
import { protocolOf } from './shown-run.ts'
import { renderEntrance } from './start-or-join-view.ts'
import { renderStudentView } from './student-view.ts'
import { classroomStyles } from './styles.ts'
import { remember, remembered } from './tab-storage.ts'

interface JoinedClass {
  readonly classCode: string
  /** Only its beginning, for a student who has typed the class code. */
  readonly keyHash: string
  /** Null for students. */
  readonly recoveryCode: string | null
  readonly room: Room
  readonly session: ClassSession
  readonly lab: LabSynchronizer
  readonly records: ClassRecords
}

const errorMessages = {
  badClassCode: msg('A class code has eight letters and digits.'),
  badRecoveryCode: msg('A recovery code has twenty letters and digits.'),
  runNotFound: msg('The run of the class was not found.'),
  runNotOpened: msg(
    'Could not open the run. Reload the page; if it fails again, the lecturer can choose another scenario or number of nodes. The console of the browser has the details.',
  ),
  onlyLecturer: msg('Only the lecturer can do this.'),
  runProblem: msg(
    'A part of the run has failed, so what is shown may be incomplete. The console of the browser has the details.',
  ),
}

/**
 * Hosts a live class. The instructor controls the students' labs, runs protocols on their devices and asks for
 * predictions.
 *
 * @tag swarm-classroom
 * @fires {CustomEvent} swarm-class-joined - The user started or joined a class.
 * @fires {CustomEvent} swarm-run - The lab switched to another run.
 * @slot - Content for the page on which a class is started or joined.
 * @csspart button
 * @csspart classroom
 * @csspart lobby
 * @csspart qr
 * @csspart seats
 */
export class SwarmClassroom extends LitElement {
  static override readonly styles = [baseStyles, classroomStyles]
  static override readonly properties = {
    code: textAttribute,
    protocol: textAttribute,
    scenario: textAttribute,
    seed: textAttribute,
    nodes: textAttribute,
    mutant: textAttribute,
    options: textAttribute,
    beside: textAttribute,
    name: textAttribute,
    relays: textAttribute,
    meet: textAttribute,
    joined: { state: true },
    isJoining: { state: true },
    isLobbyOpen: { state: true },
    errorText: { state: true },
  }

  /** Code of the class to join; by default from `?class=` in the URL. */
  declare code: string
  /** Name of the lab with which the lecturer begins. */
  declare protocol: string
  /** Scenario of that lab. */
  declare scenario: string
  /** Seed of its run. */
  declare seed: string
  /** Its number of nodes. */
  declare nodes: string
  /** Name of a mutant of its protocol. */
  declare mutant: string
  /** Options of its protocol, as a JSON object. */
  declare options: string
  /** Runs to compare it with. */
  declare beside: string
  /** The user's display name. */
  declare name: string
  /** Space-separated relay addresses. Defaults to the relay that serves the page. */
  declare relays: string
  /** Set to `anywhere` to find peers on other networks through public third-party servers. */
  declare meet: string
  declare private joined: JoinedClass | null
  declare private isJoining: boolean
  declare private isLobbyOpen: boolean
  declare private errorText: (() => string) | null
  readonly #language = new LocalizeController(this)
  readonly #labTexts = new LabTextsController(this, () => ({
    lab: this.joined?.lab.liveLab,
    language: this.#language.code,
  }))
  readonly #connectionNotice = new ConnectionNotice(this, () => this.joined?.room)
  readonly #seatMap = new SeatMap(this)
  readonly #labChoice = new LabChoice(this)
  readonly #linkedRun = new LinkedRun(this)
  /** Of the lab element, which changes its lab by itself from then on. */
  #firstLab: FirstLab | null = null
  /** A lecturer who follows the link of another lesson plan returns to the class that is going on. */
  #isNamedLabOffered = true
  #joinCount = 0

  constructor() {
    super()
    this.protocol = this.scenario = this.seed = this.nodes = this.mutant = this.options = this.beside = ''
    this.code = this.name = this.relays = this.meet = ''
    this.joined = this.errorText = null
    this.isJoining = this.isLobbyOpen = false
  }

  override connectedCallback(): void {
    super.connectedCallback()
    addEventListener('pagehide', this.#storeRecords)
    const initial = initialClass(this.code)
    if (initial !== null) void this.#join(initial.keyHash, initial.recoveryCode)
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback()
    removeEventListener('pagehide', this.#storeRecords)
    this.#storeRecords()
    void this.#leave()
  }

  readonly #storeRecords = (): void => {
    const { joined } = this
    if (joined?.session.isLecturer) storeRecords(joined.classCode, joined.records, joined.session.lesson)
  }

  #lead(recoveryCode: string): Promise<void> {
    remember('recovery code', recoveryCode)
    return this.#join(ownerKey(recoveryCode).id, recoveryCode)
  }

  async #join(keyHash: string, recoveryCode: string | null): Promise<void> {
    const [classCode, attempt] = [shortIdOf(keyHash), ++this.#joinCount]
    this.errorText = null
    this.isJoining = true
    remember('class code', keyHash)
    try {
      await this.#language.loaded
      const name = recoveryCode === null ? this.name || savedDisplayName() || generatedName(this.#language.t) : ''
      if (name !== '') setDisplayNameOfPage(name)
      const relays = parseRelaysAttribute(this.relays)
      const roomOwner = recoveryCode === null ? keyHash : { id: keyHash, recoveryCode }
      const attributes = { room: classRoomName, roomOwner, name, password: '', relays, meet: this.meet }
      const [room] = await Promise.all([joinRoomOfElement(attributes), loadElement('swarm-lab')])
      if (!this.isConnected || attempt !== this.#joinCount) return void room.leave() // removed or moved while joining
      this.joined = this.#openClass(room, keyHash, recoveryCode)
      this.dispatchEvent(new ClassJoinedEvent(classCode, recoveryCode !== null))
    } catch (error) {
      console.warn(error)
      this.errorText = () =>
        this.#language.t('Could not join: {reason}', { reason: joinErrorText(error, this.#language.t) })
    }
    this.isJoining = false
  }

  #openClass(room: Room, keyHash: string, recoveryCode: string | null): JoinedClass {
    const classCode = shortIdOf(keyHash)
    const records = loadRecords(classCode)
    const { predictions, storedLesson } = records
    const changed = () => this.requestUpdate()
    const session = new ClassSession({ room, predictions, storedLesson, savePredictions: this.#storeRecords, changed })
    const lab = new LabSynchronizer({
      host: this,
      room,
      session,
      texts: () => ({ labTexts: this.#labTexts.texts, t: this.#language.t }),
      showError: key => (this.errorText = key === null ? null : () => this.#language.t(errorMessages[key])),
    })
    return { classCode, keyHash, recoveryCode, room, session, lab, records }
  }

  async #leave(): Promise<void> {
    const { joined } = this
    this.joined = this.#firstLab = null
    if (joined === null) return
    joined.session.close()
    await joined.lab.close()
    await joined.room.leave()
  }

  /** By a click on the button: unlike a reload, it is final. */
  #leaveAndForget(): void {
    if (this.joined?.session.isLecturer) for (const key of ['recovery code', 'records'] as const) remember(key, null)
    remember('class code', null)
    void this.#leave()
  }

  get #lab(): SwarmLab | null {
    return this.renderRoot.querySelector('swarm-lab')
  }

  /** By the lecturer. */
  #chooseLab(chosen: FirstLab): void {
    this.isLobbyOpen = this.#isNamedLabOffered = false
    this.#firstLab ??= chosen
    const given = Object.entries(chosen).filter(([, value]) => value !== '')
    if (this.#lab !== null)
      Object.assign(this.#lab, defaultRun, { scenario: null, beside: null }, Object.fromEntries(given))
    this.requestUpdate()
  }

  #chooseLinkedRun(protocol: string): void {
    this.isLobbyOpen = this.#isNamedLabOffered = false
    this.#firstLab ??= { protocol }
    void this.#linkedRun.open()
  }

  get #namedLab(): FirstLab {
    const { protocol, scenario, seed, nodes, mutant, options, beside } = this
    return { protocol, scenario, seed, nodes, mutant, options, beside }
  }

  protected override willUpdate(): void {
    if (this.joined === null) return
    const { records, session, room, lab } = this.joined
    const { lecturers, shown } = session.lesson
    if (session.isLecturer) records.attendance.update(session.present, lecturers, Date.now())
    if (lab.showsSummary) this.#firstLab = null
    else if (shown !== null) this.#firstLab ??= { protocol: protocolOf(shown) }
    lab.run?.allowMining(mayMine(session.lesson, room))
  }

  protected override updated(): void {
    this.joined?.lab.update(this.#lab)
  }

  protected override render(): TemplateResult {
    return html`<section part="classroom" aria-label=${this.#language.t('Live class')}>
      ${this.#connectionNotice.render()}
      ${this.joined === null && !this.isJoining ? renderSharedRun() : nothing}
      ${this.joined === null ? this.#renderEntrance() : this.joined.recoveryCode === null ? this.#renderStudent(this.joined) : this.#renderLecturer(this.joined, this.joined.recoveryCode)}
    </section>`
  }

  #renderEntrance(): TemplateResult {
    const { isJoining, protocol } = this
    return renderEntrance({
      t: this.#language.t,
      isJoining,
      error: this.errorText?.() ?? null,
      labTitle: protocol === '' ? null : this.#labChoice.titleOf(protocol, this.#language.code),
      start: () => {
        if (protocol !== '') this.#firstLab = this.#namedLab
        this.#isNamedLabOffered = false
        this.isLobbyOpen = true
        // A recovered class keeps its admission mode, so only a new one is opened.
        void this.#lead(ownerKey().recoveryCode).then(() => this.joined?.session.setAdmission('open'))
      },
      join: classCode => void this.#join(classCode, null),
      recover: recoveryCode => void this.#lead(recoveryCode),
      showError: key => (this.errorText = () => this.#language.t(errorMessages[key])),
    })
  }

  #renderSummary({
    room,
    session: { summary },
    lab: { liveLab: lab, run },
  }: JoinedClass): TemplateResult | typeof nothing {
    const labTexts = this.#labTexts.texts
    if (summary === null || lab === undefined || labTexts === null) return nothing
    const ownNode = run?.runId === summary.runId ? run.ownNode : null
    return renderRunSummary({ summary, ownNode, self: room.self, lab, labTexts, t: this.#language.t })
  }

  #renderStudent(joined: JoinedClass): TemplateResult {
    const { classCode, room, session, lab } = joined
    return renderStudentView({
      classCode,
      room,
      session,
      run: lab.run,
      error: this.errorText?.() ?? null,
      shown: this.#lab?.session ?? null,
      returnToClass: () => lab.returnToLesson(),
      t: this.#language.t,
      lab: this.#renderLab(mayUseLab(session.lesson, room.self)),
      summary: lab.showsSummary ? this.#renderSummary(joined) : nothing,
      setName: name => {
        saveDisplayName(name)
        room.setName(name)
      },
      leave: () => this.#leaveAndForget(),
    })
  }

  #renderLecturer(joined: JoinedClass, recoveryCode: string): TemplateResult {
    const { classCode, keyHash, room, session, lab, records } = joined
    const linked = this.#linkedRun.protocol
    const isOffered = linked !== null || (this.#isNamedLabOffered && this.protocol !== this.#lab?.protocol)
    const open = () => (linked === null ? this.#chooseLab(this.#namedLab) : this.#chooseLinkedRun(linked))
    const title = isOffered ? this.#labChoice.titleOf(linked ?? this.protocol, this.#language.code) : null
    return renderLecturerView({
      classCode,
      keyHash,
      recoveryCode,
      room,
      session,
      labSynchronizer: lab,
      attendance: records.attendance,
      seatMap: this.#seatMap,
      labChoice: this.#labChoice,
      isLobbyOpen: this.isLobbyOpen,
      error: this.errorText?.() ?? null,
      t: this.#language.t,
      language: this.#language.code,
      lab: this.#renderLab(true),
      labElement: () => this.#lab,
      chooseLab: protocol => this.#chooseLab({ protocol }),
      namedLab: title === null ? null : { title, open },
      toggleLobby: () => void (this.isLobbyOpen = !this.isLobbyOpen),
      leave: () => this.#leaveAndForget(),
    })
  }

  #renderLab(isFree: boolean): TemplateResult | typeof nothing {
    if (this.#firstLab === null) return nothing
    const isHidden = this.joined?.lab.isJoiningRun === true
    const isLecturer = this.joined?.session.isLecturer === true
    return renderClassLab(this.#firstLab, { isLecturer, isFree, isHidden, changed: () => this.requestUpdate() })
  }
}

// The name of a student who has not chosen one. It stays the same over a reload.

function generatedName(t: Translator): string {
  const name =
    remembered('generated name') ??
    `${randomElement(t('Badger, Beaver, Bee, Crane, Dolphin, Falcon, Fox, Frog, Heron, Ibis, Lynx, Mole, Otter, Owl, Panda, Puffin, Raven, Seal, Swift, Turtle, Wolf, Wren').split(/,\s*/))} ${10 + (randomInteger(16) % 90)}`
  remember('generated name', name)
  return name
}
