// The captions of the scenarios in which a fallacy is true, by the scenario with the fault.

export const captionsAtHome: Readonly<Record<string, string>> = {
  'the-network-is-reliable':
    'At home no message is lost, so asking once is enough. In class one question will be lost.',
  'latency-is-zero':
    'At home an answer takes no time, so asking one after the other is fast. In class the laptops will be on another continent.',
  'bandwidth-is-infinite': 'At home photos in full size arrive at once. In class the line will be slow.',
  'the-network-is-secure': 'At home nobody lies, so each photo is what its sender says. In class one laptop will lie.',
  'topology-does-not-change': 'At home all laptops are there from the beginning. In class somebody will come late.',
  'there-is-one-administrator':
    'At home all laptops are yours, and none says “no”. In class somebody else will decide about one.',
  'transport-cost-is-zero':
    'At home it costs nothing to get the same photos again and again. In class the line will be metered.',
  'the-network-is-homogeneous':
    'At home all laptops are equally fast, so waiting for all takes no time. In class an old one will fall asleep.',
}
