// The labs' code that a joined class needs from its page. A student's page loads this only after it has joined.

import type { Lab } from '../../lab/define-lab.ts'
import { serializeShareLink } from '../../lab/interactive/share-link.ts'
import { InvalidAttributeError } from '../../lab/invalid-attribute-error.ts'
import type { SimulatedRun } from '../../lab/simulated-run.ts'
import { englishLabTexts, type LabTexts, loadLabTexts } from '../../lab/texts.ts'
import type { Translator } from '../../locales/translator.ts'
import { chooseHosts } from '../../services/classroom/class-cluster.ts'
import type { LabTools } from '../../services/classroom/joined-class.ts'
import type { ShownRun } from '../../services/classroom/lesson.ts'
import type { LabSubject, PlanStep } from '../../services/classroom/lesson-plan.ts'
import { goToFirstKeyMoment } from '../../services/classroom/shown-run.ts'
import { openFromAttributes, requireLab } from '../lab/session/open-from-attributes.ts'
import { openFromShareLink } from '../lab/session/open-from-share-link-or-trace.ts'
import { summaryDrawerFor } from './class-texts.ts'

export function labToolsIn(t: () => Translator): LabTools {
  let latest: { readonly lab: Lab; readonly language: string; texts: LabTexts } | undefined
  /** They are in English until the translation has loaded. */
  const textsOf = (lab: Lab, language: string): LabTexts => {
    if (latest?.lab === lab && latest.language === language) return latest.texts
    const wanted = { lab, language, texts: englishLabTexts(lab) }
    latest = wanted
    loadLabTexts(lab, language).then(texts => (wanted.texts = texts), console.warn)
    return wanted.texts
  }
  return {
    loadLab: requireLab,
    simulate: simulateStep,
    drawSummary: (session, isPaused) => summaryDrawerFor(textsOf(session.lab, t().language), t())(session, isPaused),
  }
}

/** Simulates a step's lab up to its moment. Throws an error that names the invalid setting. */
async function simulateStep({ protocol, attributes, moment, state, beside }: LabSubject): Promise<ShownRun> {
  const session =
    state === null ? await openFromAttributes(protocol, attributes, 'setup') : (await openFromShareLink(state)).session
  if (moment !== null && !session.goToKeyMoment(moment))
    throw new InvalidAttributeError('moment', 'does not happen in this run')
  if (moment === null && state === null) goToFirstKeyMoment(session)
  const link = serializeShareLink(session.run as SimulatedRun, session.position)
  return { type: 'simulated', link, beside, isPlaying: false, isAtEnd: false }
}

/** Rejects if a step's lab cannot run with its settings. */
export async function checkSubject(subject: PlanStep['subject']): Promise<void> {
  if (subject?.type === 'lab') await simulateStep(subject)
  if (subject?.type !== 'devices') return
  const { attributes, nodes } = subject
  chooseHosts(await requireLab(attributes.protocol), { ...attributes, nodes: nodes?.toString() ?? null }, [])
}
