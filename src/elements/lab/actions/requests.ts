// Turns an author's request into a main action, so that it is sent and described like one of the "Try it" buttons.

import { type Fields, isRecord } from '../../../engine/core/schema.ts'
import { msg } from '../../../engine/core/text.ts'
import { mainActionsOf, type RequestAction } from '../../../lab/interactive/perform-main-action.ts'
import { nodeToAsk, requestFormsOf } from '../../../lab/interactive/send-request.ts'
import type { LabSession } from '../../../lab/interactive/session.ts'
import type { LocalizedFormatter } from '../../../lab/localized-formatter.ts'
import { english } from '../../../locales/translator.ts'
import { ActionError, SettingError } from '../../../services/activities/definition.ts'
import { isSameName } from '../session/find-key-moment.ts'
import { findNode } from './node-references.ts'
import { parseJson, readValue, unknownNameError } from './values.ts'

export interface RequestParameters {
  /** The name of a request, or the label of a "Try it" button. */
  readonly name: string
  /** An object, or its JSON. */
  readonly values?: unknown
  readonly peer: string
}

/** The lab's own button for the request chooses whatever the author leaves out. */
export function actionForRequest(
  { name, values, peer }: RequestParameters,
  session: LabSession,
  formatter: LocalizedFormatter,
): RequestAction {
  const forms = requestFormsOf(session)
  const buttons = mainActionsOf(session).filter(action => 'request' in action)
  const labeled = buttons.find(({ label }) => [english(label), formatter.t(label)].some(one => isSameName(one, name)))
  const request = labeled?.request ?? Object.keys(forms).find(one => isSameName(one, name))
  if (request === undefined) {
    if (Object.keys(forms).length === 0) throw new SettingError(msg('This protocol does not accept client requests.'))
    throw unknownNameError(name, [...Object.keys(forms), ...buttons.map(({ label }) => `“${english(label)}”`)])
  }
  if (labeled !== undefined && values === undefined && peer === '') return labeled

  const form = forms[request]!
  const given = readFields(values ?? {}, form.fields, formatter)
  const node = peer === '' ? undefined : findNode(session, peer)
  if (node !== undefined && session.replayedNode(node).status === 'down')
    throw new ActionError(msg('{node} has crashed, so it cannot take a request.', { node }))
  const button = labeled ?? buttons.find(action => action.request === request)
  const { nodeCount: _, precededBy: __, ...single } = button ?? { request, label: msg('Client request') }
  return {
    ...single,
    target(state, id, cluster) {
      if (node !== undefined) return id === node
      return button ? (button.target?.(state, id, cluster) ?? true) : Number(id === nodeToAsk(session, form))
    },
    values(context) {
      // A button's values assume a node that the button would choose.
      const isSuitable = button?.target?.(context.node, context.id, context) !== false
      const all = {
        ...form.defaults,
        ...(form.nameField && { [form.nameField]: context.user }),
        ...(isSuitable && button?.values?.(context)),
        ...given,
      }
      const missing = Object.keys(form.fields).filter(field => !(field in all))
      if (missing.length === 0) return all
      throw new SettingError(msg('“{name}” needs these values: {words}.', { name, words: missing.join(', ') }))
    },
  }
}

function readFields(values: unknown, fields: Fields, formatter: LocalizedFormatter): Record<string, unknown> {
  const given = typeof values === 'string' ? parseJson(values) : values
  const names = Object.keys(fields)
  if (!isRecord(given))
    throw new SettingError(
      msg('“values” must be a JSON object with these fields: {words}.', { words: names.join(', ') }),
    )
  return Object.fromEntries(
    Object.entries(given).map(([field, value]) => {
      if (!names.includes(field)) throw unknownNameError(field, names)
      return [field, readValue(field, fields[field]!, value, formatter)]
    }),
  )
}
