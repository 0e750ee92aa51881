// The script of every course page. It shows each answer's outcome in the lab, checks the exercises and tracks progress.

import { toError } from '../../src/engine/core/to-error.ts'
import '../../src/elements/autoloader.ts'
import { loadElement } from '../../src/elements/element-loaders.ts'
import { reportProgress } from '../../src/elements/question/events.ts'
import { nextPaint } from '../../src/elements/shared/lazy-loading.ts'
import { deepEqual } from '../../src/engine/core/state-value.ts'
import type { ChallengeGoal, ChallengeRules, GivenOptions } from '../../src/lab/interactive/challenge.ts'
import { isChapter } from './chapters.ts'
import { type RecordStore, recordStoreFrom, sendStatement, takeLaunchQuery } from './progress-report.ts'
import { moveEarlierAnswers, openChapterAnswers, openProgress, openReading } from './saved-progress.ts'

const main = document.querySelector('main')!
const chapter = main.dataset.chapter!
const questions = [...main.querySelectorAll<HTMLElement>('swarm-question')]
const exercises = [...main.querySelectorAll<HTMLElement>('[data-goal]')]

void loadElement('swarm-term')

const launchQuery = takeLaunchQuery()
let recordStore: RecordStore | null = null
try {
  recordStore = recordStoreFrom(new URLSearchParams(launchQuery))
} catch (error) {
  showReportError(error as Error)
}
if (recordStore !== null) {
  for (const link of document.querySelectorAll<HTMLAnchorElement>('main a[href^="./"]')) link.search = launchQuery
  main.prepend(recordStoreNotice(recordStore))
  for (const task of [...questions, ...exercises]) reportTo(recordStore, task)
}

function recordStoreNotice({ endpoint }: RecordStore): HTMLElement {
  const notice = document.createElement('p')
  notice.className = 'record-store quiet'
  const host = document.createElement('strong')
  host.textContent = endpoint.host
  notice.append(`${main.dataset.reportedTo} `, host)
  return notice
}

function reportTo(store: RecordStore, task: HTMLElement): void {
  // A link can scroll past the notice at the top of the page.
  task.after(recordStoreNotice(store))
  task.addEventListener('swarm-progress', ({ detail }) => sendStatement(detail, store).catch(showReportError))
}

function showReportError(error: unknown): void {
  const alert =
    document.querySelector('[role=alert]') ?? main.insertBefore(document.createElement('p'), main.firstChild)
  alert.setAttribute('role', 'alert')
  alert.textContent = `${main.dataset.notReported} ${toError(error).message}`
}

document.addEventListener('swarm-run', ({ target }) => (target as HTMLElement).classList.add('loaded'))

/** Labs load when they are seen, so those that the reader has not reached would be missing on paper. */
document.querySelector('.print')?.addEventListener('click', async () => {
  const findNextToLoad = () => document.querySelector('main :not(:defined), swarm-lab:not(.loaded)')
  for (let next = findNextToLoad(); next !== null; next = findNextToLoad()) {
    next.scrollIntoView()
    await nextPaint()
  }
  await nextPaint()
  window.print()
})

/** The options that a solution link has set, and that the reader has not changed since. They are not the reader's work. */
let givenOptions: GivenOptions = {}
/** Whether the workshop's next run comes from a solution link, which may already be in the page's address. */
let isOpeningSolution = [...main.querySelectorAll<HTMLAnchorElement>('details a')].some(
  ({ hash }) => hash.startsWith('#workshop?') && hash === location.hash,
)
main.addEventListener('click', ({ target }) => {
  if ((target as Element).closest('details a[href^="#workshop?"]')) isOpeningSolution = true
})
const workshop = document.getElementById('workshop')
workshop?.addEventListener('swarm-run', ({ detail }) => {
  const options = Object.entries(detail.session.run.header.options)
  givenOptions = Object.fromEntries(
    options.filter(([name, value]) => isOpeningSolution || deepEqual(value, givenOptions[name])),
  )
  isOpeningSolution = false
})

