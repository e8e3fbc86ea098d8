/**
 * GetTelemetrySubscriptions: returns the metrics that a client must push, and the push interval (KIP-714).
 */
import { api, array, boolean, int8, int16, int32, string, struct, uuid } from '../schema.ts';

export const getTelemetrySubscriptionsApi = api({
  key: 71,
  name: 'GetTelemetrySubscriptions',
  versions: [0, 0],
  flexible: 0,
  request: struct({
    // The zero UUID in the first request. The response assigns an ID.
    clientInstanceId: uuid(),
  }),
  response: struct({
    throttleTimeMs: int32(),
    errorCode: int16(),
    clientInstanceId: uuid(),
    subscriptionId: int32(),
    acceptedCompressionTypes: array(int8()),
    pushIntervalMs: int32(),
    telemetryMaxBytes: int32(),
    deltaTemporality: boolean(),
    // Metric name prefixes, or `*` for all metrics.
    requestedMetrics: array(string()),
  }),
});
