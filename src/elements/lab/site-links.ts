// A lab's links to the site that serves its code.

import { html, nothing, type TemplateResult } from 'lit'
import { labTopics } from '../../lab/catalog.ts'
import type { LabTexts } from '../../lab/texts.ts'
import type { Translator } from '../../locales/translator.ts'
import { siteUrl } from '../shared/site-url.ts'

/** Falls back to plain text without a site. Only the lab's own page is replaced, so a link never ends a class or a lesson. */
export function renderSiteLink(path: string, text: unknown): unknown {
  const url = siteUrl(path)
  if (url === null) return text
  const isLabPage = window === window.top && location.href.startsWith(siteUrl('demo/lab.html')!.href)
  return html`<a href=${url.href} target=${isLabPage ? nothing : '_blank'}>${text}</a>`
}

export const topicOf = (protocol: string): (typeof labTopics)[number] | undefined =>
  labTopics.find(({ labs }) => labs.some(name => name === protocol))

export function renderBreadcrumb(protocol: string, labTexts: LabTexts | null, t: Translator): unknown {
  const topic = topicOf(protocol)
  if (topic === undefined || siteUrl('') === null) return nothing
  const trail = (title: string): TemplateResult =>
    html`${renderSiteLink(`demo/labs.html?lang=${t.language}`, t('Labs'))} <span aria-hidden="true">›</span> ${title}`
  return html`<p class="breadcrumb">${labTexts === null ? nothing : trail(labTexts.t(topic.title))}</p>`
}
