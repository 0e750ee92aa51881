// The script of the list of assignments. It shows the points that were earned in this browser, for each programming language.

import { extensions, programmingLanguages } from './programming-languages.ts'
import { loadProgress, savedProgress } from './saved-progress.ts'

function showProgress(): void {
  for (const place of document.querySelectorAll<HTMLElement>('[data-progress-of]')) {
    const meters = extensions.flatMap(extension => {
      const progress = loadProgress(`${place.dataset.progressOf}.${extension}`)
      if (progress === null) return []
      const { score, maxScore } = progress
      const label = Object.assign(document.createElement('label'), { className: 'done' })
      const meter = Object.assign(document.createElement('progress'), { max: maxScore, value: score })
      label.append(meter, `${score}/${maxScore} · ${programmingLanguages[extension]}`)
      return label
    })
    place.replaceChildren(...meters)
  }
}

savedProgress.subscribe(showProgress)
