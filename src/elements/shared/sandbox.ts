// A sandboxed frame can block forms, new tabs and downloads, and tells only the console. Inside our elements, forms work
// anyway, and the rest says what is missing. This module loads only in a page that may be sandboxed.

import { loadTranslator } from '../../locales/load-translator.ts'
import type { Translator } from '../../locales/translator.ts'
import { downloadEventName } from './download-file.ts'
import { languageOf } from './surroundings.ts'

/** A download is explained in the element that started it. */
let lastClicked: HTMLElement | null = null

/** `element` must be one of ours, so that the page's own forms and links are left alone. */
export function workAroundSandbox(element: HTMLElement, signal: AbortSignal): void {
  const listen = (type: string, listener: (event: Event, path: readonly EventTarget[]) => void) =>
    element.shadowRoot!.addEventListener(
      type,
      event => {
        const isSlotted = element.contains(event.target as Node)
        if (!event.defaultPrevented && !isSlotted) listener(event, event.composedPath())
      },
      { signal },
    )

  element.addEventListener('click', () => (lastClicked = element), { capture: true, signal })
  listen('click', (event, path) => {
    const control = path.find(target => target instanceof HTMLButtonElement || target instanceof HTMLAnchorElement)
    if (control instanceof HTMLAnchorElement && control.target === '_blank') openLink(event, control, element)
    if (control instanceof HTMLButtonElement && control.type === 'submit') submit(event, control.form, control)
  })
  // In a form that has a submit button, Enter clicks it.
  listen('keydown', (event, [field]) => {
    const { key, isComposing } = event as KeyboardEvent
    if (key !== 'Enter' || isComposing || !(field instanceof HTMLInputElement)) return
    if (!field.form?.querySelector('button:not([type]), [type=submit]')) submit(event, field.form, null)
  })
  // No API reveals whether downloads are allowed. A sandbox that blocks forms or has no origin seldom allows them.
  const onDownload = () => {
    if (lastClicked !== element || !(origin === 'null' || blocksForms())) return
    void explain(element, location.href, t =>
      t('If no file was saved, this frame blocks downloads. Open this address in a new tab and try again:'),
    )
  }
  if (window !== top) document.addEventListener(downloadEventName, onDownload, { signal })
}

let areFormsBlocked: boolean | undefined

function blocksForms(): boolean {
  if (areFormsBlocked !== undefined) return areFormsBlocked
  areFormsBlocked = true
  const probe = document.body.appendChild(document.createElement('form'))
  probe.onsubmit = event => {
    event.preventDefault()
    event.stopPropagation()
    areFormsBlocked = false
  }
  probe.requestSubmit()
  probe.remove()
  return areFormsBlocked
}

/** None of our forms navigates, so the `submit` event is all they need. */
function submit(event: Event, form: HTMLFormElement | null, submitter: HTMLElement | null): void {
  if (form === null || !blocksForms()) return
  event.preventDefault()
  if (!form.noValidate && !form.reportValidity()) return
  const isAccepted = form.dispatchEvent(new SubmitEvent('submit', { bubbles: true, cancelable: true, submitter }))
  if (isAccepted && form.method === 'dialog') form.closest('dialog')?.close()
}

/** Only `open` without `noopener` reports that it was blocked. */
function openLink(event: Event, { href, rel }: HTMLAnchorElement, element: HTMLElement): void {
  event.preventDefault()
  const tab = open('')
  if (tab === null)
    return void explain(element, href, t => t('This frame cannot open new tabs. Copy this address into one:'))
  tab.close()
  open(href, '_blank', `noopener ${rel}`)
}

/** A popover stays on top, and it has to be inside an open modal dialog or it would be inert. */
async function explain(element: HTMLElement, url: string, text: (t: Translator) => string): Promise<void> {
  const t = await loadTranslator(languageOf(element), 'ui')
  const label = Object.assign(document.createElement('label'), { textContent: text(t) })
  const field = label.appendChild(Object.assign(document.createElement('input'), { readOnly: true, value: url }))
  const popover = Object.assign(document.createElement('div'), { popover: 'auto', role: 'alert' })
  popover.style.cssText = `max-inline-size: 26em; padding: 1em; border: 1px solid var(--field); border-radius: var(--radius-surface);
    background: var(--ground); color: var(--ink); box-shadow: 0 8px 30px #0003`
  field.style.cssText = 'inline-size: 100%; margin-block-start: 0.5em'
  popover.append(label)
  popover.addEventListener('toggle', () => popover.matches(':popover-open') || popover.remove())
  const root = element.shadowRoot!
  ;(root.querySelector('dialog:modal') ?? root).prepend(popover)
  popover.showPopover()
  field.select()
}
