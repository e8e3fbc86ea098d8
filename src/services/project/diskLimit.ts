/** Chooses the disk limit in the same way for the settings, the command line and the package. */
import type { StorageOptions } from '../../cluster/server/control.ts';

const defaultDiskLimitMebibytes = 10 * 1024;

/** The limits that the user has set, in MiB. */
interface ExplicitLimits {
  readonly diskLimit: number | undefined;
  readonly memoryLimit: number | undefined;
}

/** A memory limit without a disk limit also limits the messages on disk. Existing scripts rely on that. */
export function withDiskLimit(
  storage: StorageOptions,
  { diskLimit, memoryLimit }: ExplicitLimits,
): StorageOptions {
  if (diskLimit === undefined && memoryLimit !== undefined) return storage;
  return { ...storage, limitMebibytes: diskLimit ?? defaultDiskLimitMebibytes };
}
