// The DHT in a class. Every student owns a key, and the projector replays one student's operation after another.

import { css, html, nothing, type TemplateResult } from 'lit'
import { keyed } from 'lit/directives/keyed.js'
import { repeat } from 'lit/directives/repeat.js'
import type { PeerId } from '../../../engine/core/ids.ts'
import type { Translator } from '../../../locales/translator.ts'
import type { DhtModel } from '../../../services/activities/dht/dht-model.ts'
import type { ClassDhtSession } from '../../../services/classroom/activities/dht.ts'
import { dhtKeyOf } from '../../../services/classroom/class-activity.ts'
import { renderInternals, renderResult } from '../../activities/dht/card.ts'
import { renderDhtOverview } from '../../activities/dht/overview.ts'
import { dhtStyles } from '../../activities/dht/styles.ts'
import type { ActivityViews, StudentContext } from './activity-views.ts'
import { onSubmit, renderTextField } from './text-field.ts'

const totalsHeight = 28

const styles = css`
  form.row { align-items: end; }
  form.row > button { flex: none; min-inline-size: 6.5em; }
  .visit.result { background: var(--info-ground); animation: appear 0.5s; }
  .totals { block-size: calc(${totalsHeight} * var(--px)); overflow: hidden; font-weight: 600; }
  .totals + .drawing { block-size: calc(100% - ${totalsHeight} * var(--px)); }
`

const presetValues = (t: Translator) => [t('Friday 10:00'), t('Room 204'), t('Bring a laptop')]

export const views: ActivityViews<ClassDhtSession> = {
  styles: [...dhtStyles, styles],
  renderCard({ actor: model }, context) {
    const { t, peers, self, lesson } = context
    const key = dhtKeyOf(self)
    const classmates = peers.members.filter(({ id }) => id !== self)
    classmates.sort((left, right) => left.name.localeCompare(right.name))
    const hasStored = model.report.operation !== null
    return {
      main: html`<form class="row" @submit=${onSubmit('text', value => model.put(key, value))}>
          <label class="grow">${t('Value for {key}', { key })}${renderTextField(lesson, presetValues(t), presetValues(t)[0]!)}</label>
          <button class=${hasStored ? '' : 'primary'}>${t('Store', {}, 'verb')}</button>
        </form>
        <form class="row" @submit=${onSubmit('classmate', id => model.get(dhtKeyOf(id as PeerId)))}>
          <label class="grow">${t('A classmate’s key')}<select name="classmate" required>${repeat(
            classmates,
            ({ id }) => id,
            ({ id, name }) => html`<option value=${id}>${name} (${dhtKeyOf(id)})</option>`,
          )}</select></label>
          <button class=${hasStored ? 'primary' : ''}>${t('Look up')}</button>
        </form>
        <div role="status">${renderResult(model, context)}</div>
        <div role="status">${keyed(model.latestVisit, renderVisit(model, context))}</div>
        <p class="quiet small replicas">${t('{count, plural, =0 {Your device holds no replicas yet.} one {Your device holds # replica.} other {Your device holds # replicas.}}', { count: model.report.replicas.length })}</p>`,
      details: renderInternals(model, context),
    }
  },
  renderOverview(snapshot, size) {
    const { t, reports } = snapshot.scene
    const { totals } = snapshot.picture
    const keys = new Set([...reports.values()].flatMap(({ replicas }) => replicas.map(({ key }) => key))).size
    const stored = t('{keys, plural, one {# key stored} other {# keys stored}}', { keys })
    const found = t('{found} of {lookups} lookups succeeded, in {hops} hops on average', {
      ...totals,
      hops: (totals.hops / (totals.found || 1)).toLocaleString(t.language, { maximumFractionDigits: 1 }),
    })
    return html`<p class="totals">${totals.lookups === 0 ? stored : `${stored} · ${found}`}</p>
      ${renderDhtOverview(snapshot, { width: size.width, height: size.height - totalsHeight })}`
  },
}

function renderVisit({ latestVisit }: DhtModel, { t, peers }: StudentContext): TemplateResult | typeof nothing {
  if (latestVisit === null) return nothing
  const { caller, key, hasValue, referrals } = latestVisit
  const values = { key, name: peers.nameOf(caller), next: peers.listOf(referrals.slice(0, 1)) }
  const text = hasValue
    ? t('{name} asked for “{key}”, and you returned its value.', values)
    : referrals.length > 0
      ? t('{name} asked for “{key}”, and you referred them to {next}.', values)
      : t('{name} asked for “{key}”, which you do not have.', values)
  return html`<p class="visit result"><b>${t('A lookup passed through you')}</b><span>${text}</span></p>`
}
