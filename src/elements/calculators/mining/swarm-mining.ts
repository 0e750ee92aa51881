// The <swarm-mining> element.

import { html, nothing, type PropertyValues, type TemplateResult } from 'lit'
import { hashOfHeader } from '../../../algorithms/blockchain/block-header.ts'
import { targetOf } from '../../../algorithms/blockchain/difficulty.ts'
import { msg } from '../../../engine/core/text.ts'
import { MiningPool } from '../../../services/mining/mining-pool.ts'
import { VisibilityController } from '../../shared/visibility-controller.ts'
import { CalculatorElement, calculatorStyles } from '../calculator-element.ts'
import { numberInput } from '../inputs.ts'
import { paymentsInput } from './payments-input.ts'
import { headerToMine, initialChain, type PracticeBlock, problemOf, withPayment } from './practice-chain.ts'
import { miningStyles } from './styles.ts'

/** The base-2 logarithm of the expected number of hashes. The maximum takes about a minute on a laptop. */
const workBits = { min: 8, max: 26 } as const
/** Kept low because the initial blocks are mined before the first render. */
const initialWork = 2 ** 10

const inputs = { difficulty: numberInput(workBits.min, workBits.max, 18), payments: paymentsInput }

type MiningResult =
  | { readonly type: 'found'; readonly index: number; readonly hashes: number; readonly seconds: number }
  | { readonly type: 'stopped' }

interface CurrentSearch {
  readonly index: number
  readonly stop: AbortController
  readonly startedMs: number
  readonly hashes: number
}

const problemMessages = {
  tooLittleWork: msg('Invalid: its hash is above the target.'),
  wrongPreviousHash: msg('Invalid: the previous block’s hash has changed.'),
  invalidAncestor: msg('Invalid: it builds on an invalid block.'),
}

/**
 * Lets the user mine real blocks, and shows that changing an old payment invalidates every later block.
 *
 * @tag swarm-mining
 * @csspart mining
 */
export class SwarmMining extends CalculatorElement<typeof inputs> {
  static override readonly inputs = inputs
  static override readonly styles = [calculatorStyles, miningStyles]
  static override readonly properties = {
    difficulty: { type: String },
    payments: { type: String },
    blocks: { attribute: false },
    chain: { state: true },
    search: { state: true },
    result: { state: true },
  }

  /** From 8 to 26. Mining a block takes 2 to this power hashes on average. Defaults to 18. */
  declare difficulty: string | number | null
  /** The text of each block, as a JSON array of 2 to 6 strings. */
  declare payments: string | null
  /** Consecutive blocks of a real chain, oldest first. The element shows their headers, and lets the user tamper with a copy. @internal */
  declare blocks: readonly PracticeBlock[] | null
  declare private chain: readonly PracticeBlock[]
  declare private search: CurrentSearch | null
  declare private result: MiningResult | null
  readonly #visibility = new VisibilityController(this)

  constructor() {
    super()
    this.blocks = null
    this.chain = []
    this.search = this.result = null
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback()
    this.search?.stop.abort()
  }

  protected override get embeddedValues() {
    return { ...this.values, payments: this.chain.map(({ payment }) => payment) }
  }

