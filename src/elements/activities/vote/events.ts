// Declares the DOM event of <swarm-vote>.

export interface VoteEventMap {
  /** `chair` names the peer whose vote is waiting for the visitor's ballot, and is null once none is. */
  readonly 'swarm-ballot-request': CustomEvent<{ readonly chair: string | null }>
}

declare global {
  interface GlobalEventHandlersEventMap extends VoteEventMap {}
}
