/**
 * Detects a share group's dead letter that has no copy of its original (KIP-1191). Publishing it would send a
 * tombstone instead of the failed message.
 */
import { LineError } from '../lineError.ts';
import type { RecordHeader } from '../message.ts';
import { readFailureOrigin, shareGroupPrefix } from './readFailure.ts';

interface Candidate {
  readonly key?: Uint8Array | null | undefined;
  readonly value: Uint8Array | null;
  readonly headers?: readonly RecordHeader[] | undefined;
}

/** Returns undefined for any other message. A key with a null value is the copy of a real tombstone. */
export function findEmptyDeadLetterError(
  { key, value, headers }: Candidate,
  line = 1,
): LineError | undefined {
  if (value !== null || key?.length) return undefined;
  const brokerHeaders = headers?.filter((header) => header.key.startsWith(shareGroupPrefix)) ?? [];
  if (brokerHeaders.length === 0) return undefined;
  const origin = readFailureOrigin('', brokerHeaders);
  return new LineError(
    line,
    'This dead letter has no key and no value. Publish its original instead: topic {0}, partition {1}, offset {2}.',
    origin?.topic ?? '?',
    origin?.partition ?? '?',
    origin?.offset ?? '?',
  );
}
