// Texts of <swarm-wallet>: mining and paying in a live cluster.

export interface WalletTexts {
  readonly title: string
  readonly mining: (hashesPerSecond: string) => string
  readonly throttled: string
  readonly stopped: string
  readonly stop: string
  readonly resume: string
  readonly participant: string
  readonly shareOfWork: (blocks: number) => string
  readonly coins: string
  readonly away: string
  readonly payee: string
  readonly amount: string
  readonly pay: string
  readonly refused: string
  readonly payment: (amount: string, payee: string) => string
  readonly waits: string
  readonly confirmed: (blocks: number) => string
  readonly undone: string
  /** Before the page has a node. */
  readonly joining: string
}
