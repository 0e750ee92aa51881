// What a player of the DHT challenge sees. Only after a move does it say which choice was closest, or that a node has crashed.

import type { Candidate } from '../../../protocols/kademlia/lookup.ts'
import { sharedPrefixLength } from '../../../protocols/kademlia/routing-table.ts'
import { idOf } from '../../../protocols/shared/distributed-hash-tables/hashed-id.ts'
import { characterWidth, fitText } from '../../activities/fit-text.ts'
import type { Card, Choice, Code, Fact, Feedback } from '../card.ts'
import type { NameContext } from '../challenge.ts'
import { bitsOf } from './network.ts'
import { type DhtParts, requestsMax } from './rules.ts'
import type { DhtSeat, Query, Search } from './seat.ts'

type Move = DhtParts['move']

interface Context extends NameContext {
  nameOfNode(node: Candidate): string
}

/** A longer name would take a whole row of buttons. */
const nameWidthMax = 14.5 * characterWidth
const pathLinesMax = 7

export function cardOf(seat: DhtSeat, names: NameContext): Card<Move> {
  const { t, nameOf } = names
  const { search, step } = seat
  const nameOfNode = ({ peer }: Candidate) => fitText(nameOf(seat.network.seatOf(peer)), nameWidthMax)
  const context = { ...names, nameOfNode }
  const common = { goal: t('Find each key with few requests.'), notes: notesOf(seat, context) }
  if (search === undefined) return { ...common, question: t('Your node is answering requests.') }
  if (step.type === 'over') return { ...common, question: summaryOf(seat, context) }
  if (seat.isSearching) return { ...common, ...decisionOf(seat, search, context) }
  return {
    ...common,
    facts: search.queries.length === 0 ? [] : [pathOf(search, context)],
    question: endingOf(search, context),
    choices: seat.mustContinue ? [{ label: t('Continue'), move: { type: 'continue' }, isSecondary: true }] : [],
  }
}

function decisionOf(seat: DhtSeat, search: Search, context: Context): Omit<Card<Move>, 'goal'> {
  const { t, nameOfNode } = context
  const pending = seat.isWaiting ? search.queries.at(-1) : undefined
  const choices = (pending?.offered ?? seat.offered)
    .map(node => ({ node, number: seat.network.seatOf(node.peer) }))
    .sort((left, right) => left.number - right.number) // A seat's number says nothing about its ID.
    .map(
      ({ node, number }): Choice<Move> => ({
        label: nameOfNode(node),
        hint: { text: bitsOf(node.peer) },
        move: { type: 'ask', seat: number },
        isChosen: node === pending?.asked,
      }),
    )
  return {
    role: t('Request {number}', { number: search.queries.length + (pending ? 0 : 1) }),
    question: t('Who do you ask for key {key}?', { key: bitsOf(search.key).replace(' ', '\u00a0') }),
    choices: [...choices, { label: t('Give up'), move: { type: 'giveUp' }, isSecondary: true }],
    feedback: feedbackOf(seat, search, context),
  }
}

function feedbackOf({ searches }: DhtSeat, search: Search, context: Context): Feedback | null {
  const { t, nameOfNode } = context
  const query = search.queries.at(-1)
  if (query === undefined) {
    const previous = searches.at(-2)
    if (previous === undefined) return null
    const text = previous.isFound
      ? t('You found the last key with {count, plural, one {# request} other {# requests}}. Here is a new one.', {
          count: previous.queries.length,
        })
      : t('You did not find the last key. Here is a new one.')
    return { tone: 'neutral', text }
  }
  const name = nameOfNode(query.asked)
  if (query.asked.status === 'asked') return { tone: 'neutral', text: t('Waiting for {name}…', { name }) }
  const isSilent = query.asked.status === 'silent'
  const reply = isSilent
    ? t('The request to {name} timed out.', { name })
    : t('{name} doesn’t have it, and names {count, plural, =0 {no new nodes} one {# new node} other {# new nodes}}.', {
        name,
        count: search.lookup.candidates.length - query.knownBefore,
      })
  const tone = query.asked !== query.offered[0] ? 'bad' : isSilent ? 'neutral' : 'good'
  return { tone, text: `${reply} ${reviewOf(query, search, context)}` }
}

function reviewOf({ asked, offered }: Query, { key }: Search, { t, nameOfNode }: Context): string {
  const [closest = asked] = offered
  const values = { name: nameOfNode(closest), best: sharedBitsOf(closest, key), count: sharedBitsOf(asked, key) }
  if (asked === closest)
    return t(
      'You chose the closest ID, which matches {count, plural, one {# leading bit} other {# leading bits}} of the key.',
      values,
    )
  return values.best > values.count
    ? t(
        '{name} was closer, matching {best, plural, one {# leading bit} other {# leading bits}} instead of {count}.',
        values,
      )
    : t('{name} was closer: where the two IDs first differ, that one matches the key.', values)
}

function endingOf({ isFound, hasGivenUp, queries }: Search, { t, nameOfNode }: Context): string {
  const count = queries.length
  const last = queries.at(-1)
  if (isFound && last !== undefined)
    return t('{name} has the value. You found it with {count, plural, one {# request} other {# requests}}.', {
      name: nameOfNode(last.asked),
      count,
    })
  if (hasGivenUp) return t('You gave up on this key.')
  return count === requestsMax
    ? t('You have used all {count} requests.', { count })
    : t('You know no other node to ask.')
}

/** The highlighted prefix grows from line to line, which is why lookups are short. */
function pathOf({ key, queries }: Search, { t, nameOfNode }: Context): Fact {
  const lineOf = ({ asked }: Query): Code => {
    const name = nameOfNode(asked)
    const shared = sharedBitsOf(asked, key)
    return {
      text: `${bitsOf(asked.peer)} ${asked.status === 'silent' ? t('{name} (timeout)', { name }) : name}`,
      marked: shared > bitsOf(key).indexOf(' ') ? shared + 1 : shared,
    }
  }
  const skipped = queries.length > pathLinesMax ? [{ text: '…' }] : []
  return {
    type: 'code',
    label: t('Your requests for key {key}', { key: bitsOf(key) }),
    lines: [...skipped, ...queries.slice(-pathLinesMax).map(lineOf)],
  }
}

function notesOf({ searches, askers }: DhtSeat, { t, nameOf }: Context): string[] {
  const score = searches.reduce((sum, { isFound, queries }) => sum + (isFound ? requestsMax : 0) - queries.length, 0)
  const asker = askers.at(-1)
  const scoreNote = t('Your score: {score}', { score })
  if (asker === undefined) return [scoreNote]
  const values = { name: fitText(nameOf(asker), nameWidthMax), count: askers.length }
  return [
    t('Your node answered {name} ({count, plural, one {# request} other {# requests}} in all).', values),
    scoreNote,
  ]
}

const summaryOf = ({ searches }: DhtSeat, { t }: Context): string =>
  t(
    'You found {found} of {keys, plural, one {# key} other {# keys}}, and sent {count, plural, one {# request} other {# requests}}.',
    {
      found: searches.filter(({ isFound }) => isFound).length,
      keys: searches.length,
      count: searches.reduce((sum, { queries }) => sum + queries.length, 0),
    },
  )

const sharedBitsOf = ({ id }: Candidate, key: string): number => sharedPrefixLength(id, idOf(key))
