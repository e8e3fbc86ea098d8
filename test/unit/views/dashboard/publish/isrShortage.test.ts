/** Tests the ISR details that are added to a NOT_ENOUGH_REPLICAS error. */
import assert from 'node:assert/strict';
import type { PublishResult } from '../../../../../src/views/dashboard/dashboardProtocol.ts';
import { withIsrShortage } from '../../../../../src/views/dashboard/publish/isrShortage.ts';
import { sends } from '../../../webview/fixtures/sampleData.ts';

type Service = Parameters<typeof withIsrShortage>[0];

const failedWith = (name: string): PublishResult => {
  const [send] = sends;
  assert.ok(send !== undefined);
  return { ...send, topic: 'a.b', error: { name, message: 'refused', retriable: true } };
};

const partition = (inSync: number, replicas = 3) => ({
  isr: Array(inSync).fill(1),
  replicas: Array(replicas).fill(1),
});

/** Returns a fake service with one topic that has these partitions and this `min.insync.replicas`. */
const service = (minInSync: string, ...partitions: readonly ReturnType<typeof partition>[]): Service =>
  ({
    metadata: async () => ({ topics: [{ name: 'a.b', partitions }] }),
    admin: {
      describeTopicConfigs: async ([topic]: readonly string[]) => ({
        values: new Map([[topic, [{ name: 'min.insync.replicas', value: minInSync }]]]),
        errors: new Map(),
      }),
    },
  }) as unknown as Service;

describe('withIsrShortage', () => {
  it('reports the smallest ISR and the required size', async () => {
    const { error } = await withIsrShortage(
      service('2', partition(3), partition(1)),
      failedWith('NOT_ENOUGH_REPLICAS'),
    );
    assert.deepEqual(error?.isrShortage, { inSync: 1, needed: 2 });
  });

  it('caps the required size at the replication factor', async () => {
    const { error } = await withIsrShortage(service('5', partition(2)), failedWith('NOT_ENOUGH_REPLICAS'));
    assert.deepEqual(error?.isrShortage, { inSync: 2, needed: 3 });
    const mixed = await withIsrShortage(
      service('2', partition(1, 1), partition(1)),
      failedWith('NOT_ENOUGH_REPLICAS'),
    );
    assert.deepEqual(mixed.error?.isrShortage, { inSync: 1, needed: 2 });
  });

  it('adds nothing for other errors or after the ISR has recovered', async () => {
    assert.deepEqual(
      await withIsrShortage(service('2', partition(1)), failedWith('NETWORK')),
      failedWith('NETWORK'),
    );
    assert.deepEqual(
      await withIsrShortage(service('2', partition(3), partition(2)), failedWith('NOT_ENOUGH_REPLICAS')),
      failedWith('NOT_ENOUGH_REPLICAS'),
    );
  });

  it('returns the result unchanged if the metadata request fails', async () => {
    const send = failedWith('NOT_ENOUGH_REPLICAS_AFTER_APPEND');
    const unreachable = { ...service('2', partition(1)), metadata: () => Promise.reject(new Error('down')) };
    assert.equal(await withIsrShortage(unreachable, send), send);
  });
});
