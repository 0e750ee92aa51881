// The <swarm-classroom> element.

import { html, LitElement, nothing, type TemplateResult } from 'lit'
import { msg } from '../../engine/core/text.ts'
import type { Room } from '../../network/room/room.ts'
import { isLocalUrl } from '../../network/room/shared-page-url.ts'
import { ownerKey, parseOwnerId, shortIdOf } from '../../network/roster/owner-key.ts'
import { type ClassRecords, emptyRecords, loadRecords } from '../../services/classroom/class-records.ts'
import { classRoomName } from '../../services/classroom/class-session.ts'
import type { SkippedGroups } from '../../services/classroom/group-faults.ts'
import { JoinedClass } from '../../services/classroom/joined-class.ts'
import { mayUseLab } from '../../services/classroom/lesson.ts'
import {
  claimClass,
  forgetClass,
  hasSavedClass,
  restoreSavedClass,
  saveClass,
} from '../../services/classroom/saved-class.ts'
import { protocolOf } from '../../services/classroom/shown-run.ts'
import { generatedNameOf } from '../../services/classroom/student-names.ts'
import { remember, remembered } from '../../services/classroom/tab-storage.ts'
import { connectionStatusOf } from '../../services/page/connection-status.ts'
import { onPageLinkChange, pageLinkFields } from '../../services/page/page-link.ts'
import { pageRoomOf } from '../../services/page/page-room.ts'
import { rename, setClientAlias } from '../../services/page/person.ts'
import { isUnreadable } from '../../storage/saved-values.ts'
import { StorageError } from '../../storage/storage.ts'
import { loadElement } from '../element-loaders.ts'
import { defaultRun } from '../lab/scenario-choice.ts'
import { requireLab } from '../lab/session/open-from-attributes.ts'
import type { SwarmLab } from '../lab/swarm-lab.ts'
import { LabTextsController } from '../lab/view/texts-controller.ts'
import { ConnectionNotice } from '../room/connection-notice.ts'
import { joinErrorText } from '../room/join-error.ts'
import { joinRoomOfElement, showUserIn } from '../room/room-from-attributes.ts'
import { animalsIn } from '../shared/animal-names.ts'
import { baseStyles } from '../shared/base-styles.ts'
import { LocalizeController } from '../shared/localize-controller.ts'
import { textAttribute } from '../shared/text-attribute.ts'
import { classLabOf } from './class-lab.ts'
import { type FirstLab, renderClassLab, renderSharedRun } from './class-lab-view.ts'
import { classWordsIn, summaryDrawerFor } from './class-texts.ts'
import type { ClassConnections } from './connection-check.ts'
import { ClassJoinedEvent } from './events.ts'
import { initialClass } from './initial-class.ts'
import { renderInstructorView } from './instructor-view.ts'
import { classLink } from './join-link.ts'
import { LabChoice } from './lab-choice.ts'
import { LinkedRun } from './linked-run.ts'
import { renderRunSummary } from './run-summary-view.ts'
import { SeatMap } from './seat-map.ts'
import { renderEntrance, type WayIn } from './start-or-join-view.ts'
import { renderStudentView } from './student-view.ts'
import { classroomStyles } from './styles.ts'
import { WakeLock } from './wake-lock.ts'

const errorMessages = {
  badClassCode: msg('A class code has eight letters and digits.'),
  badRecoveryCode: msg('A recovery code has twenty letters and digits.'),
  unreadableClass: msg(
    'Your saved class could not be loaded. It has not been changed. Reload the page to try again, or start a new class.',
  ),
  runNotFound: msg('Could not find the live run.'),
  runNotOpened: msg(
    'Could not open the run. Reload the page. If it fails again, the instructor can choose another scenario or node count. See the browser console for details.',
  ),
  onlyInstructor: msg('Only the instructor can do this.'),
  runProblem: msg('Part of the run failed, so this view may be incomplete. See the browser console for details.'),
}

