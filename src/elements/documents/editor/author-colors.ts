// CodeMirror extension that colors text by the yjs client that inserted it.

import type { Extension, Range } from '@codemirror/state'
import { Decoration, type DecorationSet, EditorView } from '@codemirror/view'
import type { Text } from 'yjs'

export interface AuthorLook {
  readonly name: string
  /** A class that sets `--hue`. */
  readonly hue: string
}

export type AuthorLookOf = (client: number) => AuthorLook | undefined

/** `currentLooks` is called on every update of the view, and returns null to color nothing. */
export const authorColors = (text: Text, currentLooks: () => AuthorLookOf | null): Extension =>
  EditorView.decorations.of(view => {
    const lookOf = currentLooks()
    return lookOf === null ? Decoration.none : marksIn(view, text, lookOf)
  })

function marksIn({ viewport }: EditorView, text: Text, lookOf: AuthorLookOf): DecorationSet {
  const runs: { readonly look: AuthorLook | undefined; readonly from: number; to: number }[] = []
  for (let item = text._start, from = 0; item !== null && from < viewport.to; item = item.right) {
    if (item.deleted || !item.countable) continue
    const to = Math.min(from + item.length, viewport.to)
    if (to > viewport.from) {
      const [look, last] = [lookOf(item.id.client), runs.at(-1)]
      if (last !== undefined && last.look?.hue === look?.hue && last.look?.name === look?.name) last.to = to
      else runs.push({ look, from, to })
    }
    from = to
  }
  return Decoration.set(
    runs.flatMap(({ look, from, to }): Range<Decoration>[] =>
      look ? [Decoration.mark({ class: `written ${look.hue}`, attributes: { title: look.name } }).range(from, to)] : [],
    ),
  )
}