  protected override willUpdate(changes: PropertyValues): void {
    super.willUpdate(changes)
    const hasNewChain = changes.has('blocks') || changes.has('payments')
    if (this.#visibility.isHidden || hasNewChain) this.search?.stop.abort()
    if (hasNewChain) this.chain = this.blocks ?? initialChain(this.values.payments, initialWork)
  }

  protected override render(): TemplateResult {
    const { t } = this.language
    const chain = html`<ol>${this.chain.map((_, index) => this.#renderBlock(index))}</ol>
      <p class="number" role="status">${this.#resultText}</p>`
    if (this.blocks !== null)
      return html`<section part="mining" class="copy">
        <p>${t('Edit a block’s payments to see the chain break. This is your own copy, so the real chain does not change.')}</p>
        ${chain}
      </section>`
    return html`<section part="mining" aria-labelledby="title">
      ${this.renderHeading(t('Mine a block yourself'))}
      <p>${t('As in Bitcoin, mining searches for a nonce that puts the block’s hash below the target. Mine the last block, then edit an earlier payment to see which blocks must be mined again.')}</p>
      <label class="difficulty">${t('Difficulty of the next block')}
        <input type="range" min=${workBits.min} max=${workBits.max} .value=${`${this.values.difficulty}`}
          aria-valuetext=${this.#averageHashes} @input=${this.#changeDifficulty} />
        <span class="number quiet">${this.#averageHashes}</span></label>
      ${chain}
    </section>`
  }

  #renderBlock(index: number): TemplateResult {
    const { t } = this.language
    const { payment, header, height, isSelected = false } = this.chain[index]!
    const problem = problemOf(this.chain, index)
    const isSearched = this.search?.index === index
    const isCopy = this.blocks !== null
    const title = height === 0 ? t('Genesis block') : t('Block {number}', { number: height })
    const field = (name: string, value: string | number) => html`<dt>${name}</dt><dd title=${value}>${value}</dd>`
    const otherFields = () => [
      field(t('Merkle root'), header.merkleRoot),
      field(t('Timestamp'), header.time),
      field(t('Target'), (targetOf(header.bits) ?? 0n).toString(16).padStart(64, '0')),
    ]
    return html`<li class=${problem === null ? 'valid' : 'invalid'} aria-current=${isSelected}>
      <h4>${title}</h4>
      <label>${isCopy ? t('Reward and payments') : t('Payment')}
        <input .value=${payment} maxlength="64" autocomplete="off" spellcheck="false" ?disabled=${this.search !== null || height === 0}
          @input=${({ target }: InputEvent) => this.#changePayment(index, (target as HTMLInputElement).value)} /></label>
      <dl>
        ${field(isCopy ? t('Parent hash') : t('Hash of the previous block'), header.previousHash)}
        ${isCopy ? otherFields() : nothing}
        ${field(t('Nonce'), header.nonce)}
        <dt>${t('Hash')}</dt><dd class="hash">${hashOfHeader(header)}</dd>
      </dl>
      <p class="validity" aria-live=${isCopy ? 'polite' : nothing}>${problem === null ? t('Valid') : t(problemMessages[problem])}</p>
      ${
        isSearched
          ? html`<button type="button" @click=${() => this.search?.stop.abort()}>${t('Stop')}</button>
            <p class="number quiet">${this.#progressText}</p>`
          : html`<button type="button" class=${problem === null ? '' : 'primary'} ?disabled=${this.search !== null || height === 0}
              aria-label=${`${t('Mine')}: ${title}`} @click=${() => void this.#mine(index)}>${t('Mine')}</button>`
      }
    </li>`
  }

  get #averageHashes(): string {
    return this.language.t('{count} hashes on average', { count: this.#number(2 ** this.values.difficulty) })
  }

  get #progressText(): string | typeof nothing {
    if (this.search === null) return nothing
    const { hashes, startedMs } = this.search
    const perSecond = (1_000 * hashes) / Math.max(1, performance.now() - startedMs)
    return this.language.t('{hashes} hashes tried, {perSecond} per second', {
      hashes: this.#number(hashes),
      perSecond: this.#number(perSecond),
    })
  }

  get #resultText(): string {
    const { t } = this.language
    if (this.result === null) return ''
    if (this.result.type !== 'found') return t('Stopped.')
    const { index, hashes, seconds } = this.result
    return t('Block {block} found after {hashes} hashes, in {seconds} seconds.', {
      block: this.chain[index]?.height ?? 0,
      hashes: this.#number(hashes),
      seconds: this.#number(seconds, 1),
    })
  }

  #number(value: number, digits = 0): string {
    return value.toLocaleString(this.language.code, { maximumFractionDigits: digits })
  }

  readonly #changeDifficulty = ({ target }: Event): void => {
    this.change({ difficulty: (target as HTMLInputElement).valueAsNumber })
  }

  #changePayment(index: number, payment: string): void {
    this.chain = withPayment(this.chain, index, payment, this.blocks?.[index])
    this.result = null
  }

  async #mine(index: number): Promise<void> {
    const stop = new AbortController()
    const startedMs = performance.now()
    this.result = null
    this.search = { index, stop, startedMs, hashes: 0 }
    const onProgress = (hashes: number) => {
      this.search = { index, stop, startedMs, hashes }
    }
    const pool = new MiningPool()
    try {
      const work = this.blocks === null ? 2 ** this.values.difficulty : undefined
      const header = await pool.mine(headerToMine(this.chain, index, work), {
        signal: stop.signal,
        onProgress,
      })
      if (header !== null) this.chain = this.chain.with(index, { ...this.chain[index]!, header })
      const seconds = (performance.now() - startedMs) / 1_000
      this.result =
        header === null ? { type: 'stopped' } : { type: 'found', index, hashes: this.search.hashes, seconds }
    } finally {
      pool.close()
      this.search = null
    }
  }
}
