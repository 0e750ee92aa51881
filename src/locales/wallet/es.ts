// Spanish texts of <swarm-wallet>.

import type { WalletTexts } from './texts.ts'

export const es: WalletTexts = {
  title: 'Tu minero y tus monedas',
  mining: hashesPerSecond => `Este ordenador prueba ${hashesPerSecond} hashes por segundo.`,
  throttled: 'Trabaja menos mientras la página está oculta o se usa la batería.',
  stopped: 'Este ordenador no mina.',
  stop: 'Dejar de minar',
  resume: 'Empezar a minar',
  participant: 'Quién',
  shareOfWork: blocks => (blocks < 2 ? 'Bloques encontrados' : `Encontró de los últimos ${blocks} bloques`),
  coins: 'Monedas',
  away: 'ausente',
  payee: 'Pagar a',
  amount: 'Monedas',
  pay: 'Pagar',
  refused: 'No se pagó: tienes muy pocas monedas.',
  payment: (amount, payee) => `${amount} a ${payee}`,
  waits: 'espera un bloque',
  confirmed: blocks => (blocks === 1 ? 'en el bloque más nuevo' : `confirmado por ${blocks} bloques`),
  undone: 'nunca ocurrió: las monedas se gastaron de otro modo',
  joining: 'Tu minero empieza en un momento.',
}
