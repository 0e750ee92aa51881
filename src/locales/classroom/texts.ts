// Texts of <swarm-classroom>: live classes.

type StudentRole = 'client' | 'adversary' | 'traitor' | 'miner'

export interface ClassroomTexts {
  readonly title: string
  readonly introduction: string
  readonly start: string
  readonly beginsWith: (labTitle: string) => string
  readonly join: string
  readonly classCode: string
  readonly badClassCode: string
  readonly recover: string
  readonly recoverHint: string
  readonly recoveryCode: string
  readonly badRecoveryCode: string
  readonly joining: string
  readonly failed: (reason: string) => string
  readonly leave: string
  readonly leaveHint: string
  readonly confirmLeave: string
  readonly openLab: (labTitle: string) => string
  /** For names such as `Otter 47`. */
  readonly animals: readonly string[]

  // For the lecturer
  readonly howToJoin: string
  readonly orOpen: string
  readonly andType: string
  readonly qrCode: string
  readonly localhostHint: string
  readonly studentCount: (students: number) => string
  readonly showClassCode: string
  readonly hideClassCode: string
  readonly showRecoveryCode: string
  readonly recoveryCodeHint: string
  readonly lab: string
  readonly chooseLab: string
  readonly followHint: string
  readonly runOnDevices: string
  readonly restartRun: string
  readonly restartHint: string
  readonly confirmRestart: string
  readonly endRun: string
  readonly nodes: string
  readonly starting: string
  readonly migrating: string
  readonly onDevices: string
  readonly allArePaused: string
  readonly recordingIsFull: string
  readonly saveFullRecording: string
  readonly mayExplore: string
  readonly lecturer: string
  readonly seats: string
  readonly noSeats: string
  readonly cutHint: string
  readonly cutOnlyInRun: string
  readonly cutLeftRight: string
  readonly cutFrontBack: string
  readonly joinAgain: string
  readonly side: (name: string) => string
  readonly hasLeft: string
  readonly isAsleep: string
  readonly hasPredicted: string
  readonly hosts: (nodes: string) => string
  readonly leader: (node: string) => string
  readonly closeLid: string
  readonly openLid: string
  readonly role: string
  readonly noRole: string
  readonly roles: Readonly<Record<StudentRole, string>>
  readonly prediction: string
  readonly question: string
  readonly options: string
  readonly optionsHint: string
  readonly tooManyOptions: (max: number) => string
  readonly optionTooLong: (option: string) => string
  readonly yes: string
  readonly no: string
  readonly ask: string
  readonly predictedCount: (predictions: number, students: number) => string
  readonly showDistribution: string
  readonly markOutcome: string
  readonly continueLesson: string
  readonly save: string
  readonly saveHint: string
  readonly withNames: string
  readonly saveResults: string
  readonly saveReport: string
  readonly saveRecording: string
  readonly savePreviousRecording: string
  readonly fileName: string

  // For students
  readonly yourName: string
  readonly withLecturer: (route: string) => string
  readonly withoutLecturer: string
  readonly alone: string
  readonly searching: (classCode: string) => string
  readonly joiningRun: string
  readonly ownRun: string
  readonly returnToClass: string
  readonly youPredicted: (option: string) => string
  readonly waiting: string
  readonly following: string
  readonly predict: string
  readonly yourPrediction: (option: string) => string
  readonly distribution: string
  readonly happened: string
  readonly roleHints: Readonly<Record<StudentRole, string>>
  readonly hostingHint: (nodes: string) => string
  readonly lidIsClosed: string
  readonly yourSide: (name: string) => string
  readonly lecturerHasPaused: string
  readonly waitingForRestart: string
  readonly runNotFound: string
  readonly runNotOpened: string
  readonly onlyLecturer: string
  readonly runProblem: string
}
