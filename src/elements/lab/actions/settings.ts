// Turns a setting that an author names into attributes of <swarm-lab>, as the lab's own controls do.

import { intBetween, uint } from '../../../engine/core/schema.ts'
import { attributesForMutant, type LabAttributes, simulatedNodesMax } from '../../../lab/experiment-from-attributes.ts'
import type { LabSession } from '../../../lab/interactive/session.ts'
import type { LocalizedFormatter } from '../../../lab/localized-formatter.ts'
import { settingsOf } from '../../../lab/moment-facts.ts'
import { englishLabTexts, type LabTexts } from '../../../lab/texts.ts'
import { english } from '../../../locales/translator.ts'
import { formatSetting, parseValue } from '../../../services/activities/definition.ts'
import { defaultRun } from '../scenario-choice.ts'
import { isSameName } from '../session/find-key-moment.ts'
import { attributesForSettings, settingsWith } from '../session/run-settings.ts'
import { readValue, unknownNameError } from './values.ts'

/** `name` may also be the label of a parameter, such as "W". */
export function attributesForSetting(
  name: string,
  value: unknown,
  session: LabSession,
  { labTexts, formatter }: { readonly labTexts: LabTexts; readonly formatter: LocalizedFormatter },
): LabAttributes {
  const { lab, run } = session
  const text = formatSetting(value ?? '')
  if (name === 'seed') return { seed: `${parseValue(name, uint, text)}` }
  if (name === 'scenario') {
    const titles = [englishLabTexts(lab), labTexts].map(({ scenarioTitles }) => scenarioTitles)
    const names = lab.scenarios.map(scenario => scenario.name)
    const scenario = names.find(one => one === text || titles.some(all => isSameName(all[one] ?? one, text)))
    if (scenario === undefined) throw unknownNameError(text, names)
    return { ...defaultRun, scenario }
  }
  if (name === 'mutant') {
    if (text === '') return { mutant: null }
    const mutant = lab.mutants.find(one => isSameName(one.name, text))
    if (mutant === undefined)
      throw unknownNameError(
        text,
        lab.mutants.map(one => one.name),
      )
    return attributesForMutant(lab, mutant)
  }
  const names = [...Object.keys(lab.optionSchemas), 'nodes']
  const labeled = lab.parameters?.find(({ label }) =>
    [english(label), labTexts.t(label)].some(one => isSameName(one, name)),
  )
  const option = names.includes(name) ? name : (labeled?.name ?? names.find(one => isSameName(one, name)))
  if (option === undefined) throw unknownNameError(name, [...names, 'seed', 'scenario', 'mutant'])
  const schema = lab.optionSchemas[option] ?? intBetween(1, simulatedNodesMax)
  const checked = readValue(option, schema, value, formatter)
  const { atMost } = lab.parameters?.find(parameter => parameter.name === option) ?? {}
  if (atMost !== undefined && schema.domain?.type === 'integer')
    parseValue(name, intBetween(schema.domain.low, Number(settingsOf(run)[atMost])), `${checked}`)
  return attributesForSettings(session, settingsWith(option, checked, run))
}
