/** Chooses the limit for a cluster's messages. The memory limit does not apply to a cluster on disk. */

export const defaultDiskLimitMebibytes = 10 * 1024;

export function getLimitMebibytes(options: {
  readonly memoryLimitMebibytes: number;
  readonly storage?: { readonly limitMebibytes?: number | undefined } | undefined;
}): number {
  if (options.storage === undefined) return options.memoryLimitMebibytes;
  return options.storage.limitMebibytes ?? defaultDiskLimitMebibytes;
}
