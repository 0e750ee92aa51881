// The key that the scenarios use, which is also the default in the request forms.

/** Its replicas are n1, n2 and n3, with n4 as the first fallback. */
export const train = '8:44'

/** Trains are named by their departure time. Any other key is the reader's or an author's own, and gets neutral wording. */
export const isTrain = (key: string): boolean => /^\d{1,2}:\d{2}$/.test(key)
