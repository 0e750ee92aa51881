// English texts of <swarm-wallet>.

import type { WalletTexts } from './texts.ts'

export const en: WalletTexts = {
  title: 'Your miner and your coins',
  mining: hashesPerSecond => `This computer tries ${hashesPerSecond} hashes per second.`,
  throttled: 'It works less while the page is hidden or the battery is in use.',
  stopped: 'This computer does not mine.',
  stop: 'Stop mining',
  resume: 'Start mining',
  participant: 'Who',
  shareOfWork: blocks => (blocks < 2 ? 'Blocks found' : `Found of the last ${blocks} blocks`),
  coins: 'Coins',
  away: 'away',
  payee: 'Pay to',
  amount: 'Coins',
  pay: 'Pay',
  refused: 'Not paid: you have too few coins.',
  payment: (amount, payee) => `${amount} to ${payee}`,
  waits: 'waits for a block',
  confirmed: blocks => (blocks === 1 ? 'in the newest block' : `confirmed by ${blocks} blocks`),
  undone: 'never happened: the coins are spent otherwise',
  joining: 'Your miner starts in a moment.',
}
