// The parts of <swarm-vote> that need PBFT and cryptography. They load when the first peer has joined.

export { BallotQueue, VotePeer } from '../../../services/voting/vote-peer.ts'
export { PbftRounds } from './pbft-rounds.ts'
export { awaitsOwnBallot, isOver, startCaption, voteCaption } from './vote-caption.ts'
