// Cuts a range of TypeScript source into numbered lines of tokens, for syntax highlighting.

type TokenKind = 'comment' | 'value' | 'keyword' | 'type' | 'plain'

interface Token {
  readonly text: string
  readonly kind: TokenKind
  readonly hasRun: boolean
}

export interface SourceLine {
  readonly number: number
  /** The columns of indentation, not counting those that all lines of the excerpt share. */
  readonly indent: number
  readonly tokens: readonly Token[]
  readonly hasRun: boolean
}

const keywords =
  'as|break|case|catch|const|continue|default|do|else|export|finally|for|function|if|in|instanceof|keyof|let|new|of|readonly|return|satisfies|switch|throw|try|typeof|void|while|yield'

const tokenPatterns: Readonly<Record<TokenKind, string>> = {
  comment: String.raw`//.*|/\*[^]*?\*/`,
  value: String.raw`'(?:\\.|[^'\\\n])*'|"(?:\\.|[^"\\\n])*"|\x60(?:\\.|[^\x60\\])*\x60|\d[\w.]*|(?:true|false|null|undefined)\b`,
  keyword: String.raw`(?<![^.]\.)(?:${keywords})\b`,
  type: String.raw`[A-Z]\w*`,
  plain: String.raw`[\w$]+|\n *|[^]`,
}
const tokenKinds = Object.keys(tokenPatterns) as TokenKind[]
const tokenPattern = new RegExp(tokenKinds.map(kind => `(${tokenPatterns[kind]})`).join('|'), 'g')

/** The whole lines that overlap a range, preceded by the doc comment directly above them. */
export function sourceLines(
  source: string,
  start: number,
  end: number,
  hasRunAt: (offset: number) => boolean = () => false,
): readonly SourceLine[] {
  const from = startOfComment(source, startOfLine(source, start))
  const excerpt = source.slice(from, `${source}\n`.indexOf('\n', end))
  const lines: Token[][] = [[]]
  for (const match of excerpt.matchAll(tokenPattern)) {
    const kind = tokenKinds.find((_, group) => match[group + 1] !== undefined)!
    const hasRun = kind !== 'comment' && hasRunAt(from + match.index)
    for (const [index, text] of match[0].split('\n').entries()) {
      if (index > 0) lines.push([])
      append(lines.at(-1)!, { text, kind, hasRun })
    }
  }
  const indents = excerpt.split('\n').map(line => line.search(/\S/))
  const sharedIndent = Math.min(...indents.filter(indent => indent >= 0))
  const firstNumber = source.slice(0, from).split('\n').length
  return lines.map((tokens, index) => {
    // A line with only brackets, commas or `else` does no work, so it never counts as having run.
    const hasRun = tokens.some(token => token.hasRun && /[^\s{}()[\],]/.test(token.text.replace(/^else$/, '')))
    return {
      number: firstNumber + index,
      indent: Math.max(0, indents[index]! - sharedIndent),
      tokens: hasRun ? tokens : tokens.map(token => ({ ...token, hasRun })),
      hasRun,
    }
  })
}

/** Drops indentation, and merges neighbors that look the same. */
function append(line: Token[], token: Token): void {
  const last = line.at(-1)
  const text = last === undefined ? token.text.trimStart() : token.text
  if (last?.kind === token.kind && last.hasRun === token.hasRun)
    line[line.length - 1] = { ...last, text: last.text + text }
  else if (text !== '') line.push({ ...token, text })
}

const startOfLine = (source: string, offset: number): number => source.slice(0, offset).lastIndexOf('\n') + 1

function startOfComment(source: string, lineStart: number): number {
  const comment = source.lastIndexOf('/**', lineStart - 1)
  const isDirectlyAbove = comment >= 0 && source.indexOf('*/\n', comment) + 3 === lineStart
  return isDirectlyAbove ? startOfLine(source, comment) : lineStart
}
