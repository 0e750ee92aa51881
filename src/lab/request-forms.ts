// A request form defines the fields that a reader fills in, the request that they produce, and how to describe the
// response.

import type { PeerId } from '../engine/core/ids.ts'
import type { ProtocolSchema, Request } from '../engine/core/protocol.ts'
import type { Fields, RecordOf } from '../engine/core/schema.ts'
import type { Text } from '../engine/core/text.ts'

export interface RequestForm<V extends ProtocolSchema = any, Node = any, F extends Fields = any> {
  readonly fields: F
  /** The initial field values. Other fields start empty. */
  readonly defaults?: Partial<RecordOf<F>>
  /** Text fields that must not be blank. */
  readonly requiredFields?: readonly string[]
  /** A text field to prefill with the reader's name, if the page knows it. */
  readonly nameField?: string
  /** By default text is trimmed, because phone keyboards add a space after each word. */
  readonly keepsSpaces?: true
  /** `node` is the state of the node that will receive the request. */
  requestFor(values: RecordOf<F>, node: Node | undefined): Request<V>
  /**
   * Return null to show the raw response, which is the default. Expect any value that the schema allows. The description
   * stays on screen as the run continues, so `node` is the responder's current state, or undefined while it is down.
   */
  describeResponse?(response: unknown, values: RecordOf<F>, node: Node | undefined): AnswerDescription | null
  /** For requests that only the leader serves, returns the node that this node believes is the leader. */
  leaderKnownTo?(node: Node, self: PeerId): PeerId | null
}

export interface AnswerDescription {
  readonly sentence: Text
  /** True if the response is a rejection or another negative result. */
  readonly isNegative?: true
}

export type RequestForms = { readonly [name: string]: RequestForm }

/** Generates forms from a protocol's request schemas. They keep spaces, since a request may be inserting one. */
export const formsOfRequests = (
  { requests }: ProtocolSchema,
  names: readonly string[] = Object.keys(requests),
): RequestForms =>
  Object.fromEntries(
    names.map(type => [
      type,
      {
        fields: requests[type]!.request as Fields,
        keepsSpaces: true,
        requestFor: values => ({ type, ...values }) as Request<any>,
      },
    ]),
  )
