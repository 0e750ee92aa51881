// The avatars of the people in a document. The user's own opens a form to change their name, and the others lead to their cursors.

import { html, nothing, type TemplateResult } from 'lit'
import type { Translator } from '../../locales/translator.ts'
import { avatarTextOf, type Collaborator, displayNameLengthMax, displayNameOf } from './collaborators.ts'

/** Any further collaborators are summarized as a count. */
const avatarsMax = 6

interface CollaboratorListOptions {
  readonly collaborators: readonly Collaborator[]
  /** Null if everyone may write. */
  readonly mayWrite: ((collaborator: Collaborator) => boolean) | null
  readonly t: Translator
  readonly isNameFormOpen: boolean
  readonly toggleNameForm: () => void
  readonly rename: (name: string) => void
  readonly reveal: (collaborator: Collaborator) => void
}

export function renderCollaboratorList({
  collaborators,
  mayWrite,
  t,
  isNameFormOpen,
  toggleNameForm,
  rename,
  reveal,
}: CollaboratorListOptions): TemplateResult {
  const unseen = collaborators.length - avatarsMax
  return html`<ul class="people" part="people" aria-label=${t('People in this document')}>
    ${collaborators.slice(0, avatarsMax).map(collaborator => {
      const sign = mayWrite?.(collaborator) ? renderWriterIcon(t('can write')) : nothing
      const name = displayNameOf(collaborator, t('Guest'))
      if (collaborator.isSelf)
        return html`<li><button type="button" class="person" aria-expanded=${`${isNameFormOpen}`} title=${t('Change your name')}
          @click=${toggleNameForm}>${renderAvatar(collaborator)}<span class="who">${name} (${t('you')})</span>${sign}</button></li>`
      const absence = !collaborator.isReachable
        ? t('Reconnecting')
        : collaborator.isAway
          ? t('Syncing in the background')
          : ''
      const title = absence === '' ? t('Go to {name}’s cursor', { name }) : `${name} · ${absence}`
      return html`<li><button type="button" class="person ${absence === '' ? '' : 'absent'}" title=${title}
        @click=${() => reveal(collaborator)}>${renderAvatar(collaborator)}<span class="unseen">${name} ${absence}</span>${sign}</button></li>`
    })}
    ${unseen > 0 ? html`<li class="person quiet">${t('and {count} more', { count: unseen })}</li>` : nothing}
  </ul>
  ${isNameFormOpen ? renderNameForm(collaborators[0]!, t, rename) : nothing}`
}

const renderWriterIcon = (label: string): TemplateResult =>
  html`<svg class="pen" viewBox="0 0 24 24" role="img" aria-label=${label}><path d="M4 20l1-5L16 4l4 4L9 19z"></path></svg>`

export const renderAvatar = (collaborator: Collaborator): TemplateResult =>
  html`<span class="face hue-${collaborator.colorIndex}" aria-hidden="true">${avatarTextOf(collaborator)}</span>`

function renderNameForm({ name }: Collaborator, t: Translator, rename: (name: string) => void): TemplateResult {
  const submit = (event: SubmitEvent) => {
    event.preventDefault()
    rename(String(new FormData(event.target as HTMLFormElement).get('name') ?? ''))
  }
  return html`<form class="naming" @submit=${submit}>
    <label>${t('Your name')}<input name="name" maxlength=${displayNameLengthMax} autocomplete="nickname" .value=${name} /></label>
    <button class="primary">${t('Save')}</button>
  </form>`
}
