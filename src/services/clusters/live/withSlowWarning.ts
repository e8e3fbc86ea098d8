/**
 * Reports a silent cluster long before the request times out, so that users do not mistake stale data for
 * current data.
 */
import { getNetworkUsage } from '../../../client/connection/networkUsage.ts';
import { watchSilence } from '../../../client/connection/watchSilence.ts';
import { type KafkaError, localError } from '../../../client/errors.ts';
import type { ClusterProfile } from '../../../client/model.ts';

const defaultThresholdMs = 5_000;

/** @param onSlow called once if the cluster sends nothing for `thresholdMs`; the request continues */
export async function withSlowWarning<Result>(
  request: Promise<Result>,
  onSlow: (error: KafkaError) => void,
  profile: ClusterProfile,
  thresholdMs = defaultThresholdMs,
): Promise<Result> {
  const cancel = watchSilence(
    thresholdMs,
    () => getNetworkUsage(profile).lastReceivedAtMs,
    () => onSlow(localError('NETWORK', `The cluster has not responded for ${thresholdMs / 1_000} s.`)),
  );
  try {
    return await request;
  } finally {
    cancel();
  }
}
