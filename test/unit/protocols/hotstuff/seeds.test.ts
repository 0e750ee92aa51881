// Seeds that once failed.

// @module-tag ci

import { expect, test } from 'vitest'
import lab from '../../../../src/protocols/hotstuff/lab.ts'
import { failuresOfProperty } from '../run-many-seeds.ts'

test.each([
  ['termination', 185, 'a view begins although a partition has dropped the `newView` of a replica that has entered it'],
  ['termination', 440, 'a view begins although its leader has forgotten in a crash who wants it'],
  ['replicas-catch-up', 1395, 'a replica restarts after the last request'],
  ['replicas-catch-up', 1563, 'a replica restarts after the last request'],
])('[%s] seed %i: %s', (property, seed) => expect(failuresOfProperty(lab, property, seed)).toEqual([]))
