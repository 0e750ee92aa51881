// The key of the scenarios, with which the request forms begin.

/** Its replicas are n1, n2 and n3, and n4 stands in for them. */
export const train = '8:44'
