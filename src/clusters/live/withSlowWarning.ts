/**
 * Reports a slow response long before the request times out, so that users do not mistake stale data for
 * current data.
 */
import { type KafkaError, localError } from '../../client/errors.ts';

const defaultThresholdMs = 5_000;

/** @param onSlow called once if there is no response after `thresholdMs`; the request continues */
export async function withSlowWarning<Result>(
  request: Promise<Result>,
  onSlow: (error: KafkaError) => void,
  thresholdMs = defaultThresholdMs,
): Promise<Result> {
  const timer = setTimeout(
    () => onSlow(localError('NETWORK', `The cluster has not responded for ${thresholdMs / 1_000} s.`)),
    thresholdMs,
  );
  try {
    return await request;
  } finally {
    clearTimeout(timer);
  }
}
