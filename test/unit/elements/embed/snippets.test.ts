// Embed code escapes its values, keeps secrets out of query strings, and recognizes addresses that readers cannot reach.

import { expect, test } from 'vitest'
import {
  frameUrl,
  iframeCode,
  isPrivateAddress,
  loaderCode,
  selfHostedRoots,
  tagCode,
} from '../../../../src/elements/embed/snippets.ts'

test.each([
  'localhost:8080',
  '127.0.0.1',
  '10.1.2.3',
  '172.16.0.1',
  '172.31.255.1',
  '192.168.1.20',
  '100.64.0.1',
  '[::1]',
  '[fd00::1]',
  'laptop',
  'laptop.local',
])('%s is private', host => expect(isPrivateAddress(new URL(`http://${host}/`))).toBe(true))

test.each(['school.example', 'localhost.example', '10.example', '172.15.0.1', '172.32.0.1', '[2001:db8::1]'])(
  '%s is public',
  host => expect(isPrivateAddress(new URL(`http://${host}/`))).toBe(false),
)

test('a tag escapes its attributes', () => {
  const widget = {
    tag: 'swarm-vote',
    kind: 'activity' as const,
    title: 'Vote',
    attributes: { question: '"A" <b> & B?', 'no-invite': '' },
  }
  expect(tagCode(widget, { theme: 'dark', language: 'es' })).toBe(
    '<swarm-vote question=\'"A" &lt;b> &amp; B?\' no-invite theme="dark" lang="es"></swarm-vote>',
  )
})

test('a frame’s URL has the room in its fragment', () => {
  const widget = {
    tag: 'swarm-editor',
    kind: 'document' as const,
    title: 'Notes',
    attributes: { document: 'a&b', room: 'secret' },
  }
  expect(frameUrl(new URL('https://school.example/t/'), widget, { theme: '', language: 'en' }).href).toBe(
    'https://school.example/t/demo/embed.html?element=editor&document=a%26b&lang=en#room=secret',
  )
})

test('a value with both kinds of quotes, a blank line or a template tag stays one attribute', () => {
  const widget = {
    tag: 'swarm-dht',
    kind: 'activity' as const,
    title: 'DHT',
    attributes: { entries: `{"it's":\n\n"{{x}} {%"}` },
  }
  expect(tagCode(widget, { theme: '', language: 'en' })).toContain(
    `entries="{&quot;it's&quot;:&#10;&#10;&quot;&#123;{x}} &#123;%&quot;}"`,
  )
})

test('snippets close every tag and have no style attribute, as MDX requires', () => {
  const widget = { tag: 'swarm-dht', kind: 'activity' as const, title: 'DHT', attributes: {} }
  const code =
    loaderCode('/t/', 'wss://school.example/', 'site') + iframeCode(new URL('https://school.example/'), widget)
  expect(code.match(/<(meta|link) [^>]* \/>/g)).toHaveLength(2)
  expect(code).not.toContain('style=')
})

test('a notebook’s snippet is a cell that loads from JupyterLab’s files', () => {
  expect(loaderCode(selfHostedRoots.notebook, '', 'notebook')).toMatch(
    /^%%html\n.*src="\/files\/tabswarm\/elements\.js"/s,
  )
})

test('a caption is plain text in the tag and in a frame’s URL', () => {
  const caption = '<b>{x}</b> *is* 1'
  const widget = { tag: 'swarm-dht', kind: 'activity' as const, title: 'DHT', attributes: { compact: '' }, caption }
  const appearance = { theme: '', language: 'en' } as const
  expect(tagCode(widget, appearance)).toBe(
    '<swarm-dht compact lang="en"><p slot="caption">&lt;b>&#123;x&#125;&lt;/b> &#42;is&#42; 1</p></swarm-dht>',
  )
  expect(frameUrl(new URL('https://school.example/'), widget, appearance).searchParams.get('caption')).toBe(caption)
})
