// Texts of <swarm-consistency> and <swarm-transactions>: what clients read and write, and the consistency models.

type ConsistencyModel =
  | 'linearizable'
  | 'sequential'
  | 'causal'
  | 'readYourWrites'
  | 'monotonicReads'
  | 'monotonicWrites'
  | 'writesFollowReads'

export interface ConsistencyTexts {
  readonly title: string
  readonly introduction: string
  readonly operations: string
  readonly keys: string
  readonly write: (values: string) => string
  readonly read: (values: string) => string
  readonly allowed: string
  readonly forbidden: string
  readonly allowedCount: (allowed: number, all: number) => string
  /** About the example of each model. */
  readonly whyForbidden: Readonly<Record<ConsistencyModel, string>>
  readonly showExample: string
  readonly showExampleOf: (model: string) => string
  /** Of two models that the reader chooses. */
  readonly comparison: {
    readonly choices: readonly [first: string, second: string]
    readonly show: string
    readonly result: (allowing: string, forbidding: string) => string
  }
  readonly models: Readonly<Record<ConsistencyModel, ModelTexts>>
  readonly eventual: ModelTexts
  readonly transactions: TransactionTexts
}

interface ModelTexts {
  readonly title: string
  readonly says: string
}

interface TransactionTexts {
  readonly title: string
  readonly introduction: string
  readonly regionsTitle: string
  readonly regions: Readonly<
    Record<'neither' | 'linearizable' | 'serializable' | 'both' | 'strictlySerializable', string>
  >
  readonly models: Readonly<Record<'linearizable' | 'serializable' | 'strictlySerializable', ModelTexts>>
  /** Why the first client comes before the second: that one sees what it has written, such as `x = 1`. */
  readonly isSeen: (first: string, second: string, value: string) => string
  readonly doesNotSee: (first: string, second: string, value: string) => string
  readonly hadEnded: (first: string, second: string) => string
}
