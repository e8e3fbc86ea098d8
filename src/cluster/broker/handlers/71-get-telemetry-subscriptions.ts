/** GetTelemetrySubscriptions: returns the metrics that the client should push (KIP-714). */
import { zeroUuid } from '../../../formats/protocol/bytes.ts';
import { getTelemetrySubscriptionsApi } from '../../../formats/protocol/messages/getTelemetrySubscriptions.ts';
import { ApiError } from '../controller/apiError.ts';
import { unlistedHandler } from './handler.ts';

export const getTelemetrySubscriptions = unlistedHandler({
  api: getTelemetrySubscriptionsApi,
  acls: {},
  handle({ clientMetrics, timers }, { clientInstanceId }, { clientAttributes }, respond) {
    try {
      respond(clientMetrics.getSubscriptions(clientInstanceId, clientAttributes(), timers.now));
    } catch (error) {
      respond(errorResponse(ApiError.from(error).code));
    }
  },
  failed: (_request, errorCode) => errorResponse(errorCode),
});

function errorResponse(errorCode: number) {
  return {
    throttleTimeMs: 0,
    errorCode,
    clientInstanceId: zeroUuid,
    subscriptionId: 0,
    acceptedCompressionTypes: [],
    pushIntervalMs: 0,
    telemetryMaxBytes: 0,
    deltaTemporality: false,
    requestedMetrics: [],
  };
}
