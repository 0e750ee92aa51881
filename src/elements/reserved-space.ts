// Holds each element's place in the page until its code has loaded, and keeps it within its column or slide. The autoloader adopts these rules, and the site also
// serves them as `elements.css`, which a page can link to have them from its first paint.

import { slideSelector } from './shared/surroundings.ts'

const tags = (kinds: string): string => kinds.replace(/\S+/g, 'swarm-$&').replaceAll(' ', ', ')

/** A narrow frame stacks its parts, and starts with this height in em. It grows at the bottom if the card has more to say. */
export const narrowHeights = {
  'swarm-gossip': 42,
  'swarm-dht': 44,
  'swarm-document': 42,
  'swarm-proof-of-work': 45,
  'swarm-proof-of-stake': 48,
  'swarm-vote': 45,
}

/** The height of a compact activity's diagram in em, in a wide and in a narrow column. */
export const figureHeights = {
  'swarm-gossip': [23, 21],

  'swarm-dht': [28, 26],

  'swarm-document': [25, 20],

  'swarm-proof-of-work': [23, 20],

  'swarm-proof-of-stake': [20, 20],

  'swarm-vote': [23, 20],
} as const

const activities = Object.keys(narrowHeights).join(', ')
const framed = `${activities}, swarm-lab[slide], ${slideSelector} swarm-lab`
const others = tags('editor board mining double-spend queues consistency transactions availability shard-keys')

/** The caption below the diagram takes 44 px in a wide column, and 77 px in a narrow one. */
function reservedFigureCss([tag, [wideEm, narrowEm]]: [string, readonly [number, number]]): string {
  const wide = 16 * wideEm + 44
  const narrow = 16 * narrowEm + 77
  const height =
    wide > narrow ? `${narrow}px, (100% - 599px) * 999, ${wide}px` : `${wide}px, (600px - 100%) * 999, ${narrow}px`
  return `:where(${tag}[compact]:not(:defined, [challenge]))::before { padding-block-start: clamp(${height}) }`
}

/** Only a frame's height is exact. Padding in percent follows the element's width, which a media query cannot. */
export const reservedSpaceCss = `
:where(swarm-lab, swarm-inspector, ${framed}, ${others}) { inline-size: -moz-available; inline-size: -webkit-fill-available; inline-size: stretch }
:where(:is(${others}):is([slide], ${slideSelector} *)) { max-block-size: 540px; overflow: auto }
:where(:is(swarm-lab, ${framed}, ${others}):not(:defined, [hidden])) { display: block; min-block-size: 480px }
:where(swarm-inspector:not(:defined, [hidden])) { display: block; min-block-size: 448px }
:where(swarm-question:not(:defined, [hidden])) { display: block; margin-block: 1em; padding: 13px 17px 67px; font: 700 medium / 1.5 system-ui }
:where(swarm-question:not(:defined, :has(swarm-choice))) { padding-block-end: 121px }
:where(swarm-choice:not(:defined)) { display: block; margin-block-start: 10px; padding: 10px 13px 10px 37px }
swarm-question:not(:defined) > p { margin: 0 }
swarm-question [slot=explanation] > :first-child { margin-block-start: 0 }
swarm-question [slot=explanation] > :last-child { margin-block-end: 0 }
swarm-question [slot=explanation] { display: var(--swarm-explanation-display, none); font-weight: 400 }
p:has(> swarm-question) + [slot=explanation] { display: none }
:where(swarm-lab:not(:defined, [compact], ${framed})) { min-block-size: 704px }
:where(:is(${framed}):not(:defined))::before {
  content: '';
  display: block;
  padding-block-start: clamp(540px, (600px - 100%) * 999, var(--narrow-height, 800px));
}
${Object.entries(narrowHeights)
  .map(([tag, em]) => `:where(${tag}:not(:defined, [challenge])) { --narrow-height: ${16 * em}px }`)
  .join('\n')}
:where(:is(${activities})[compact]:not(:defined, [challenge])) { min-block-size: 0 }
${Object.entries(figureHeights).map(reservedFigureCss).join('\n')}
:where(:is(${activities}):not(:only-child, [slide], ${slideSelector} *)) { margin-block: 16px }
`
