// What a visitor sees before a class: start one, join one, or continue one's own on another device.

import { html, nothing, type TemplateResult } from 'lit'
import type { Translator } from '../../locales/translator.ts'
import { parseCode, recoveryCodeLength, shortIdLength } from '../../network/roster/owner-key.ts'

type CodeErrorKey = 'badClassCode' | 'badRecoveryCode'

export interface EntranceOptions {
  readonly t: Translator
  readonly isJoining: boolean
  readonly error: string | null
  /** Of the lab with which a new class begins. */
  readonly labTitle: string | null
  readonly start: () => void
  readonly join: (classCode: string) => void
  readonly recover: (recoveryCode: string) => void
  readonly showError: (key: CodeErrorKey) => void
}

export function renderEntrance(options: EntranceOptions): TemplateResult {
  const { t, isJoining, error, labTitle, start, join, recover } = options
  if (isJoining) return html`<p role="status">${t('Joining…')}</p>`
  const submit = (length: number, act: (code: string) => void, problem: CodeErrorKey) => (event: SubmitEvent) => {
    event.preventDefault()
    const code = parseCode(String(new FormData(event.target as HTMLFormElement).get('code') ?? ''), length)
    if (code === null) options.showError(problem)
    else act(code)
  }
  return html`<h2>${t('Live class')}</h2>
    <p class="lead">${t('The lecturer chooses what all screens show. The laptops of the class can also run a protocol together. Nobody needs an account.')}</p>
    ${error === null ? nothing : html`<p class="error" role="alert">${error}</p>`}
    <div class="ways">
      <form @submit=${submit(shortIdLength, join, 'badClassCode')}>
        <label>${t('Class code')}<input name="code" class="code" required autocomplete="off" autocapitalize="characters" spellcheck="false" /></label>
        <button class=${labTitle === null ? 'primary' : nothing} part="button">${t('Join a class')}</button>
      </form>
      <div class="start">
        ${labTitle === null ? nothing : html`<p>${t('A new class begins with “{labTitle}”.', { labTitle })}</p>`}
        <button type="button" class=${labTitle === null ? nothing : 'primary'} part="button" @click=${start}>${t('Start a class')}</button>
      </div>
    </div>
    <details>
      <summary>${t('Continue your class on this device')}</summary>
      <form @submit=${submit(recoveryCodeLength, recover, 'badRecoveryCode')}>
        <p class="quiet">${t('Your class goes on while your laptop is away. The recovery code makes this device the one that leads it. If the relay ran on the laptop that failed, start a new class instead: students cannot be found without it.')}</p>
        <label>${t('Recovery code')}<input name="code" class="code" required autocomplete="off" autocapitalize="characters" spellcheck="false" /></label>
        <button part="button">${t('Continue your class on this device')}</button>
      </form>
    </details>
    <slot></slot>`
}
