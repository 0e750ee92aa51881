// Reports answered questions and solved exercises to the learning record store of a course platform that opened the chapter with the
// launch parameters of xAPI: `endpoint`, `auth`, `actor`, and optionally `registration` and `activity_id`.

import type { Progress } from '../../src/elements/question/events.ts'

export interface RecordStore {
  readonly endpoint: URL
  readonly auth: string
  readonly actor: object
  readonly registration: string | null
  readonly activity: string | null
}

/** Never quotes the value: the page shows the message, and anybody can write a link. */
class LaunchError extends Error {
  override readonly name = 'LaunchError'
}

/**
 * Removes the launch parameters from the address, which every link to a run repeats: they hold the learner's credentials. The
 * entries of the browser's history keep them for a reload. Empty if there are none.
 */
export function takeLaunchQuery(): string {
  const isLaunched = new URLSearchParams(location.search).has('endpoint')
  const launchQuery: string = isLaunched ? location.search : (history.state?.launchQuery ?? '')
  if (launchQuery === '') return ''
  const keep = () => history.replaceState({ launchQuery }, '', `${location.pathname}${location.hash}`)
  keep()
  addEventListener('hashchange', keep)
  return launchQuery
}

/** Null if no course platform opened this page. */
export function recordStoreFrom(parameters: URLSearchParams): RecordStore | null {
  const endpoint = parameters.get('endpoint')
  if (endpoint === null) return null
  return {
    endpoint: parseEndpoint(endpoint),
    auth: parameters.get('auth') ?? '',
    actor: parseActor(parameters.get('actor') ?? ''),
    registration: parameters.get('registration'),
    activity: parameters.get('activity_id'),
  }
}

function parseEndpoint(text: string): URL {
  const address = text.endsWith('/') ? text : `${text}/`
  if (/^https:/.test(address) && URL.canParse(address)) return new URL(address)
  throw new LaunchError('endpoint: expected an https address')
}

function parseActor(text: string): object {
  try {
    const actor: unknown = JSON.parse(text)
    if (typeof actor === 'object' && actor !== null) return actor
  } catch {}
  throw new LaunchError('actor: expected a JSON object')
}

const verbs = { answered: 'answered', solved: 'completed' } as const

function statementOf(progress: Progress, store: RecordStore, page: URL): object {
  const verb = verbs[progress.type]
  const language = document.documentElement.lang
  const chapter = `${page.origin}${page.pathname}`
  return {
    actor: store.actor,
    verb: { id: `http://adlnet.gov/expapi/verbs/${verb}`, display: { en: verb } },
    object: {
      id: `${chapter}#${encodeURIComponent(progress.title)}`,
      definition: { name: { [language]: progress.title } },
    },
    result: { success: progress.isRight },
    context: {
      ...(store.registration !== null && { registration: store.registration }),
      contextActivities: { parent: [{ id: store.activity ?? chapter }] },
    },
  }
}

export async function sendStatement(progress: Progress, store: RecordStore): Promise<void> {
  const response = await fetch(new URL('statements', store.endpoint), {
    method: 'POST',
    headers: { 'Content-Type': 'application/json', 'X-Experience-API-Version': '1.0.3', Authorization: store.auth },
    body: JSON.stringify(statementOf(progress, store, new URL(location.href))),
    keepalive: true, // also while the reader leaves the page
  })
  if (!response.ok) throw new Error(`the course platform answered with status ${response.status}`)
}
