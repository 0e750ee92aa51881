// Why an invitation or its answer could not be created or accepted.

export type InvitationErrorCode =
  | 'invalid'
  | 'older-version'
  | 'newer-version'
  | 'forged'
  | 'expired'
  | 'used'
  | 'other-room'
  | 'own'
  | 'not-asked'
  | 'too-many'
  | 'unreachable'

/** Thrown when an invitation or its answer cannot be created or accepted. `code` identifies the cause. */
export class InvitationError extends Error {
  override readonly name = 'InvitationError'
  readonly code: InvitationErrorCode

  constructor(code: InvitationErrorCode, message: string) {
    super(message)
    this.code = code
  }
}
