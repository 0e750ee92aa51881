// Checks a saved result, without a network: shows its content, or why it cannot be trusted.

import { html, type LitElement, nothing, type TemplateResult } from 'lit'
import { msg } from '../../../engine/core/text.ts'
import type { Translator } from '../../../locales/translator.ts'
import type { CheckedFile, FileProblem } from '../../../services/voting/vote-result.ts'
import { renderPracticeNote, renderResult } from './result-view.ts'

interface NamedFile {
  readonly fileName: string
  readonly file: CheckedFile
}

export class ResultFileCheck {
  readonly #host: LitElement
  #checked: NamedFile | null = null

  constructor(host: LitElement) {
    this.#host = host
  }

  render(t: Translator, language: string): TemplateResult {
    return html`<details class="file" part="file"><summary>${t('Check a saved result')}</summary>
      <p class="quiet small">${t('The file contains every ballot and signature, so it can be verified offline.')}</p>
      <input type="file" accept=".json" hidden @change=${this.#choose} />
      <button type="button" part="button" @click=${this.#openChooser}>${t('Choose a file')}</button>
      <div role="status">${this.#checked === null ? nothing : this.#renderChecked(this.#checked, t, language)}</div>
    </details>`
  }

  #renderChecked({ fileName, file }: NamedFile, t: Translator, language: string): TemplateResult {
    if (file.type === 'rejected')
      return html`<p class="warning"><strong>${fileName}</strong><br />${t('Do not trust this file.')} ${problemText(file.problem, t)}</p>`
    const { election, result, checkCode } = file
    return html`<div class="part">
      <p class="genuine"><strong>${fileName}</strong><br />${t('This result is genuine. To confirm who voted, compare the check code with theirs.')}</p>
      <h3>${election.question}</h3>
      ${renderPracticeNote(election, { t, language })}
      ${renderResult({ election, result, t, language })}
      <p class="small">${t('Check code: {code}', { code: checkCode })}</p>
    </div>`
  }

  readonly #openChooser = (): void => {
    this.#host.renderRoot.querySelector<HTMLInputElement>('input[type=file]')!.click()
  }

  readonly #choose = async ({ target }: Event): Promise<void> => {
    const input = target as HTMLInputElement
    const [file] = input.files ?? []
    if (file === undefined) return
    const { checkResultFile, resultFileBytesMax } = await import('../../../services/voting/vote-result.ts')
    const text = await file.slice(0, resultFileBytesMax + 1).text() // a longer file is rejected anyway
    this.#checked = { fileName: file.name, file: checkResultFile(text) }
    input.value = '' // so that the same file can be chosen again
    this.#host.requestUpdate()
  }
}

const problemMessages = {
  roll: msg('Not every voter signed the electoral roll.'),
  committee: msg('A quorum of replicas did not sign this result.'),
  unfinished: msg('It was saved before the vote ended.'),
  unreadable: msg('It is not a saved vote, or a part of it is missing.'),
}

function problemText(problem: FileProblem, t: Translator): string {
  if (problem.type === 'forged') return t('The entry for {name} has an invalid signature.', { name: problem.name })
  return problem.type === 'changed'
    ? t('Somebody has changed the part “{field}”.', { field: problem.field })
    : t(problemMessages[problem.type])
}
