/** Builds the records that a worker of Kafka Connect writes. */

export function jsonRecord(key: string | null, value: unknown): { key: Buffer | null; value: Buffer | null } {
  return {
    key: key === null ? null : Buffer.from(key),
    value: value === null ? null : Buffer.from(JSON.stringify(value)),
  };
}

export function statusValue(state: string, fields: object = {}): object {
  return { state, trace: null, worker_id: 'a:8083', generation: 5, ...fields };
}
