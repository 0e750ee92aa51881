// Records whose fields a stranger has named. V8 stores fields that are integers in an array: `{ 1023: 0, 2575: 0 }` takes 15 kB when
// it is built field by field (test/security/member/integer-keys.test.ts).

const arrayIndexMax = 2 ** 32 - 2

/** `Object.fromEntries`, in memory that is proportional to the number of fields. */
export function recordFrom<Value>(entries: readonly (readonly [string, Value])[]): Record<string, Value> {
  const record = {}
  for (const [field, value] of entries) setField(record, field, value)
  return record
}

export function setField(record: Record<string, unknown>, field: string, value: unknown): void {
  keepSparse(record, field)
  if (field !== '__proto__') record[field] = value
  else Object.defineProperty(record, field, { value, configurable: true, enumerable: true, writable: true })
}

/** If the field may be an integer, makes V8 use a hash table, as it does for each object that has had a very large index. */
export function keepSparse(record: Record<string, unknown>, field: string): void {
  const first = field.charCodeAt(0)
  const beginsWithDigit = first >= 0x30 && first <= 0x39
  if (!beginsWithDigit || arrayIndexMax in record) return
  record[arrayIndexMax] = null
  delete record[arrayIndexMax]
}
