/**
 * Thrown if the data directory is or becomes unusable. The message is for the user, with the reason first and
 * then the directory.
 */
import { BrokerCountError, RecoveryError } from '../../broker/storage/storage.ts';

export class StorageError extends Error {
  override readonly name = 'StorageError';
  /** A system error code such as ENOSPC, or EBUSY if another process has locked the directory. */
  readonly code: string;
  /** Set if the stored data belongs to another number of brokers. */
  storedBrokerCount: number | undefined;

  constructor(code: string, message: string) {
    super(message);
    this.code = code;
  }

  /** @param reason a sentence; it comes first because a tree view may truncate the long path */
  static withReason(directory: string, code: string, reason: string): StorageError {
    return new StorageError(code, `${reason} (${directory})`);
  }

  /** Converts a file system error or a `RecoveryError` in `directory` to a `StorageError`. */
  static from(directory: string, error: unknown): StorageError {
    if (error instanceof StorageError) return error;
    if (error instanceof RecoveryError) {
      const converted = StorageError.withReason(directory, 'EINVAL', error.message);
      if (error instanceof BrokerCountError) converted.storedBrokerCount = error.storedCount;
      return converted;
    }
    const { code = 'EIO', message } = error as NodeJS.ErrnoException;
    return StorageError.withReason(directory, code, messagesByErrorCode[code] ?? message);
  }
}

const scannerHint = 'Start the cluster again, or exclude the directory from scanning.';
const messagesByErrorCode: Readonly<Record<string, string>> = {
  ENOSPC: 'The disk is full.',
  EDQUOT: 'The disk quota is exceeded.',
  EACCES: 'Eddy has no permission to write to the data directory.',
  EPERM: `Eddy has no permission to write to the data directory, or a virus scanner is using a file in it. ${scannerHint}`,
  EBUSY: `Another program, such as a virus scanner, is using a file in the data directory. ${scannerHint}`,
  ENOENT: 'The data directory or a file in it does not exist and cannot be created.',
  EEXIST: 'The path of the data directory is a file.',
  ENOTDIR: 'A parent of the data directory is a file, not a folder.',
  EROFS: 'The data directory is on a read-only file system.',
  EMFILE: 'Too many files are open.',
};
