// The parts of <swarm-vote> that need PBFT and cryptography. They load when the first peer has joined.

export { PbftRounds } from './pbft-rounds.ts'
export { awaitsOwnBallot, isOver, startCaption, voteCaption } from './vote-caption.ts'
export { BallotQueue, VotePeer } from './vote-peer.ts'
