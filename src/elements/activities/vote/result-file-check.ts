// Checks a saved result, without a network: shows its content, or why it cannot be trusted.

import { html, type LitElement, nothing, type TemplateResult } from 'lit'
import { msg } from '../../../engine/core/text.ts'
import type { Translator } from '../../../locales/translator.ts'
import type { CheckedFile, FileProblem } from '../../../services/voting/vote-result.ts'
import { renderResult } from './result-view.ts'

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

  render(t: Translator): TemplateResult {
    return html`<p class="quiet">${t('The file contains every ballot and signature, so it can be verified offline.')}</p>
      <input type="file" accept=".json" hidden @change=${this.#choose} />
      <div><button type="button" @click=${this.#openChooser}>${t('Choose a file')}</button></div>
      <div class="stack" role="status">${this.#checked === null ? nothing : renderChecked(this.#checked, t)}</div>`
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

function renderChecked({ fileName, file }: NamedFile, t: Translator): TemplateResult {
  if (file.type === 'rejected')
    return html`<p class="result bad"><strong>${fileName}</strong><br />${t('Do not trust this file.')} ${problemText(file.problem, t)}</p>`
  return html`<p class="result"><strong>${fileName}</strong><br />${t('This result is genuine. To confirm who voted, compare the check code with theirs.')}</p>
    ${renderResult(file, t)}`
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
