// Parses the arguments with which a benchmark runs only some of its libraries or parts, or fewer rounds.

/** Giving no name chooses all of them. */
export function choose<Name extends string>(given: readonly string[], names: readonly Name[]): readonly Name[] {
  const unknown = given.find(name => !names.some(known => known === name))
  if (unknown !== undefined) throw new Error(`Unknown name '${unknown}'. Choose from: ${names.join(', ')}`)
  return given.length === 0 ? names : names.filter(name => given.includes(name))
}

export function parseRounds(text: string | undefined): number | undefined {
  if (text === undefined) return undefined
  if (!/^[1-9]\d*$/.test(text)) throw new Error(`--rounds: expected a positive integer, got '${text}'`)
  return Number(text)
}
