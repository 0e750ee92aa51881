// Texts of <swarm-vote>: a vote among the laptops of a class.

export interface VoteTexts {
  readonly title: string
  readonly hint: string
  readonly noRoom: string
  readonly yourName: string
  readonly takePart: string
  readonly joining: string
  readonly failed: (reason: string) => string
  readonly question: string
  readonly options: string
  readonly optionsHint: string
  readonly yes: string
  readonly no: string
  readonly isSecret: string
  /** What closed ballots hide, and what they do not hide. */
  readonly secretHint: string
  readonly practice: string
  readonly practiceHint: string
  readonly traitors: (names: string) => string
  readonly traitorsFailed: string
  readonly voters: string
  readonly alone: string
  /** How many laptops may lie without changing the result. */
  readonly tolerance: (liars: number) => string
  readonly start: string
  readonly starting: string
  readonly notStarted: string
  readonly tooManyOptions: (max: number) => string
  readonly optionTooLong: (option: string) => string
  /** Of a second element with the same room and question. */
  readonly duplicate: string
  readonly busy: (names: string) => string
  readonly vote: string
  readonly sending: string
  readonly unconfirmed: string
  readonly yourChoice: (option: string) => string
  readonly voted: (count: number, all: number) => string
  readonly missing: (names: string) => string
  readonly opening: string
  readonly stalled: (present: number, needed: number) => string
  readonly countWithout: string
  readonly countWithoutHint: (chair: string) => string
  readonly startedBefore: string
  readonly askToVote: string
  readonly asked: (chair: string) => string
  readonly chairIsAway: (chair: string) => string
  readonly admit: (name: string) => string
  readonly wins: (option: string, votes: number, all: number) => string
  readonly tie: (options: string) => string
  readonly nothingCounted: string
  readonly unopenedCount: (count: number, ballots: number) => string
  readonly endedEarly: (missing: number, voters: number) => string
  readonly whoChoseWhat: string
  readonly noBallot: string
  readonly unopened: string
  readonly impersonated: string
  readonly contradiction: (names: string) => string
  readonly save: string
  readonly fileName: string
  readonly checkCode: (code: string) => string
  readonly checkCodeHint: string
  readonly another: string
  readonly leave: string
  readonly checkFile: string
  readonly checkFileHint: string
  readonly chooseFile: string
  readonly genuine: string
  readonly rejected: string
  readonly problems: {
    readonly unreadable: string
    readonly roll: string
    readonly committee: string
    readonly unfinished: string
    readonly forged: (name: string) => string
    readonly changed: (field: string) => string
  }
}
