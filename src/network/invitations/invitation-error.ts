// Why an invitation or its answer could not be created or accepted.

export type InvitationErrorCode =
  | 'garbled'
  | 'olderVersion'
  | 'newerVersion'
  | 'forged'
  | 'expired'
  | 'used'
  | 'otherRoom'
  | 'own'
  | 'notAsked'
  | 'tooMany'
  | 'noWay'

/** Thrown when an invitation or its answer cannot be created or accepted. `code` identifies the cause. */
export class InvitationError extends Error {
  override readonly name = 'InvitationError'
  readonly code: InvitationErrorCode

  constructor(code: InvitationErrorCode, reason: string) {
    super(reason)
    this.code = code
  }
}
