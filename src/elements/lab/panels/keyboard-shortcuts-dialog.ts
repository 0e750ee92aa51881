// Dialog that lists the keyboard shortcuts of a lab.

import { html, type TemplateResult } from 'lit'
import type { Translator } from '../../../locales/translator.ts'

interface KeyboardShortcutsDialogOptions {
  readonly t: Translator
  /** Whether the shortcuts are enabled. */
  readonly areEnabled: boolean
  readonly setEnabled: (areEnabled: boolean) => void
}

export const renderKeyboardShortcutsDialog = ({
  t,
  areEnabled,
  setEnabled,
}: KeyboardShortcutsDialogOptions): TemplateResult =>
  html`<dialog class="help" aria-label=${t('Keyboard shortcuts')} @click=${closeOnBackdropClick}>
    <h3>${t('Keyboard shortcuts')}</h3>
    <dl>${shortcuts(t).map(([keys, what]) => html`<dt><kbd>${keys}</kbd></dt><dd>${what}</dd>`)}</dl>
    <label
      ><input type="checkbox" .checked=${areEnabled} @change=${(event: Event) => setEnabled((event.target as HTMLInputElement).checked)} />
      ${t('Use shortcuts while this lab has the focus')}</label
    >
    <form method="dialog"><button>${t('Close')}</button></form>
  </dialog>`

export function closeOnBackdropClick(event: Event): void {
  if (event.target instanceof HTMLDialogElement) event.target.close()
}

const shortcuts = (t: Translator) => [
  [t('Space'), t('play or pause')],
  ['← →', t('previous or next event')],
  [t('Shift ← →'), t('previous or next step')],
  [t('Home End'), t('start or end of the scenario')],
  ['V', t('first violated property')],
  ['.', t('open the faults panel')],
  ['1 … 9', t('select a node')],
  ...(document.fullscreenEnabled ? [['F', t('full screen, for presenting')]] : []),
  ['?', t('this list')],
  [t('Esc'), t('leave the lab')],
]
