/**
 * What is shown is taken to be current: an answer that takes too long is a failure to tell, long before its
 * request is given up.
 */
import { type KafkaError, localError } from '../../client/errors.ts';

const defaultThresholdMs = 5_000;

/** @param onSlow called when there is no answer yet, once; the answer may still come */
export async function withSlowWarning<Result>(
  request: Promise<Result>,
  onSlow: (error: KafkaError) => void,
  thresholdMs = defaultThresholdMs,
): Promise<Result> {
  const timer = setTimeout(
    () => onSlow(localError('NETWORK', `The cluster has not answered for ${thresholdMs / 1_000} s.`)),
    thresholdMs,
  );
  try {
    return await request;
  } finally {
    clearTimeout(timer);
  }
}
