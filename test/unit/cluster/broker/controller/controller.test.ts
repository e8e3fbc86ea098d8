/** Tests when the active controller responds, depending on whether its records are committed. */
import assert from 'node:assert/strict';
import { BrokerConfigs } from '../../../../../src/cluster/broker/config/configs.ts';
import { Controller } from '../../../../../src/cluster/broker/controller/controller.ts';
import { MetadataImage } from '../../../../../src/cluster/broker/controller/metadataImage.ts';
import type { MetadataRecord } from '../../../../../src/cluster/broker/controller/metadataRecord.ts';
import type { QuorumNode } from '../../../../../src/cluster/broker/quorum/quorumNode.ts';
import { Timers } from '../../../../../src/cluster/broker/timers.ts';
import { registration } from './controllerState.ts';

/** A fake quorum whose commits the test controls. */
class FakeQuorum {
  logEndOffset = 10;
  isLeader = true;
  readonly appended: (readonly Buffer[])[] = [];
  #committed = 10;
  #waiting: { readonly offset: number; readonly callback: (ok: boolean) => void }[] = [];

  append(values: readonly Buffer[]): number | undefined {
    if (!this.isLeader) return undefined;
    this.appended.push(values);
    this.logEndOffset += values.length;
    return this.logEndOffset - 1;
  }

  whenCommitted(offset: number, callback: (ok: boolean) => void): void {
    if (offset < this.#committed) callback(true);
    else if (this.isLeader) this.#waiting.push({ offset, callback });
    else callback(false);
  }

  commit(upTo = this.logEndOffset): void {
    this.#committed = upTo;
    const done = this.#waiting.filter(({ offset }) => offset < upTo);
    this.#waiting = this.#waiting.filter(({ offset }) => offset >= upTo);
    for (const { callback } of done) callback(true);
  }

  loseLeadership(): void {
    this.isLeader = false;
    for (const { callback } of this.#waiting.splice(0)) callback(false);
  }
}

describe('Controller', () => {
  const topic: MetadataRecord = { type: 'Topic', value: { name: 'orders', topicId: 'A'.repeat(22) } };

  it('applies records immediately and responds when they are committed', () => {
    const { controller, quorum } = createController();
    const responses: unknown[] = [];
    controller.apply(
      () => ({ records: [topic], response: 'created' }),
      (response) => responses.push(response),
    );
    assert.ok(controller.state.image.topicsByName.has('orders'));
    assert.equal(controller.state.image.offset, 10);
    assert.deepEqual(responses, []);
    quorum.commit();
    assert.deepEqual(responses, ['created']);
  });

  it('responds immediately to a read if all earlier records are committed', () => {
    const { controller } = createController();
    const responses: unknown[] = [];
    controller.apply(
      () => ({ records: [], response: 'fine' }),
      (response) => responses.push(response),
    );
    assert.deepEqual(responses, ['fine']);
  });

  it('delays a read until earlier records are committed', () => {
    const { controller, quorum } = createController();
    const responses: unknown[] = [];
    controller.apply(
      () => ({ records: [topic], response: 'created' }),
      (response) => responses.push(response),
    );
    controller.apply(
      (state) => ({ records: [], response: state.image.topicsByName.has('orders') ? 'exists' : 'unknown' }),
      (response) => responses.push(response),
    );
    assert.deepEqual(responses, []);
    quorum.commit();
    assert.deepEqual(responses, ['created', 'exists']);
  });

  it('completes requests without a response after losing leadership', () => {
    const { controller, quorum } = createController();
    const responses: unknown[] = [];
    const apply = (records: readonly MetadataRecord[]): void =>
      controller.apply(
        () => ({ records, response: 'done' }),
        (response) => responses.push(response),
      );
    apply([topic]);
    apply([]);
    quorum.loseLeadership();
    assert.deepEqual(responses, [undefined, undefined]);
    apply([topic]);
    assert.deepEqual(responses, [undefined, undefined, undefined]);
  });

  it('fences a broker that sends no heartbeat within one session timeout', () => {
    const { controller, quorum, timers } = createController();
    timers.advanceTo(900);
    assert.equal(quorum.appended.length, 0);
    controller.state.sessions.touch(1, timers.now);
    timers.advanceTo(1_200);
    assert.equal(controller.state.image.isActive(1), true);
    assert.equal(controller.state.image.isActive(2), false);
  });

  it('fences no broker after it is closed', () => {
    const { controller, quorum, timers } = createController();
    controller.close();
    timers.advanceTo(10_000);
    assert.equal(quorum.appended.length, 0);
  });
});

function createController() {
  const timers = new Timers(0);
  const quorum = new FakeQuorum();
  const image = new MetadataImage();
  for (const id of [1, 2]) image.replay(registration(id, { fenced: false, brokerEpoch: id }), id);
  const controller = new Controller({
    image,
    quorum: quorum as unknown as QuorumNode,
    configs: new BrokerConfigs({ 'broker.session.timeout.ms': '1000' }),
    timers,
    createTopicPolicy: () => undefined,
    random: () => 0.5,
    newUuid: () => 'A'.repeat(22),
  });
  return { controller, quorum, timers };
}
