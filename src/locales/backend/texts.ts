// Texts of <swarm-live-cluster>: running a lab on the peers of a room.

export type ClusterOperation = 'join' | 'restart'

export interface BackendTexts {
  readonly title: string
  /** Shown before joining. */
  readonly introduction: string
  readonly joining: string
  readonly participantCount: (participants: number) => string
  readonly you: string
  readonly unnamed: string
  readonly notHosted: string
  readonly hostsNothing: string
  readonly nodesByParticipant: string
  readonly room: string
  readonly liveHint: string
  readonly showLiveRun: string
  readonly showPreviousRun: string
  readonly restart: string
  readonly restartHint: string
  readonly confirmRestart: (participants: number) => string
  readonly cancel: string
  readonly recordingFull: string
  /** Shown after leaving. */
  readonly left: string
  readonly runProblem: string
  readonly failed: Readonly<Record<ClusterOperation, string>>
  readonly tooManyNodes: Readonly<Record<ClusterOperation, (nodesMax: number) => string>>
  readonly error: string
}
