// English texts of <swarm-vote>.

import type { VoteTexts } from './texts.ts'

export const en: VoteTexts = {
  title: 'Vote',
  hint: 'The laptops agree on every ballot before they count it.',
  noRoom: 'Join a room to vote.',
  yourName: 'Your name',
  takePart: 'Take part',
  joining: 'Joining…',
  failed: reason => `Could not join: ${reason}`,
  question: 'Question',
  options: 'Options',
  optionsHint: 'Separated by commas. Without any: yes or no.',
  yes: 'Yes',
  no: 'No',
  isSecret: 'Keep the ballots closed until all have voted',
  secretHint:
    'Until then, nobody can see a choice. Then all ballots are opened, with names: everybody can see who chose what.',
  practice: 'Practice with traitors',
  practiceHint:
    'These laptops vote twice: half of the others hear of one ballot, and half of the other. Can they change the result?',
  traitors: names => `For practice only. Traitors: ${names}`,
  traitorsFailed:
    'A traitor sends two different ballots. The honest laptops have agreed to count at most one of them: compare their check codes.',
  voters: 'Who votes with you',
  alone: 'You are alone. Open this page on other laptops, in the same room.',
  tolerance: liars =>
    liars === 0
      ? 'With fewer than four laptops, a single one that lies can spoil the vote.'
      : liars === 1
        ? 'One laptop may lie or fail, and the result still holds.'
        : `${liars} laptops may lie or fail, and the result still holds.`,
  start: 'Start the vote',
  starting: 'Waiting for the others…',
  notStarted: 'The vote did not start. Somebody else is starting one, or still votes. Try again.',
  tooManyOptions: max => `A vote can have ${max} options at most.`,
  optionTooLong: option => `Shorten this option: “${option}”`,
  duplicate: 'This page already shows this vote elsewhere.',
  busy: names =>
    `The vote did not start. Busy with another vote, or invited too often: ${names}. Try again in a minute, or uncheck these names to start without them.`,
  vote: 'Vote',
  sending: 'The others are writing down your ballot.',
  unconfirmed: 'Your ballot was not confirmed. Vote again: only the first one that arrives counts.',
  yourChoice: option => `You chose ${option}.`,
  voted: (count, all) => `${count} of ${all} have voted.`,
  missing: names => `Missing: ${names}`,
  opening: 'The voting is over. The ballots are being opened. The laptops wait about half a minute for missing ones.',
  stalled: (present, needed) =>
    `The vote waits: ${needed} of the laptops that count must be here, and ${present} ${present === 1 ? 'is' : 'are'}. It goes on when they open this page again.`,
  countWithout: 'Count without the missing',
  countWithoutHint: chair => `${chair} started the vote and can end it. Without ${chair}, more than half of you can.`,
  startedBefore: 'This vote began before you came.',
  askToVote: 'Ask to vote',
  asked: chair => `${chair} started the vote, and can admit you.`,
  chairIsAway: chair => `Only ${chair} can admit you, and is not here now.`,
  admit: name => `Let ${name} vote`,
  wins: (option, votes, all) => `${option}, with ${votes} of ${all} votes`,
  tie: options => `A tie between ${options}`,
  nothingCounted: 'No ballot was counted',
  unopenedCount: (count, ballots) => `Ballots that were not opened in time, and do not count: ${count} of ${ballots}.`,
  endedEarly: (missing, voters) =>
    `The voting was ended early. Voters without a recorded ballot: ${missing} of ${voters}.`,
  whoChoseWhat: 'Who chose what',
  noBallot: 'no ballot recorded',
  unopened: 'ballot not opened in time',
  impersonated:
    'You are on the list of voters, but this page does not have your key. Either it was lost, or somebody else can vote in your name. Tell the others.',
  contradiction: names =>
    `There are two conflicting versions of this vote, and both are signed. ${names} signed both: too many laptops lie. Do not trust this vote.`,
  save: 'Save the result',
  fileName: 'vote',
  checkCode: code => `Check code: ${code}`,
  checkCodeHint: 'All who vote see the same code. It is also in the saved file.',
  another: 'Another vote',
  leave: 'Leave this vote',
  checkFile: 'Check a saved result',
  checkFileHint: 'The file contains all ballots and signatures. This works without a network, and years later.',
  chooseFile: 'Choose a file',
  genuine: 'This result is genuine. If somebody doubts who voted, compare the check code.',
  rejected: 'Do not trust this file.',
  problems: {
    unreadable: 'It is not a saved vote, or a part of it is missing.',
    roll: 'The list of voters does not have the signatures of all of them.',
    committee: 'The laptops that counted have not signed this content.',
    unfinished: 'It was saved before the vote ended.',
    forged: name => `${name} has not signed what it says of ${name}.`,
    changed: field => `Somebody has changed the part “${field}”.`,
  },
}