const saved = openProgress(chapter)
for (const exercise of exercises) setUpExercise(exercise, exercise.dataset.key!)
for (const question of questions) showMomentWhenAnswered(question)
const namesByEarlierKey = questions.flatMap(question => {
  const { earlierKey } = question.dataset
  return earlierKey === undefined ? [] : [[earlierKey, question.getAttribute('name')!] as const]
})
if (isChapter(chapter)) void moveEarlierAnswers(saved, openChapterAnswers(chapter), new Map(namesByEarlierKey))

/** Following the link would scroll the verdict out of view, so that is left to the reader. */
function showMomentWhenAnswered(question: HTMLElement): void {
  const [href, id, moment] = /^#([\w-]+)\?moment=([\w-]+)$/.exec(question.dataset.moment ?? '') ?? []
  const lab = id === undefined ? null : document.getElementById(id)
  if (lab === null) return
  const link = Object.assign(document.createElement('a'), { href, textContent: main.dataset.seeInLab })
  const line = Object.assign(document.createElement('p'), { className: 'see-in-lab' })
  line.append(link)
  question.querySelector('[slot=explanation]')?.append(line)
  question.addEventListener('swarm-answer', async () => {
    const { performCommand } = await import('../../src/elements/shared/commands.ts')
    await performCommand(lab, 'seek', moment)
  })
}

function setUpExercise(exercise: HTMLElement, key: string): void {
  const status = document.createElement('output')
  exercise.firstElementChild!.append(' ', status)
  const solvedText = `✓ ${main.dataset.solved}`
  void saved.loaded.then(() => {
    if (saved.get(key) === true) status.textContent = solvedText
  })

  const goal = JSON.parse(exercise.dataset.goal!) as ChallengeGoal
  const rules = JSON.parse(exercise.dataset.rules ?? '{}') as ChallengeRules
  // Separate from the saved status, because a course platform may not have heard of an earlier solution.
  let isReported = false
  workshop!.addEventListener('swarm-run', async ({ detail: { session } }) => {
    const given = givenOptions
    const explain = (reason: string) => {
      if (status.textContent !== solvedText && status.textContent !== reason) status.textContent = reason
    }
    explain('')
    const { challengeProgress, challengeWithoutLimits, isChangedByReader } = await import(
      '../../src/lab/interactive/challenge.ts'
    )
    const challenge = challengeWithoutLimits(goal, rules)
    const check = () => {
      if (isReported) return
      const progress = challengeProgress(challenge, session, given).status
      if (progress === 'open' || progress === 'missed') return
      const { withBug, againstRules, reachedAnyway, demonstrated } = main.dataset
      if (session.run.header.mutant !== null) return explain(withBug!)
      if (progress === 'reachedAgainstRules') return explain(againstRules!)
      if (progress !== 'reached') return explain(isChangedByReader(session.run, given) ? reachedAnyway! : demonstrated!)
      isReported = true
      status.textContent = solvedText
      saved.set(key, true)
      reportProgress(exercise, { type: 'solved', title: exercise.querySelector('strong')!.textContent, isRight: true })
    }
    session.watch(check)
    check()
  })
}

/** Remembers where the reader is, so that the contents page can lead back here, or on to the next chapter. */
async function trackReading(): Promise<void> {
  const reading = openReading()
  await reading.loaded
  const save = (isRead: boolean) => reading.set(chapter, { openedAtMs: Date.now(), isRead })
  save(reading.get(chapter)?.isRead ?? false)
  const observer = new IntersectionObserver(entries => {
    if (!entries.some(({ isIntersecting }) => isIntersecting)) return
    observer.disconnect()
    save(true)
  })
  // The last section only lists further reading. A jump to the bottom of the page can skip its heading.
  observer.observe([...main.querySelectorAll(':scope > h2')].at(-1)!)
  observer.observe(main.querySelector('.neighbors')!)
}

if (isChapter(chapter)) void trackReading()