const tabStorage = { get: remembered, set: remember }

/**
 * Hosts a live class. The instructor controls the students' labs, runs protocols on their devices and asks for
 * predictions.
 *
 * @tag swarm-classroom
 * @fires {CustomEvent} swarm-class-joined - The user started or joined a class. `detail` has `classCode` and `isInstructor`.
 * @fires {CustomEvent} swarm-run - The class's lab opened a run. `detail.session` holds it.
 * @slot - Content that is shown until the user starts or joins a class.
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
    joining: { state: true },
    isLobbyOpen: { state: true },
    skippedGroups: { state: true },
    errorText: { state: true },
  }

  /** The code of the class to join. Defaults to the class in the page's link. */
  declare code: string
  /** The name of the lab that a new class starts with. */
  declare protocol: string
  /** The initial lab's scenario. */
  declare scenario: string
  /** The initial lab's seed. */
  declare seed: string
  /** The number of nodes in the initial lab. */
  declare nodes: string
  /** The name of a buggy variant to run in the initial lab. */
  declare mutant: string
  /** The initial lab's protocol options, as a JSON object. */
  declare options: string
  /** Other runs to show alongside the initial lab, as for `<swarm-lab>`. */
  declare beside: string
  /** A student's display name. Defaults to their saved name, or a generated one. */
  declare name: string
  /** Space-separated relay addresses. Defaults to the relay that serves the page. */
  declare relays: string
  /** Set to `anywhere` to find peers on other networks through public third-party servers. */
  declare meet: string
  declare private joined: JoinedClass | null
  declare private joining: WayIn | null
  declare private isLobbyOpen: boolean
  declare private skippedGroups: SkippedGroups | null
  declare private errorText: (() => string) | null
  readonly #language = new LocalizeController(this)
  readonly #labTexts = new LabTextsController(this, () => ({
    lab: this.joined?.synchronizer.liveLab,
    language: this.#language.code,
  }))
  readonly #connectionNotice = new ConnectionNotice(this, () => this.joined?.room)
  readonly #seatMap = new SeatMap(this)
  readonly #labChoice = new LabChoice(this)
  readonly #linkedRun = new LinkedRun(this)
  readonly #wakeLock = new WakeLock()
  /** The lab element's initial attributes. After that, the element manages its own state. */
  #firstLab: FirstLab | null = null
  /**
   * An instructor who follows a link from another lesson plan rejoins the class in progress, and is offered that plan's
   * lab.
   */
  #isNamedLabOffered = true
  #joinCount = 0
  #connection = new AbortController()
  #hasClassEnded = false

  constructor() {
    super()
    this.protocol = this.scenario = this.seed = this.nodes = this.mutant = this.options = this.beside = ''
    this.code = this.name = this.relays = this.meet = ''
    this.joined = this.joining = this.skippedGroups = this.errorText = null
    this.isLobbyOpen = false
  }

  override connectedCallback(): void {
    super.connectedCallback()
    addEventListener('pagehide', this.#storeRecords)
    this.#connection = new AbortController()
    onPageLinkChange(() => void this.#followLink(), this.#connection.signal)
    this.#enter()
  }

  /** Does what loading the page with the new link would do. */
  async #followLink(): Promise<void> {
    const linked = parseOwnerId(pageLinkFields().get('owner') ?? '')
    if (this.code !== '' || linked === null || shortIdOf(linked) === this.joined?.classCode) return
    this.#storeRecords()
    await this.#leave()
    this.#enter()
  }

  #enter(): void {
    try {
      const initial = initialClass(this.code)
      if (initial !== null) void this.#join(initial.keyHash, initial.recoveryCode)
      else this.#resume().catch(error => this.#showJoinError(error))
    } catch (error) {
      this.#showJoinError(error)
    }
  }

  #showJoinError(error: unknown): void {
    console.warn(error)
    this.errorText = () =>
      error instanceof StorageError && isUnreadable(error)
        ? this.#language.t(errorMessages.unreadableClass)
        : this.#language.t('Could not join: {reason}', { reason: joinErrorText(error, this.#language.t) })
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback()
    this.#connection.abort()
    removeEventListener('pagehide', this.#storeRecords)
    this.#storeRecords()
    void this.#leave()
  }

  readonly #storeRecords = (): void => this.joined?.save()

  async #resume(): Promise<void> {
    const attempt = ++this.#joinCount
    if (!(await hasSavedClass()) || attempt !== this.#joinCount) return
    this.joining = 'resume'
    const recoveryCode = await restoreSavedClass()
    if (attempt !== this.#joinCount) return
    if (recoveryCode === null || !this.isConnected) this.joining = null
    else await this.#lead(recoveryCode)
  }

  #lead(recoveryCode: string): Promise<void> {
    // Another class replaces the tab's records, so it does not matter whether they can be read.
    if (![null, recoveryCode].includes(remembered('recovery code'))) remember('records', null)
    remember('recovery code', recoveryCode)
    return this.#join(ownerKey(recoveryCode).id, recoveryCode)
  }

  async #join(keyHash: string, recoveryCode: string | null): Promise<void> {
    const [classCode, attempt] = [shortIdOf(keyHash), ++this.#joinCount]
    this.errorText = null
    this.joining ??= recoveryCode === null ? 'join' : 'resume'
    this.#hasClassEnded = false
    remember('class code', keyHash)
    try {
      const records = recoveryCode === null ? emptyRecords() : loadRecords(tabStorage, classCode)
      await this.#language.loaded
      const { relays, meet } = this
      const owner = recoveryCode === null ? keyHash : { id: keyHash, recoveryCode }
      // A link decides nothing about the instructor's room, nor about a class other than its own.
      const ignoresLink = recoveryCode !== null || parseOwnerId(pageLinkFields().get('owner') ?? keyHash) !== keyHash
      const joining = joinRoomOfElement({ purpose: 'class', room: classRoomName, owner, relays, meet, ignoresLink })
      // The name is set at once, before the instructor's page connects.
      if (recoveryCode === null)
        joining.then(
          room => showUserIn(room, this, this.#language.t),
          () => {},
        )
      const [room] = await Promise.all([joining, loadElement('swarm-lab')])
      const release = recoveryCode === null ? null : await claimClass(recoveryCode)
      if (release !== null) room.onLeave(release)
      if (!this.isConnected || attempt !== this.#joinCount) return void room.leave() // removed or moved while joining
      this.joined = this.#openClass(room, keyHash, recoveryCode, records)
      this.dispatchEvent(new ClassJoinedEvent(classCode, recoveryCode !== null))
    } catch (error) {
      this.#showJoinError(error)
    }
    this.joining = null
  }

  #openClass(room: Room, keyHash: string, recoveryCode: string | null, records: ClassRecords): JoinedClass {
    const onChange = () => this.requestUpdate()
    connectionStatusOf(room).addEventListener('change', onChange)
    return new JoinedClass({
      room,
      keyHash,
      recoveryCode,
      records,
      storage: tabStorage,
      loadLab: requireLab,
      words: () => classWordsIn(this.#language.t),
      summaryDrawer: () => this.#labTexts.texts && summaryDrawerFor(this.#labTexts.texts, this.#language.t),
      onChange,
      onSave: saveClass,
      onError: key => (this.errorText = key === null ? null : () => this.#language.t(errorMessages[key])),
    })
  }

  async #leave(): Promise<void> {
    const { joined } = this
    this.joined = this.#firstLab = null
    this.#wakeLock.set(false)
    if (joined === null) return
    setClientAlias(null)
    await joined.leave()
  }

  /** Leaves permanently, unlike a reload, which rejoins the class. */
  #leaveAndForget(): void {
    if (this.joined?.recoveryCode) void forgetClass(this.joined.recoveryCode)
    remember('class code', null)
    remember('prediction', null)
    void this.#leave()
  }

  get #lab(): SwarmLab | null {
    return this.renderRoot.querySelector('swarm-lab')
  }

  /** Instructor only. */
  #chooseLab(chosen: FirstLab): void {
    this.#prepareLab(chosen)
    const given = Object.entries(chosen).filter(([, value]) => value !== '')
    if (this.#lab !== null)
      Object.assign(this.#lab, defaultRun, { scenario: null, beside: null }, Object.fromEntries(given))
    this.requestUpdate()
  }

  #chooseLinkedRun(protocol: string): void {
    this.#prepareLab({ protocol })
    void this.#linkedRun.open()
  }

  #prepareLab(chosen: FirstLab): void {
    this.isLobbyOpen = this.#isNamedLabOffered = false
    // A new lab element would otherwise resume the run that the page has been waiting for.
    if (this.#isAwaitingRun) this.joined?.session.change({ shown: null, sides: [] })
    this.#firstLab ??= chosen
  }

  /** A resumed run may have ended while the instructor was away, so the page joins it only once a student is back in it. */
  get #isAwaitingRun(): boolean {
    const session = this.joined?.session
    return this.#firstLab === null && session?.isInstructor === true && session.isRunUnattended
  }

  get #namedLab(): FirstLab {
    const { protocol, scenario, seed, nodes, mutant, options, beside } = this
    return { protocol, scenario, seed, nodes, mutant, options, beside }
  }

  protected override willUpdate(): void {
    if (this.joined?.session.lesson.hasEnded) {
      this.#hasClassEnded = true
      this.#leaveAndForget()
    }
    if (this.joined === null) return
    const { classCode, session, room, synchronizer, isHosting } = this.joined
    const { shown } = session.lesson
    // Only admitted students receive the lesson.
    if (!session.isInstructor && session.lesson.revision > 0 && remembered('admitted class') !== classCode)
      remember('admitted class', classCode)
    const stems = session.lesson.generatedNameStems
    if (!session.isInstructor)
      setClientAlias(generatedNameOf(stems.length > 0 ? stems : animalsIn(this.#language.t), room.self))
    if (synchronizer.showsSummary) this.#firstLab = null
    else if (shown !== null && !this.#isAwaitingRun) this.#firstLab ??= { protocol: protocolOf(shown) }
    this.#wakeLock.set(isHosting)
  }

  protected override updated(): void {
    // The page can use this to hide its own navigation.
    this.toggleAttribute(
      'data-projecting',
      this.joined?.session.isInstructor === true && this.joined.records.isProjecting,
    )
    this.joined?.synchronizer.update(this.#lab && classLabOf(this.#lab))
  }

  protected override render(): TemplateResult {
    return html`<section part="classroom" aria-label=${this.#language.t('Live class')}>
      ${this.#connectionNotice.render()}
      ${this.joined === null && this.joining === null ? renderSharedRun() : nothing}
      ${this.joined === null ? this.#renderEntrance() : this.joined.recoveryCode === null ? this.#renderStudent(this.joined) : this.#renderInstructor(this.joined, this.joined.recoveryCode)}
    </section>`
  }

  #renderEntrance(): TemplateResult {
    const { joining, protocol } = this
    return renderEntrance({
      t: this.#language.t,
      joining,
      error: this.errorText?.() ?? null,
      hasClassEnded: this.#hasClassEnded,
      labTitle: protocol === '' ? null : this.#labChoice.titleOf(protocol, this.#language.code),
      start: () => {
        if (protocol !== '') this.#firstLab = this.#namedLab
        this.#isNamedLabOffered = false
        this.isLobbyOpen = true
        this.joining = 'start'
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
    synchronizer: { liveLab: lab },
  }: JoinedClass): TemplateResult | typeof nothing {
    const labTexts = this.#labTexts.texts
    if (summary === null || lab === undefined || labTexts === null) return nothing
    return renderRunSummary({ summary, self: room.self, lab, labTexts, t: this.#language.t })
  }

  #renderStudent(joined: JoinedClass): TemplateResult {
    const { classCode, room, session, synchronizer } = joined
    return renderStudentView({
      classCode,
      room,
      session,
      run: synchronizer.run,
      error: this.errorText?.() ?? null,
      wasAdmitted: remembered('admitted class') === classCode,
      isFull: connectionStatusOf(room).isRoomFull,
      labTexts: this.#labTexts.texts,
      shown: this.#lab?.session ?? null,
      returnToClass: () => synchronizer.returnToLesson(),
      t: this.#language.t,
      lab: this.#renderLab(mayUseLab(session.lesson, room.self)),
      summary: synchronizer.showsSummary ? this.#renderSummary(joined) : nothing,
      setName: name => {
        this.name = ''
        rename(room, name)
      },
      leave: () => this.#leaveAndForget(),
    })
  }

  #renderInstructor(joined: JoinedClass, recoveryCode: string): TemplateResult {
    const { classCode, keyHash, session, synchronizer, records } = joined
    const linked = this.#linkedRun.protocol
    const { shown } = session.lesson
    const current = this.#lab?.protocol ?? (shown && protocolOf(shown))
    const isOffered = linked !== null || (this.#isNamedLabOffered && this.protocol !== current)
    const open = () => (linked === null ? this.#chooseLab(this.#namedLab) : this.#chooseLinkedRun(linked))
    const title = isOffered ? this.#labChoice.titleOf(linked ?? this.protocol, this.#language.code) : null
    return renderInstructorView({
      classCode,
      keyHash,
      pageRoom: pageRoomOf(joined.room),
      recoveryCode,
      connections: this.#connectionsOf(joined),
      session,
      labSynchronizer: synchronizer,
      attendance: records.attendance,
      seatMap: this.#seatMap,
      labChoice: this.#labChoice,
      isLobbyOpen: this.isLobbyOpen,
      isProjecting: records.isProjecting,
      isAwaitingRun: this.#isAwaitingRun,
      skippedGroups: this.skippedGroups,
      reportSkipped: skipped => void (this.skippedGroups = skipped),
      error: this.errorText?.() ?? null,
      t: this.#language.t,
      labTexts: this.#labTexts.texts,
      language: this.#language.code,
      lab: this.#renderLab(true),
      labElement: () => this.#lab,
      chooseLab: protocol => this.#chooseLab({ protocol }),
      namedLab: title === null ? null : { title, open },
      toggleLobby: () => void (this.isLobbyOpen = !this.isLobbyOpen),
      toggleProjector: () => {
        records.isProjecting = !records.isProjecting
        this.#storeRecords()
        this.requestUpdate()
      },
      leave: () => this.#leaveAndForget(),
    })
  }

  #connectionsOf({ room, otherDevices }: JoinedClass): ClassConnections {
    const { servers, isRoomFull, failures } = connectionStatusOf(room)
    return {
      servers: pageRoomOf(room).servers === 'none' ? 'none' : isRoomFull ? 'full' : servers,
      isLinkLocal: isLocalUrl(classLink(pageRoomOf(room))),
      routes: otherDevices.map(({ route }) => route),
      unreachedCount: failures.unreachedCount,
    }
  }

  #renderLab(isFree: boolean): TemplateResult | typeof nothing {
    if (this.#firstLab === null) return nothing
    const isHidden = this.joined?.synchronizer.isJoiningRun === true
    const isInstructor = this.joined?.session.isInstructor === true
    return renderClassLab(this.#firstLab, {
      isInstructor,
      isFree,
      isHidden,
      isProjected: this.joined?.records.isProjecting === true,
      changed: () => this.requestUpdate(),
    })
  }
}
