/**
 * Client metrics (KIP-714) on brokers without a metrics plug-in. ApiVersions does not list these APIs, but a
 * client that uses them still receives its subscriptions.
 */
import assert from 'node:assert/strict';
import { apiVersionsApi } from '../../../src/formats/protocol/messages/apiVersions.ts';
import { getTelemetrySubscriptionsApi } from '../../../src/formats/protocol/messages/getTelemetrySubscriptions.ts';
import { pushTelemetryApi } from '../../../src/formats/protocol/messages/pushTelemetry.ts';
import { zeroUuid } from '../../../src/formats/protocol/schema.ts';
import { cleanUp, eventually, unique } from '../support.ts';
import { alterConfigs, remove, set } from './configs.ts';
import { connectRaw, software } from './connection.ts';

const [INVALID_REQUEST, THROTTLING_QUOTA_EXCEEDED, UNKNOWN_SUBSCRIPTION_ID] = [42, 89, 117];
const metricsResource = 16;

describe('client metrics', () => {
  const clean = cleanUp();

  it('are requested according to the subscriptions that match the client', async () => {
    const connection = await connectRaw(clean);
    const listed = await connection.request(apiVersionsApi, 4, software);
    assert.deepEqual(
      listed.apiKeys.filter(({ apiKey }) => apiKey === 71 || apiKey === 72),
      [],
    );
    const match = `client_software_name=${software.clientSoftwareName},client_id=conf.*`;
    for (const [metrics, condition] of [
      ['org.apache.kafka.a,org.apache.kafka.b', match],
      ['org.apache.kafka.c', 'client_id=somebody.else'],
    ] as const) {
      const resource = [metricsResource, unique('conformance.metrics')] as const;
      const changes = { 'interval.ms': '60000', metrics, match: condition };
      const sets = Object.entries(changes).map(([name, value]) => [name, set, value] as const);
      assert.deepEqual(await alterConfigs(connection, resource, sets), [0, null]);
      clean.defer(async () => {
        const removals = Object.keys(changes).map((name) => [name, remove, null] as const);
        await alterConfigs(await connectRaw(clean), resource, removals);
      });
    }
    const getSubscription = async (clientInstanceId: string) =>
      connection.request(getTelemetrySubscriptionsApi, 0, { clientInstanceId });
    const subscription = await eventually('the requested metrics', async () => {
      const response = await getSubscription(zeroUuid);
      return response.requestedMetrics.length > 0 ? response : undefined;
    });
    assert.deepEqual(subscription.requestedMetrics.toSorted(), ['org.apache.kafka.a', 'org.apache.kafka.b']);
    const { clientInstanceId, subscriptionId, pushIntervalMs, acceptedCompressionTypes } = subscription;
    assert.deepEqual([pushIntervalMs, acceptedCompressionTypes], [60_000, [4, 3, 1, 2]]);
    assert.equal((await getSubscription(clientInstanceId)).errorCode, THROTTLING_QUOTA_EXCEEDED);

    const push = async (changes: object = {}) => {
      const metrics = Buffer.from('metrics');
      const pushed = { clientInstanceId, subscriptionId, terminating: false, compressionType: 0, metrics };
      return (await connection.request(pushTelemetryApi, 0, { ...pushed, ...changes })).errorCode;
    };
    assert.equal(await push(), 0);
    assert.equal(await push(), THROTTLING_QUOTA_EXCEEDED);
    assert.equal(
      await push({ terminating: true, subscriptionId: subscriptionId ^ 1 }),
      UNKNOWN_SUBSCRIPTION_ID,
    );
    assert.equal(await push(), INVALID_REQUEST, 'after the terminating push');
    assert.equal(await push({ clientInstanceId: zeroUuid }), INVALID_REQUEST);
  });
});
