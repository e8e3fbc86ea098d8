/** PushTelemetry: sends a client's subscribed metrics in OpenTelemetry format (KIP-714). */
import { api, boolean, bytes, int8, int16, int32, struct, uuid } from '../schema.ts';

export const pushTelemetryApi = api({
  key: 72,
  name: 'PushTelemetry',
  versions: [0, 0],
  flexible: 0,
  request: struct({
    clientInstanceId: uuid(),
    subscriptionId: int32(),
    terminating: boolean(),
    compressionType: int8(),
    metrics: bytes(),
  }),
  response: struct({ throttleTimeMs: int32(), errorCode: int16() }),
});
