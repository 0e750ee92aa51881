// The lab's footer links to its chapter, its paper and the next lab, and names the systems that use the technique.

import { html, nothing, type TemplateResult } from 'lit'
import { guard } from 'lit/directives/guard.js'
import { labTitleOf, labTopics } from '../../../lab/catalog.ts'
import type { Lab, LabVariant } from '../../../lab/define-lab.ts'
import type { LabSession } from '../../../lab/interactive/session.ts'
import { labVariantOf } from '../../../lab/lab-variant.ts'
import type { LabTexts } from '../../../lab/texts.ts'
import type { Translator } from '../../../locales/translator.ts'
import { siteUrl } from '../../shared/site-url.ts'
import { renderSiteLink, topicOf } from '../site-links.ts'

const courseOrder: readonly string[] = labTopics.flatMap(({ labs }) => labs)

export function renderReferences(session: LabSession, labTexts: LabTexts, t: Translator): unknown {
  const [{ lab }, variant] = [session, labVariantOf(session)]
  return guard([lab, variant, labTexts, t], () => renderList(lab, variant, labTexts, t))
}

function renderList(lab: Lab, variant: LabVariant | undefined, labTexts: LabTexts, t: Translator): TemplateResult {
  const { name } = lab
  const { paper, usedBy = [] } = variant ?? lab
  const { language } = t
  const topic = siteUrl('') === null ? undefined : topicOf(name)
  const next = topic && courseOrder[courseOrder.indexOf(name) + 1]
  return html`<ul>
    ${topic ? html`<li>${t('Chapter')}: ${renderSiteLink(`demo/course/${language}/${topic.chapter}.html`, labTexts.t(topic.title))}</li>` : nothing}
    ${paper?.url.startsWith('http') ? html`<li>${t('Paper')}: <a href=${paper.url} target="_blank" rel="noreferrer"><cite>${paper.title}</cite></a></li>` : nothing}
    ${usedBy.length > 0 ? html`<li class="used-by">${t('Used by {systems}', { systems: new Intl.ListFormat(language).format(usedBy) })}</li>` : nothing}
    ${next ? html`<li>${t('Next lab')}: ${renderSiteLink(`demo/lab.html?protocol=${next}&lang=${language}`, labTexts.t(labTitleOf(next)))}</li>` : nothing}
  </ul>`
}
