// This error reports an invalid <swarm-lab> attribute or link field.

export class InvalidAttributeError extends Error {
  override readonly name = 'InvalidAttributeError'

  constructor(attribute: string, problem: string) {
    super(`${attribute}: ${problem}`)
  }
}
