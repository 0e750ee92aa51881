// The eight fallacies as mutants of the photo wall, two that mishandle late photos, and one that forgets a “no”.

import type { Mutant } from '../../lab/define-lab.ts'
import { fallacies, type PhotoWallDecisions } from './decision-functions.ts'
import type { PhotoWallOptions } from './protocol.ts'

export const mutants: readonly Mutant<PhotoWallOptions, PhotoWallDecisions>[] = [
  {
    name: 'believesInReliableNetworks',
    description: 'Asks each laptop once.',
    breaks: 'R1',
    scenario: 'believe-nothing',
    decisions: fallacies.reliable,
  },
  {
    name: 'believesThatLatencyIsZero',
    description: 'Waits for each photo before it asks for the next one.',
    breaks: 'R2',
    scenario: 'believe-nothing',
    decisions: fallacies.noLatency,
  },
  {
    name: 'believesThatBandwidthIsInfinite',
    description: 'Asks for photos in full size.',
    breaks: 'R3',
    scenario: 'believe-nothing',
    decisions: fallacies.endlessBandwidth,
  },
  {
    name: 'believesInSecureNetworks',
    description: 'Takes each photo for what its sender says.',
    breaks: 'R4',
    scenario: 'believe-nothing',
    decisions: fallacies.secure,
  },
  {
    name: 'believesThatTopologyIsFixed',
    description: 'Asks only those who were there at the beginning.',
    breaks: 'R1',
    scenario: 'believe-nothing',
    decisions: fallacies.fixedTopology,
  },
  {
    name: 'believesInOneAdministrator',
    description: 'Takes a “no” for a fault, and asks again.',
    breaks: 'R5',
    scenario: 'believe-nothing',
    decisions: fallacies.oneAdministrator,
  },
  {
    name: 'believesThatTransportIsFree',
    description: 'Gets all photos again each time, also those that it has.',
    breaks: 'R6',
    scenario: 'believe-nothing',
    decisions: fallacies.noCost,
  },
  {
    name: 'believesInEqualComputers',
    description: 'Shows nothing until all photos are there.',
    breaks: 'R7',
    scenario: 'believe-nothing',
    decisions: fallacies.homogeneous,
  },
  {
    name: 'hangsOlderPhotos',
    description: 'Hangs the photo that arrives last, even if it is older.',
    breaks: 'R9',
    demonstration: { scenario: 'photos-arrive-late' },
    decisions: { isNewer: (version, versionOnWall) => version !== versionOnWall },
  },
  {
    name: 'hangsPhotosAfterNo',
    description: 'Hangs a photo that arrives after the “no” of its owner.',
    breaks: 'R10',
    demonstration: { scenario: 'photos-arrive-late' },
    decisions: { isAllowed: () => true },
  },
  {
    name: 'forgetsItsNo',
    description: 'A laptop does not save its “no”, and shows its photo again after a restart.',
    breaks: 'R11',
    demonstration: { scenario: 'busy-wall', seed: 9, hasRandomFaults: true },
    decisions: { isNoSaved: () => false },
  },
]
