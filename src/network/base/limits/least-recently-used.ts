// Bounded maps and sets that evict their least recently used key. They rely on insertion order.

/** A preferred key is evicted only when all keys are preferred. */
export function setAsLatest<Key, Value>(
  map: Map<Key, Value>,
  key: Key,
  value: Value,
  sizeMax: number,
  isPreferred?: (key: Key) => boolean,
): void {
  map.delete(key)
  if (map.size >= sizeMax) {
    const [oldest] = map.keys()
    const other = isPreferred && [...map.keys()].find(known => !isPreferred(known))
    map.delete(other ?? oldest!)
  }
  map.set(key, value)
}

export function addAsLatest<Key>(set: Set<Key>, key: Key, sizeMax: number): void {
  set.delete(key)
  const [oldest] = set
  if (set.size >= sizeMax) set.delete(oldest!)
  set.add(key)
}
