// The script of the course's contents page. It shows what the reader has done, and which chapter comes next.

import { savedProgress } from '../assignments/saved-progress.ts'
import { cards, meter, showNextStep, showProgressOf, showTotal, statusLine, t } from './overview.ts'
import { openChapterAnswers, openProgress, openReading } from './saved-progress.ts'

const resetButton = document.querySelector<HTMLButtonElement>('.reset-progress')!
const reading = openReading()
const tasksOf = new Map([...cards.keys()].map(name => [name, [openProgress(name), openChapterAnswers(name)]]))
const courseTables = [reading, ...[...tasksOf.values()].flat()]

function showProgress(): void {
  const chapters = [...tasksOf].map(([name, tables]) => {
    const visit = reading.get(name)
    const doneCount = tables.reduce((sum, table) => sum + table.entries().length, 0)
    // Earlier releases saved only the tasks.
    return { name, doneCount, isStarted: visit !== undefined || doneCount > 0, isRead: false, openedAtMs: 0, ...visit }
  })
  for (const { name, doneCount, isStarted, isRead } of chapters) {
    const max = Number(cards.get(name)!.dataset.taskCount)
    showProgressOf(name, [
      ...(isStarted ? [statusLine(isRead ? t('Read to the end') : t('In progress'), isRead)] : []),
      ...(doneCount > 0 ? [meter(t('Exercises: {count} of {max}', { count: doneCount, max }), doneCount, max)] : []),
    ])
  }

  const started = chapters.filter(({ isStarted }) => isStarted)
  const latest = started.sort((left, right) => left.openedAtMs - right.openedAtMs).at(-1)
  const fromLatest = latest === undefined ? [] : chapters.slice(chapters.indexOf(latest))
  showNextStep([...fromLatest, ...chapters].find(({ isRead }) => !isRead)?.name, latest !== undefined)
  resetButton.hidden = latest === undefined

  const [count, max] = [chapters.filter(({ isRead }) => isRead).length, chapters.length]
  const stageCount = countPassedStages()
  showTotal(
    meter(t('Chapters read: {count} of {max}', { count, max }), count, max),
    ...(stageCount > 0 ? [statusLine(t('Assignment stages passed: {count}', { count: stageCount }))] : []),
  )
}

/** A stage that was passed in both programming languages counts once. */
function countPassedStages(): number {
  const passed = savedProgress
    .entries()
    .flatMap(([fileName, { verdicts }]) =>
      verdicts.filter(({ isPassed }) => isPassed).map(({ stage }) => `${fileName.split('.')[0]} ${stage}`),
    )
  return new Set(passed).size
}

resetButton.addEventListener('click', () => {
  if (!confirm(t('Delete your reading progress, answers and solved exercises from this browser?'))) return
  for (const table of courseTables) for (const [key] of table.entries()) table.delete(key)
  showProgress()
})

await Promise.all([savedProgress, ...courseTables].map(({ loaded }) => loaded))
for (const table of [savedProgress, ...courseTables]) table.subscribe(showProgress)
showProgress()
