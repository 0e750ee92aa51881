// English texts of <swarm-live-cluster>.

import type { BackendTexts } from './texts.ts'

export const en: BackendTexts = {
  title: 'Run on real peers',
  introduction:
    'Join this room to run the protocol in several browsers. Its nodes are distributed among the participants, and every page shows the whole cluster. Participants can see each other’s network address.',
  joining: 'Joining the cluster…',
  participantCount: participants =>
    participants === 1 ? 'You are the only participant and host all nodes' : `${participants} participants`,
  you: 'you',
  unnamed: 'Guest',
  notHosted: 'Not hosted',
  hostsNothing: 'hosts no nodes',
  nodesByParticipant: 'Nodes by participant',
  room: 'Room and invitation',
  liveHint: 'Press play to follow the live run. You can look at earlier events while it continues.',
  showLiveRun: 'Show the live run',
  showPreviousRun: 'Show the previous run',
  restart: 'Restart for everyone…',
  restartHint:
    'All nodes start again with empty disks and the current set-up of this lab. The recording of the present run stays on every page.',
  confirmRestart: participants => (participants === 1 ? 'Restart' : `Restart for all ${participants} participants`),
  cancel: 'Cancel',
  recordingFull: 'The recording is full, so new events are not shown. Restart to continue.',
  left: 'You have left the cluster. Its recording stays here, and can be run again in the simulator under “Share”.',
  runProblem:
    'A part of the run has failed, so what is shown may be incomplete. The console of the browser has the details.',
  failed: {
    join: 'Could not join the cluster. Reload the page, or use another room if it fails again. The console of the browser has the details.',
    restart:
      'Could not restart the cluster. Try again, or reload the page. The console of the browser has the details.',
  },
  tooManyNodes: {
    join: nodesMax =>
      `Could not join the cluster: real peers run at most ${nodesMax} nodes. Choose fewer nodes, then leave the room and join it again.`,
    restart: nodesMax => `Could not restart the cluster: real peers run at most ${nodesMax} nodes. Choose fewer nodes.`,
  },
  error: 'An error occurred',
}
