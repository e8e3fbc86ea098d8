/** Declares the cluster options that `broker`, `run` and `exec` share. */

/** The options have no defaults, because only those that the user has set override the cluster file. */
export const sharedStartOptions = {
  file: { type: 'string' },
  'no-file': { type: 'boolean' },
  port: { type: 'string' },
  brokers: { type: 'string' },
  topic: { type: 'string', multiple: true },
  schema: { type: 'string', multiple: true },
  set: { type: 'string', multiple: true },
  'fast-rejoin': { type: 'boolean' },
  'no-process-lookup': { type: 'boolean' },
} as const;

/** The options of a temporary cluster. */
export const startOptions = { ...sharedStartOptions, 'schema-registry-port': { type: 'string' } } as const;
