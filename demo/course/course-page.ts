// Script of all pages of the course: whoever answers a question sees what happens in the lab, and exercises say when they
// are solved.

import '../../src/elements/autoloader.ts'
import { nextPaint } from '../../src/elements/lazy-loading.ts'
import type { ChallengeGoal } from '../../src/lab/interactive/challenge.ts'
import type { LabSession } from '../../src/lab/interactive/session.ts'
import { type Progress, type RecordStore, recordStoreFrom, reportProgress, takeLaunchQuery } from './progress-report.ts'

const main = document.querySelector('main')!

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
  // A link can scroll past the top of the page.
  for (const task of main.querySelectorAll('[data-answer], [data-goal]')) task.after(recordStoreNotice(recordStore))
}

function recordStoreNotice({ endpoint }: RecordStore): HTMLElement {
  const notice = document.createElement('p')
  notice.className = 'record-store quiet'
  const host = document.createElement('strong')
  host.textContent = endpoint.host
  notice.append(`${main.dataset.reportedTo} `, host)
  return notice
}

function report(source: Element, progress: Progress): void {
  reportProgress(source, progress, recordStore).catch(showReportError)
}

function showReportError({ message }: Error): void {
  const alert =
    document.querySelector('[role=alert]') ?? main.insertBefore(document.createElement('p'), main.firstChild)
  alert.setAttribute('role', 'alert')
  alert.textContent = `${main.dataset.notReported} ${message}`
}

document.addEventListener('change', ({ target }) => {
  const choice = target as HTMLElement
  const question = choice.closest<HTMLElement>('[data-answer]')
  if (question === null) return
  location.hash = question.dataset.answer!
  const title = question.querySelector('legend')!.textContent
  report(question, { type: 'answered', title, isRight: choice.closest('.right') !== null })
})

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

for (const exercise of document.querySelectorAll<HTMLElement>('[data-goal]')) {
  const status = document.createElement('output')
  exercise.lastElementChild!.append(' ', status)
  const goal = JSON.parse(exercise.dataset.goal!) as ChallengeGoal
  document
    .getElementById('workshop')!
    .addEventListener('swarm-run', ({ detail }) => void showWhenSolved(detail.session, goal, exercise, status))
}

async function showWhenSolved(
  session: LabSession,
  goal: ChallengeGoal,
  exercise: HTMLElement,
  status: HTMLElement,
): Promise<void> {
  const { challengeProgress } = await import('../../src/lab/interactive/challenge.ts')
  const unlimited = { actionsMax: Number.POSITIVE_INFINITY, timeLimitMs: Number.POSITIVE_INFINITY }
  const challenge = { name: '', description: '', scenario: '', goal, ...unlimited }
  const show = () => {
    if (status.textContent !== '' || challengeProgress(challenge, session).status !== 'reached') return
    status.textContent = `✓ ${main.dataset.solved}`
    report(exercise, { type: 'solved', title: exercise.querySelector('strong')!.textContent, isRight: true })
  }
  session.watch(show)
  show()
}
