/** Tests broker registration, heartbeats and controlled shutdown against a fake controller. */
import assert from 'node:assert/strict';
import { BrokerLifecycle } from '../../../../src/cluster/broker/brokerLifecycle.ts';
import type { ControllerChannel } from '../../../../src/cluster/broker/controllerChannel.ts';
import { Timers } from '../../../../src/cluster/broker/timers.ts';
import { errorCodes } from '../../../../src/formats/protocol/errors.ts';
import { brokerHeartbeatApi } from '../../../../src/formats/protocol/messages/brokerHeartbeat.ts';
import type { Api } from '../../../../src/formats/protocol/schema.ts';

interface SentRequest {
  readonly name: string;
  readonly body: { readonly brokerEpoch?: number; readonly wantShutDown?: boolean };
  reply(response: object | undefined): void;
}

class FakeControllerChannel {
  readonly requests: SentRequest[] = [];

  send(api: Api, _version: number, body: object, reply: (response: never) => void): void {
    const name = api === brokerHeartbeatApi ? 'beat' : 'register';
    this.requests.push({ name, body, reply: (response) => reply(response as never) });
  }

  take(name: string): SentRequest {
    const [first] = this.requests.splice(0, 1);
    assert.equal(first?.name, name);
    return first as SentRequest;
  }
}

function startLifecycle() {
  const controllers = new FakeControllerChannel();
  const timers = new Timers(0);
  const lifecycle = new BrokerLifecycle({
    registration: {
      brokerId: 1,
      clusterId: 'c',
      incarnationId: 'i',
      listeners: [],
      features: [],
      rack: null,
      isMigratingZkBroker: false,
      logDirs: [],
      previousBrokerEpoch: -1,
    },
    controllerChannel: controllers as unknown as ControllerChannel,
    timers,
    heartbeatIntervalMs: 1_000,
    metadataOffset: () => 42,
  });
  lifecycle.start();
  const advance = (ms: number): void => timers.advanceTo(timers.now + ms);
  return { controllers, lifecycle, advance };
}

const fenced = { errorCode: 0, isCaughtUp: false, isFenced: true, shouldShutDown: false };
const active = { errorCode: 0, isCaughtUp: true, isFenced: false, shouldShutDown: false };

function startRegistered() {
  const test = startLifecycle();
  test.controllers.take('register').reply({ errorCode: 0, brokerEpoch: 7 });
  test.controllers.take('beat').reply(active);
  return test;
}

describe('BrokerLifecycle', () => {
  it('retries registration until it succeeds, then sends heartbeats with the assigned epoch', () => {
    const { controllers, lifecycle, advance } = startLifecycle();
    assert.equal(lifecycle.brokerEpoch, -1);
    controllers.take('register').reply(undefined);
    assert.equal(controllers.requests.length, 0);
    advance(100);
    controllers.take('register').reply({ errorCode: errorCodes.DUPLICATE_BROKER_REGISTRATION });
    advance(100);
    controllers.take('register').reply({ errorCode: 0, brokerEpoch: 7 });
    assert.equal(lifecycle.brokerEpoch, 7);
    const { body } = controllers.take('beat');
    assert.deepEqual(body, {
      brokerId: 1,
      brokerEpoch: 7,
      currentMetadataOffset: 42,
      wantFence: false,
      wantShutDown: false,
      offlineLogDirs: [],
      cordonedLogDirs: null,
    });
  });

  it('sends heartbeats early while fenced or after a failure, and otherwise at the configured interval', () => {
    const { controllers, advance } = startLifecycle();
    controllers.take('register').reply({ errorCode: 0, brokerEpoch: 7 });
    controllers.take('beat').reply(fenced);
    advance(100);
    controllers.take('beat').reply(undefined);
    advance(100);
    controllers.take('beat').reply(active);
    advance(900);
    assert.equal(controllers.requests.length, 0);
    advance(100);
    controllers.take('beat');
  });

  for (const error of ['STALE_BROKER_EPOCH', 'BROKER_ID_NOT_REGISTERED'] as const) {
    it(`registers again after ${error}`, () => {
      const { controllers, lifecycle, advance } = startRegistered();
      advance(1_000);
      controllers.take('beat').reply({ ...fenced, errorCode: errorCodes[error] });
      controllers.take('register').reply({ errorCode: 0, brokerEpoch: 9 });
      assert.equal(lifecycle.brokerEpoch, 9);
      assert.equal(controllers.take('beat').body.brokerEpoch, 9);
    });
  }

  it('repeats the shutdown request until the controller approves it', () => {
    const { controllers, lifecycle, advance } = startRegistered();
    let stopped = 0;
    lifecycle.beginControlledShutdown(() => {
      stopped += 1;
    });
    const first = controllers.take('beat');
    assert.equal(first.body.wantShutDown, true);
    first.reply(active);
    advance(100);
    controllers.take('beat').reply({ ...active, shouldShutDown: true });
    assert.equal(stopped, 1);
    advance(60_000);
    assert.deepEqual([stopped, controllers.requests.length], [1, 0]);
  });

  it('shuts down immediately if it never registered', () => {
    const { lifecycle } = startLifecycle();
    let stopped = false;
    lifecycle.beginControlledShutdown(() => {
      stopped = true;
    });
    assert.ok(stopped);
  });

  it('shuts down without approval if no controller responds, so that the last voter can stop', () => {
    const { controllers, lifecycle, advance } = startRegistered();
    let stopped = 0;
    lifecycle.beginControlledShutdown(() => {
      stopped += 1;
    });
    for (let time = 0; time < 60_000; time += 100) {
      for (const request of controllers.requests.splice(0)) request.reply(undefined);
      advance(100);
    }
    assert.equal(stopped, 1);
  });
});
