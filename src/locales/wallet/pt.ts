// Portuguese texts of <swarm-wallet>.

import type { WalletTexts } from './texts.ts'

export const pt: WalletTexts = {
  title: 'Seu minerador e suas moedas',
  mining: hashesPerSecond => `Este computador tenta ${hashesPerSecond} hashes por segundo.`,
  throttled: 'Ele trabalha menos enquanto a página está oculta ou a bateria está em uso.',
  stopped: 'Este computador não minera.',
  stop: 'Parar de minerar',
  resume: 'Começar a minerar',
  participant: 'Quem',
  shareOfWork: blocks => (blocks < 2 ? 'Blocos encontrados' : `Encontrou dos últimos ${blocks} blocos`),
  coins: 'Moedas',
  away: 'ausente',
  payee: 'Pagar a',
  amount: 'Moedas',
  pay: 'Pagar',
  refused: 'Não foi pago: você tem poucas moedas.',
  payment: (amount, payee) => `${amount} a ${payee}`,
  waits: 'espera um bloco',
  confirmed: blocks => (blocks === 1 ? 'no bloco mais novo' : `confirmado por ${blocks} blocos`),
  undone: 'nunca aconteceu: as moedas foram gastas de outro modo',
  joining: 'Seu minerador começa em um momento.',
}
