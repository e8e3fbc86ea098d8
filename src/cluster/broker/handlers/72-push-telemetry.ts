/** PushTelemetry: validates and then discards a client's metrics (KIP-714). */
import { errorCodes } from '../../../formats/protocol/errors.ts';
import { pushTelemetryApi } from '../../../formats/protocol/messages/pushTelemetry.ts';
import { ApiError } from '../controller/apiError.ts';
import { unlistedHandler } from './handler.ts';

export const pushTelemetry = unlistedHandler({
  api: pushTelemetryApi,
  acls: {},
  handle({ clientMetrics, timers }, request, { clientAttributes }, respond) {
    let errorCode: number = errorCodes.NONE;
    try {
      clientMetrics.push(request, clientAttributes(), timers.now);
    } catch (error) {
      errorCode = ApiError.from(error).code;
    }
    respond({ throttleTimeMs: 0, errorCode });
  },
  failed: (_request, errorCode) => ({ throttleTimeMs: 0, errorCode }),
});
