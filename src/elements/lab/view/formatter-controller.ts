// Reactive controller that provides the localized formatter of the lab that an element shows.

import type { LitElement } from 'lit'
import type { NodeNames } from '../../../diagrams/model/node-names.ts'
import { displayNamesOf } from '../../../lab/display-names.ts'
import type { LabSession } from '../../../lab/interactive/session.ts'
import { LocalizedFormatter } from '../../../lab/localized-formatter.ts'
import { loadLabTranslator } from '../../../lab/texts.ts'
import { english } from '../../../locales/translator.ts'
import { LocalizeController } from '../../shared/localize-controller.ts'
import { classNamesOf } from '../node-owners.ts'
import { LabTextsController } from './texts-controller.ts'

const withoutLab = new LocalizedFormatter({}, english)

export class FormatterController {
  readonly #texts: LabTextsController<LocalizedFormatter>
  readonly #names: () => NodeNames

  constructor(host: LitElement & { readonly session: LabSession | null }) {
    const language = new LocalizeController(host)
    this.#names = () => classNamesOf(host.session, language.t)
    this.#texts = new LabTextsController(host, () => ({ lab: host.session?.lab, language: language.code }), {
      english: lab => new LocalizedFormatter(displayNamesOf(lab), english),
      load: async (lab, code) => new LocalizedFormatter(displayNamesOf(lab), await loadLabTranslator(lab, code)),
    })
  }

  get formatter(): LocalizedFormatter {
    return (this.#texts.texts ?? withoutLab).naming(this.#names())
  }
}
