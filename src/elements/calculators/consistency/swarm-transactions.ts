// The <swarm-transactions> element.

import { html, type TemplateResult } from 'lit'
import { msg } from '../../../engine/core/text.ts'
import { CalculatorElement, calculatorStyles } from '../calculator-element.ts'
import { transactionHistoryInput } from './history-inputs.ts'
import { OperationLanes } from './operation-lanes.ts'
import { consistencyStyles, regionStyles } from './styles.ts'
import { transactionExamples } from './transaction-examples.ts'
import { type Analysis, analyze, type Explanation, type Region, regionOf, withNextValues } from './transaction-order.ts'

const regions = Object.keys(transactionExamples) as readonly Region[]

const regionMessages = {
  neither: msg('neither'),
  linearizable: msg('only linearizable'),
  serializable: msg('only serializable'),
  both: msg('both, but not strictly'),
  strictlySerializable: msg('strictly serializable'),
}

const modelMessages = {
  linearizable: {
    title: msg('Linearizable'),
    description: msg('The operations on each register have an order that respects real time.'),
  },
  serializable: {
    title: msg('Serializable'),
    description: msg('The transactions have one serial order, which need not respect real time.'),
  },
  strictlySerializable: {
    title: msg('Strictly serializable'),
    description: msg('The transactions have one serial order, and it respects real time.'),
  },
}

const transactionMessages = {
  hadEnded: msg('{first} had ended when {second} began.'),
  isSeen: msg('{second} sees {value}, so {first} comes first.'),
  doesNotSee: msg('{first} does not see {value}, so {second} comes later.'),
}

const inputs = { history: transactionHistoryInput }

/**
 * Lets the user rearrange transactions, and shows whether the history is serializable, linearizable or both.
 *
 * @tag swarm-transactions
 * @csspart transactions
 */
export class SwarmTransactions extends CalculatorElement<typeof inputs> {
  static override readonly inputs = inputs
  static override readonly styles = [calculatorStyles, consistencyStyles, regionStyles]
  static override readonly properties = { history: { type: String } }

  /** Up to one transaction for each client, such as `Ana write x=1 y=1 2-12; Ben read x=1 y=0 7-17`. */
  declare history: string | null
  readonly #lanes = new OperationLanes(history => this.change({ history }), withNextValues)

  protected override render(): TemplateResult {
    const { t } = this.language
    const analysis = analyze(this.values.history)
    const { linearizable, serializable, strictlySerializable } = analysis
    const current = regionOf(analysis)
    return html`<section part="transactions" aria-labelledby="title">
      ${this.renderHeading(t('Serializable or linearizable?'))}
      <p>${t('Each bar is a transaction on two registers, x and y, which both start at 0. Linearizability considers one register at a time and respects real time. Serializability considers whole transactions and ignores real time.')}</p>
      ${this.#lanes.render(t, this.values.history, ({ values }) => values)}
      <p id="regions-title">${t('This history belongs to the highlighted region. Select another region to see its smallest example.')}</p>
      <div class="regions" role="group" aria-labelledby="regions-title">
        <span class="linearizable" data-hue="blue"></span>
        <span class="serializable" data-hue="vermillion"></span>
        ${regions.map(region => html`<button type="button" class=${region} aria-pressed=${region === current} @click=${() => this.change({ history: transactionExamples[region] })}>${t(regionMessages[region])}</button>`)}
      </div>
      <ul class="models">
        ${this.#renderModel('linearizable', [linearizable.x, linearizable.y], ['x: ', 'y: '])}
        ${this.#renderModel('serializable', [serializable])}
        ${this.#renderModel('strictlySerializable', [strictlySerializable])}
      </ul>
      <p class="unseen" role="status">${t(regionMessages[current])}</p>
    </section>`
  }

  /** Shows either a valid order of the transactions or the dependency cycle that rules one out. */
  #renderModel(
    name: keyof Analysis,
    explanations: readonly Explanation[],
    labels: readonly string[] = [],
  ): TemplateResult {
    const { t } = this.language
    const { title, description } = modelMessages[name]
    const isAllowed = explanations.every(({ type }) => type === 'order')
    return html`<li class=${isAllowed ? 'allowed' : 'forbidden'}>
      <span class="sign" role="img" aria-label=${isAllowed ? t('allows this') : t('forbids this')}></span>
      <div><b>${t(title)}</b> <span>${t(description)}</span>
        ${explanations.map((explanation, index) => {
          const text = this.#textOf(explanation) // empty if no transaction uses this register
          return text === '' ? '' : html`<p>${labels[index]}${text}</p>`
        })}</div></li>`
  }

  #textOf(explanation: Explanation): string {
    const { t } = this.language
    if (explanation.type === 'order') return explanation.clients.join(' → ')
    return explanation.dependencies
      .map(({ type, from, to, on }) => {
        const reason = type === 'realtime' ? 'hadEnded' : type === 'wr' ? 'isSeen' : 'doesNotSee'
        const [first, second] = [from, to].map(index => this.values.history[index]!.client) as [string, string]
        return t(transactionMessages[reason], { first, second, value: `${on?.key} = ${on?.element}` })
      })
      .join(' ')
  }
}
