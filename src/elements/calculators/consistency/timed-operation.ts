// Defines the fields shared by all operations on the time axis. Times are unitless.

export const timeMax = 24
export const clients = ['Ana', 'Ben', 'Cleo'] as const

export interface TimedOperation {
  readonly client: string
  readonly start: number
  readonly end: number
}
