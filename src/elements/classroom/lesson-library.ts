// Loads lesson files: those that the page lists, and those that the instructor opens or has edited.

import type { ReactiveControllerHost } from 'lit'
import { msg } from '../../engine/core/text.ts'
import { toError } from '../../engine/core/to-error.ts'
import type { Translator } from '../../locales/translator.ts'
import {
  type LessonPlan,
  LessonPlanError,
  parseLessonPlan,
  planBytesMax,
} from '../../services/classroom/lesson-plan.ts'
import { downloadFile } from '../shared/download-file.ts'

export interface ListedLesson {
  readonly url: string
  readonly plan: LessonPlan | null
  /** Why it could not be loaded. */
  readonly error: unknown
}

export class LessonLibrary {
  readonly #host: ReactiveControllerHost
  readonly #lessons = new Map<string, ListedLesson>()
  readonly #downloads = new Map<string, Promise<ListedLesson>>()

  constructor(host: ReactiveControllerHost) {
    this.#host = host
  }

  /** Starts the download on the first call, and returns null until it has ended. */
  get(url: string): ListedLesson | null {
    void this.#load(url)
    return this.#lessons.get(url) ?? null
  }

  /** The first of these lessons that has this title. */
  async find(urls: readonly string[], title: string): Promise<LessonPlan | null> {
    for (const loading of urls.map(url => this.#load(url))) {
      const { plan } = await loading
      if (plan?.title === title) return plan
    }
    return null
  }

  #load(url: string): Promise<ListedLesson> {
    const loading =
      this.#downloads.get(url) ??
      download(url).then(lesson => {
        this.#lessons.set(url, lesson)
        this.#host.requestUpdate()
        return lesson
      })
    this.#downloads.set(url, loading)
    return loading
  }
}

async function download(url: string): Promise<ListedLesson> {
  try {
    const response = await fetch(url)
    if (!response.ok) throw new Error(`${url}: HTTP ${response.status}`)
    return { url, plan: parseLessonPlan(await response.text()), error: null }
  } catch (error) {
    return { url, plan: null, error }
  }
}

/** Parses a lesson and tries each of its labs, so that no step can fail in front of a class. Throws `LessonPlanError`. */
export async function checkLesson(source: string): Promise<LessonPlan> {
  const plan = parseLessonPlan(source)
  const { checkSubject } = await import('./lab-tools.ts')
  for (const [index, { title, subject }] of plan.steps.entries())
    await checkSubject(subject).catch(error => {
      const { message } = toError(error)
      throw new LessonPlanError(msg('This run could not be opened: {reason}', { reason: message }), { index, title })
    })
  return plan
}

export const lessonErrorText = (error: unknown, t: Translator): string =>
  error instanceof LessonPlanError
    ? t(error.text)
    : t('The lesson could not be loaded: {reason}', { reason: (error as Error).message })

/** Resolves with the file's text, unless the user cancels. A file that is too long is cut off, and then fails to parse. */
export const chooseLessonFile = (): Promise<string> =>
  new Promise(resolve => {
    const input = Object.assign(document.createElement('input'), { type: 'file', accept: '.md,.txt' })
    input.onchange = () => input.files![0] && resolve(input.files![0].slice(0, planBytesMax + 1).text())
    input.click()
  })

export function saveLessonFile(source: string, t: Translator): void {
  const title = /^# +(.+)/m.exec(source)?.[1] ?? ''
  const name =
    title
      .toLowerCase()
      .match(/[\p{L}\p{N}]+/gu)
      ?.join('-')
      .slice(0, 60) ?? t('lesson')
  downloadFile(`${name}.md`, new Blob([source], { type: 'text/markdown' }))
}
