import assert from 'node:assert/strict';
import { KafkaError, localError } from '../../../../src/client/errors.ts';
import type { GroupWait, GroupWaitOptions } from '../../../../src/client/groups/changeEmptyGroup.ts';
import { skipMessage } from '../../../../src/client/groups/skipMessage.ts';
import { FakeGroupService, topic } from './fakeGroupService.ts';

describe('skipMessage', () => {
  let service: FakeGroupService;

  beforeEach(() => {
    service = new FakeGroupService();
  });

  async function skip(options: Partial<GroupWaitOptions> = {}) {
    const defaults = { signal: new AbortController().signal, pollIntervalMs: 0, timeoutMs: 60_000 };
    const outcome = await skipMessage(
      service,
      { cluster: 'local', groupId: 'stock', message: { topic, partition: 0, offset: 2 } },
      { ...defaults, ...options },
    );
    return [outcome, service.committed];
  }

  function stopConsumer(): void {
    service.clientId = undefined;
  }

  it('waits for the consumers to stop, then commits the offset after the message', async () => {
    assert.deepEqual(await skip({ onWaiting: stopConsumer }), ['skipped', 3]);
  });

  it('keeps waiting if the members of another Kafka disappear with their coordinator', async () => {
    const controller = new AbortController();
    const onWaiting = ({ rejoinSeconds }: GroupWait): void => {
      if (rejoinSeconds > 0) controller.abort();
      service.coordinator = 2;
      stopConsumer();
    };
    assert.deepEqual(await skip({ onWaiting, signal: controller.signal }), ['cancelled', 2]);
  });

  it('keeps waiting if the members of another Kafka disappear while their coordinator restarts', async () => {
    const controller = new AbortController();
    const describeGroup = service.describeGroup.bind(service);
    service.describeGroup = async () => {
      if (service.describes !== 1) return await describeGroup();
      service.describes++;
      stopConsumer();
      throw localError('NETWORK', 'The connection was refused.');
    };
    const onWaiting = ({ rejoinSeconds }: GroupWait): void => {
      if (rejoinSeconds > 0) controller.abort();
    };
    assert.deepEqual(await skip({ onWaiting, signal: controller.signal }), ['cancelled', 2]);
  });

  it('changes nothing if the group commits the message during the wait', async () => {
    const onWaiting = () => void Object.assign(service, { committed: 5, end: 5, clientId: undefined });
    assert.deepEqual(await skip({ onWaiting }), ['moved', 5]);
  });

  it('skips a transaction marker before the message, but never another message', async () => {
    stopConsumer();
    service.committed = undefined;
    assert.deepEqual(await skip(), ['behind', undefined]);
    service.committed = 1;
    assert.deepEqual(await skip(), ['behind', 1]);
    service.messages = [0, 2];
    assert.deepEqual(await skip(), ['skipped', 3]);
  });

  it('ignores the messages before the start of a consumer that has never committed', async () => {
    stopConsumer();
    service.committed = undefined;
    const started = { topic, partition: 0, from: 1 };
    const partitions = [{ topic, partition: 1, from: 2 }, started];
    const response = { groups: [{ partitions }], memberIds: [], absent: [], rejoinWaitMs: 0 };
    Object.assign(service, { eddy: async () => ({ request: async () => response }) });
    assert.deepEqual(await skip(), ['behind', undefined]);
    started.from = 2;
    assert.deepEqual(await skip(), ['skipped', 3]);
  });

  it('changes nothing after cancellation or the timeout', async () => {
    assert.deepEqual(await skip({ timeoutMs: 0 }), ['timedOut', 2]);
    stopConsumer();
    assert.deepEqual(await skip({ signal: AbortSignal.abort() }), ['cancelled', 2]);
  });

  it('continues if a consumer joins just before the commit, and fails on other errors', async () => {
    const toError = (name: string) => new KafkaError({ code: 1, name, retriable: false, message: name });
    stopConsumer();
    service.commitErrors = [toError('GROUP_AUTHORIZATION_FAILED'), toError('UNKNOWN_MEMBER_ID')];
    await assert.rejects(skip(), { name: 'GROUP_AUTHORIZATION_FAILED' });
    assert.deepEqual(await skip(), ['skipped', 3]);
  });

  it('rejects a share group and a read-only cluster without waiting', async () => {
    service.type = 'share';
    await assert.rejects(skip(), { name: 'UNSUPPORTED' });
    service.profile.readOnly = true;
    await assert.rejects(skip(), { name: 'READ_ONLY' });
  });
});
