// `JSON.parse` for the text of a peer, protected against hash flooding with strings of digits. V8 interns short strings, and
// hashes those of digits by their value: a megabyte of strings that collide blocks a page of Chromium for a minute.

/** The opening quote of a value, but no key, of two to ten digits after any number of tildes. Each may be escaped. */
const quoteOfDigits = /(?<!\\)"(?=(?:~|\\u007[eE])*(?:\d|\\u003\d){2,10}"(?!\s*:))/g
const prefixedDigits = /^~+\d{2,10}$/

/** The same result as `JSON.parse`: strings of digits get a tilde while they are parsed. Deep nesting may throw a `RangeError`. */
export function parseUntrustedJson(text: string): unknown {
  const prefixed = text.replace(quoteOfDigits, '"~')
  return prefixed === text ? JSON.parse(text) : removePrefixes(JSON.parse(prefixed))
}

function removePrefixes(value: any): unknown {
  if (typeof value === 'string') return prefixedDigits.test(value) ? value.slice(1) : value
  if (Array.isArray(value)) return value.map(removePrefixes)
  if (typeof value === 'object') for (const key in value) value[key] = removePrefixes(value[key])
  return value
}
