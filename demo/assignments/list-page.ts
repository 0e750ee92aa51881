// The script of the list of assignments. It shows the points that were earned in this browser, and which assignment comes next.

import { cards, meter, showNextStep, showProgressOf, showTotal, statusLine, t } from '../course/overview.ts'
import { extensions, programmingLanguages } from './programming-languages.ts'
import { loadProgress, savedProgress } from './saved-progress.ts'

function showProgress(): void {
  const assignments = [...cards.keys()].map(name => {
    const results = extensions.flatMap(extension => {
      const progress = loadProgress(`${name}.${extension}`)
      return progress === null ? [] : { ...progress, language: programmingLanguages[extension] }
    })
    return { name, results, isComplete: results.some(({ score, maxScore }) => score === maxScore) }
  })
  for (const { name, results, isComplete } of assignments)
    showProgressOf(name, [
      ...(results.length > 0 ? [statusLine(isComplete ? t('All stages passed') : t('In progress'), isComplete)] : []),
      ...results.map(({ score, maxScore, language }) => meter(`${score}/${maxScore} · ${language}`, score, maxScore)),
    ])

  const unfinished = assignments.filter(({ isComplete }) => !isComplete)
  const next = unfinished.find(({ results }) => results.length > 0) ?? unfinished[0]
  showNextStep(
    next?.name,
    assignments.some(({ results }) => results.length > 0),
  )
  const [count, max] = [assignments.length - unfinished.length, assignments.length]
  showTotal(meter(t('Assignments completed: {count} of {max}', { count, max }), count, max))
}

await savedProgress.loaded
savedProgress.subscribe(showProgress)
showProgress()
