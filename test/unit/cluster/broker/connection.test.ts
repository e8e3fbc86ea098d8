/** Tests response ordering, fault injection and malformed input on a single connection. */
import assert from 'node:assert/strict';
import { BrokerConfigs } from '../../../../src/cluster/broker/config/configs.ts';
import { Connection, type ConnectionHost } from '../../../../src/cluster/broker/connection.ts';
import { type Handler, handler } from '../../../../src/cluster/broker/handlers/handler.ts';
import { ClientHold } from '../../../../src/cluster/broker/hold/clientHold.ts';
import { Purgatory } from '../../../../src/cluster/broker/purgatory.ts';
import { ClientQuotaManager } from '../../../../src/cluster/broker/security/clientQuotaManager.ts';
import { Quotas } from '../../../../src/cluster/broker/security/quotas.ts';
import { Timers } from '../../../../src/cluster/broker/timers.ts';
import type { FaultEffect } from '../../../../src/formats/faults/fault.ts';
import { errorCodes } from '../../../../src/formats/protocol/errors.ts';
import { encodeRequestFrame } from '../../../../src/formats/protocol/frames.ts';
import { apiVersionsApi } from '../../../../src/formats/protocol/messages/apiVersions.ts';
import { findCoordinatorApi } from '../../../../src/formats/protocol/messages/findCoordinator.ts';
import { heartbeatApi } from '../../../../src/formats/protocol/messages/heartbeat.ts';
import { joinGroupApi } from '../../../../src/formats/protocol/messages/joinGroup.ts';
import { leaveGroupApi } from '../../../../src/formats/protocol/messages/leaveGroup.ts';
import { produceApi } from '../../../../src/formats/protocol/messages/produce.ts';
import { syncGroupApi } from '../../../../src/formats/protocol/messages/syncGroup.ts';
import { createBatch, produceBody, TestCluster } from './testCluster.ts';

const maxRequestBytes = 10_000;

/** A connection with one handler whose responses the test releases. */
class ConnectionHarness {
  readonly written: Buffer[] = [];
  readonly waiting: (() => void)[] = [];
  readonly started: string[] = [];
  readonly deferred: (() => void)[] = [];
  closeReason: string | undefined;
  drained = 0;
  cancelled = 0;
  respondsImmediately = false;
  fault: FaultEffect | undefined;
  readonly timers = new Timers(0);
  readonly handler: Handler;
  readonly connection: Connection;

  constructor(observer: object = {}) {
    this.handler = handler({
      api: heartbeatApi,
      acls: {},
      handle: (_broker, request, context, respond) => {
        this.started.push(request.memberId);
        const sendResponse = (): void => respond({ errorCode: 0 });
        if (request.memberId === 'close') context.closeConnection();
        else if (request.memberId === 'silent') respond(undefined);
        else if (this.respondsImmediately) sendResponse();
        else {
          context.onClose(() => {
            this.cancelled += 1;
          });
          this.waiting.push(sendResponse);
        }
      },
      failed: (_request, errorCode) => ({ errorCode }),
    });
    const host: ConnectionHost = {
      handlers: new Map([
        [heartbeatApi.key, this.handler],
        [apiVersionsApi.key, { ...this.handler, api: apiVersionsApi }],
      ]),
      broker: {
        observer,
        hold: new ClientHold(new Timers(0), () => {}),
        timers: this.timers,
        purgatory: new Purgatory(this.timers),
        quotaManager: new ClientQuotaManager(new Quotas(), new BrokerConfigs({})),
      } as never,
      requestArrived: () => this.fault && { api: 'Heartbeat', effect: this.fault },
      maxRequestBytes,
      write: (parts) => this.written.push(Buffer.concat(parts)),
      close: (reason) => {
        this.closeReason = reason;
      },
      defer: (run) => this.deferred.push(run),
      drained: () => {
        this.drained += 1;
      },
    };
    this.connection = new Connection(host, { host: '/127.0.0.1' });
  }

  request(correlationId: number, memberId = ''): Buffer {
    const body = { groupId: 'g', generationId: 1, memberId };
    const header = { correlationId, clientId: null };
    return Buffer.concat(encodeRequestFrame(heartbeatApi, 0, header, body));
  }

  /** Responds to the oldest pending request and resumes the connection. */
  respondNext(): void {
    this.waiting.shift()?.();
    for (const run of this.deferred.splice(0)) run();
  }

  get respondedIds(): readonly number[] {
    return this.written.map((frame) => frame.readInt32BE(4));
  }
}

describe('Connection', () => {
  it('starts a request only after responding to the previous one', () => {
    const test = new ConnectionHarness();
    test.connection.receive(
      Buffer.concat([test.request(1, 'a'), test.request(2, 'b'), test.request(3, 'c')]),
    );
    assert.deepEqual(test.started, ['a']);
    test.respondNext();
    assert.deepEqual(test.started, ['a', 'b']);
    test.respondNext();
    test.respondNext();
    assert.deepEqual(test.respondedIds, [1, 2, 3]);
  });

  it('defers the next request instead of starting it inside the response callback', () => {
    const test = new ConnectionHarness();
    test.connection.receive(Buffer.concat([test.request(1, 'a'), test.request(2, 'b')]));
    test.waiting.shift()?.();
    assert.deepEqual(test.respondedIds, [1]);
    assert.deepEqual(test.started, ['a'], 'the next request is deferred');
    for (const run of test.deferred.splice(0)) run();
    assert.deepEqual(test.started, ['a', 'b']);
  });

  it('reports the error of each response to the observer', () => {
    const reportedErrors: string[] = [];
    const observer = {
      requestCompleted: ({ error }: { readonly error: string }) => void reportedErrors.push(error),
    };
    const test = new ConnectionHarness(observer);
    test.respondsImmediately = true;
    test.connection.receive(test.request(1));
    test.fault = { kind: 'error', error: 'UNKNOWN_MEMBER_ID' };
    test.connection.receive(test.request(2));
    assert.deepEqual(reportedErrors, ['NONE', 'UNKNOWN_MEMBER_ID']);
  });

  describe('with an injected fault', () => {
    it('returns the error without running the handler', () => {
      const test = new ConnectionHarness();
      test.fault = { kind: 'error', error: 'NOT_COORDINATOR' };
      test.connection.receive(test.request(7));
      assert.deepEqual(test.started, []);
      assert.equal(test.written[0]?.readInt16BE(8), errorCodes.NOT_COORDINATOR);
      test.fault = undefined;
      test.connection.receive(test.request(8, 'a'));
      for (const run of test.deferred.splice(0)) run();
      test.respondNext();
      assert.deepEqual(test.respondedIds, [7, 8], 'the connection stays open');
    });

    it('closes the connection before or after handling the request', () => {
      const test = new ConnectionHarness();
      test.fault = { kind: 'disconnect' };
      test.connection.receive(test.request(1));
      assert.deepEqual([test.started, test.closeReason], [[], 'an injected fault interrupted Heartbeat']);
      const other = new ConnectionHarness();
      other.fault = { kind: 'dropResponse' };
      other.connection.receive(other.request(1, 'a'));
      assert.deepEqual([other.started, other.closeReason], [['a'], undefined]);
      other.respondNext();
      assert.deepEqual(
        [other.written, other.closeReason],
        [[], 'an injected fault dropped the response to Heartbeat'],
      );
    });

    it('handles the request after the delay, unless the client has disconnected', () => {
      for (const isDisconnected of [false, true]) {
        const test = new ConnectionHarness();
        test.fault = { kind: 'delay', delayMs: 50 };
        test.connection.receive(test.request(1, 'a'));
        test.timers.advanceTo(49);
        assert.deepEqual(test.started, []);
        if (isDisconnected) test.connection.close();
        test.timers.advanceTo(50);
        assert.deepEqual(test.started, isDisconnected ? [] : ['a']);
      }
    });
  });

  it('accepts frames that are split at any byte', () => {
    const test = new ConnectionHarness();
    test.respondsImmediately = true;
    for (const byte of Buffer.concat([test.request(1), test.request(2)])) {
      test.connection.receive(Buffer.from([byte]));
    }
    assert.deepEqual(test.respondedIds, [1, 2]);
  });

  it('handles thousands of small requests in one chunk without growing the stack', () => {
    const test = new ConnectionHarness();
    test.respondsImmediately = true;
    const count = 10_000;
    test.connection.receive(Buffer.concat(Array.from({ length: count }, (_, index) => test.request(index))));
    assert.equal(test.written.length, count);
    assert.equal(test.respondedIds.at(-1), count - 1);
    assert.equal(test.connection.backlogBytes, 0);
    assert.equal(test.drained, 1);
  });

  it('tracks the backlog and reports when it is drained', () => {
    const test = new ConnectionHarness();
    const frame = test.request(2);
    test.connection.receive(Buffer.concat([test.request(1), frame, frame.subarray(0, 7)]));
    assert.equal(test.connection.backlogBytes, frame.length - 4);
    assert.equal(test.drained, 0);
    test.respondNext();
    test.respondNext();
    assert.equal(test.connection.backlogBytes, 0);
    assert.ok(test.drained > 0);
  });

  it('continues after a request that has no response', () => {
    const test = new ConnectionHarness();
    test.respondsImmediately = true;
    test.connection.receive(Buffer.concat([test.request(1, 'silent'), test.request(2)]));
    assert.deepEqual(test.respondedIds, [2]);
  });

  it('stops processing requests after a handler closes the connection', () => {
    const test = new ConnectionHarness();
    test.respondsImmediately = true;
    test.connection.receive(Buffer.concat([test.request(1, 'close'), test.request(2)]));
    assert.notEqual(test.closeReason, undefined);
    assert.deepEqual(test.started, ['close']);
  });

  it('cancels pending requests and sends nothing after it is closed', () => {
    const test = new ConnectionHarness();
    test.connection.receive(Buffer.concat([test.request(1), test.request(2)]));
    test.connection.close();
    assert.equal(test.cancelled, 1);
    test.respondNext();
    test.connection.receive(test.request(3));
    assert.deepEqual([test.written.length, test.started.length, test.connection.backlogBytes], [0, 1, 0]);
    assert.equal(test.closeReason, undefined, 'the host closed it and needs no notification');
  });

  const malformed: Readonly<Record<string, Buffer>> = {
    'an unknown API': Buffer.from([0, 0, 0, 8, 0x7f, 0xff, 0, 0, 0, 0, 0, 1]),
    'an unsupported version': Buffer.from([0, 0, 0, 10, 0, heartbeatApi.key, 0, 99, 0, 0, 0, 1, 0xff, 0xff]),
    'a frame that is too long': Buffer.from([0x7f, 0, 0, 0]),
    'a negative length': Buffer.from([0xff, 0xff, 0xff, 0xff]),
    'a truncated body': Buffer.from([0, 0, 0, 11, 0, heartbeatApi.key, 0, 0, 0, 0, 0, 1, 0xff, 0xff, 0]),
    'an empty frame': Buffer.from([0, 0, 0, 0]),
    'an HTTP request': Buffer.from('GET / HTTP/1.1\r\nHost: localhost\r\n\r\n'),
  };
  for (const [what, bytes] of Object.entries(malformed)) {
    it(`responds to a valid request, and then closes on ${what}`, () => {
      const test = new ConnectionHarness();
      test.respondsImmediately = true;
      test.connection.receive(test.request(1));
      assert.deepEqual([test.respondedIds, test.closeReason], [[1], undefined]);
      test.connection.receive(bytes);
      assert.notEqual(test.closeReason, undefined);
      test.connection.receive(test.request(2));
      assert.deepEqual(test.respondedIds, [1]);
    });

    it(`closes on ${what} in the same chunk as a valid request`, () => {
      const test = new ConnectionHarness();
      test.respondsImmediately = true;
      test.connection.receive(Buffer.concat([test.request(1), bytes]));
      assert.notEqual(test.closeReason, undefined);
      test.connection.receive(test.request(2));
      // An invalid frame length closes the connection before any request of the chunk starts.
      const length = bytes.readInt32BE(0);
      const hasValidLength = length >= 0 && length <= maxRequestBytes;
      assert.deepEqual(test.respondedIds, hasValidLength ? [1] : []);
    });
  }

  it('responds to an unknown ApiVersions version in version 0 and stays open', () => {
    const test = new ConnectionHarness();
    test.respondsImmediately = true;
    const unknown = Buffer.from([0, 0, 0, 11, 0, 18, 0, 99, 0, 0, 0, 7, 0xff, 0xff, 0]);
    test.connection.receive(Buffer.concat([unknown, test.request(8)]));
    assert.deepEqual(test.respondedIds, [7, 8]);
    const { minVersion, maxVersion } = apiVersionsApi;
    const expected = Buffer.from([
      0,
      0,
      0,
      16,
      0,
      0,
      0,
      7,
      0,
      35,
      0,
      0,
      0,
      1,
      0,
      18,
      0,
      minVersion,
      0,
      maxVersion,
    ]);
    assert.deepEqual(test.written[0], expected);
  });

  it('rethrows an internal error', () => {
    const test = new ConnectionHarness();
    test.connection.receive(test.request(1));
    const broken = new ConnectionHarness();
    const host = {
      handlers: new Map([[heartbeatApi.key, { ...broken.handler, handle: () => assert.fail('a bug') }]]),
    };
    const connection = new Connection({ ...createHost(broken), ...host }, { host: '' });
    assert.throws(() => connection.receive(broken.request(1)), /a bug/);
  });
});

function createHost(test: ConnectionHarness): ConnectionHost {
  return {
    handlers: new Map(),
    broker: {
      observer: {},
      hold: new ClientHold(new Timers(0), () => {}),
      timers: { now: 0 },
      purgatory: new Purgatory(new Timers(0)),
    } as never,
    maxRequestBytes: 1_000,
    write: () => {},
    close: (reason) => {
      test.closeReason = reason;
    },
    defer: () => {},
    drained: () => {},
  };
}

describe('requests queued behind a delayed request', () => {
  it('run only when the group state is consistent again, for a member that leaves during a rebalance', () => {
    const test = TestCluster.started({ configs: { 'group.initial.rebalance.delay.ms': '100' } });
    test.until('a coordinator', () => {
      const { coordinators } = test.request(1, findCoordinatorApi, { coordinatorKeys: ['g'] });
      return coordinators[0]?.errorCode === 0;
    });
    const [coordinator] = test.request(1, findCoordinatorApi, { coordinatorKeys: ['g'] }).coordinators;
    const node = coordinator?.nodeId ?? 1;
    const join = (memberId: string) => ({
      groupId: 'g',
      sessionTimeoutMs: 10_000,
      rebalanceTimeoutMs: 10_000,
      memberId,
      protocolType: 'consumer',
      protocols: [{ name: 'range', metadata: Buffer.alloc(6) }],
    });
    const [first, second, third] = [test.client(node), test.client(node), test.client(node)];
    const firstJoin = first.sendRequest(joinGroupApi, join(''), 3);
    const secondJoin = second.sendRequest(joinGroupApi, join(''), 3);
    test.until(
      'both have joined',
      () => firstJoin.response !== undefined && secondJoin.response !== undefined,
    );
    const member = [firstJoin.response, secondJoin.response].find(
      (response) => response?.leader !== response?.memberId,
    );
    const client = member === firstJoin.response ? first : second;
    const { memberId = '', generationId = -1 } = member ?? {};
    // The member sends SyncGroup before the leader has assigned partitions, and queues LeaveGroup behind it.
    client.sendRequest(syncGroupApi, { groupId: 'g', generationId, memberId, assignments: [] }, 3);
    const left = client.sendRequest(leaveGroupApi, { groupId: 'g', memberId }, 0);
    third.sendRequest(joinGroupApi, join(''), 3);
    test.until('the LeaveGroup response arrives', () => left.response !== undefined);
    assert.equal(left.response?.errorCode, 0);
  });
});

describe('pipelined Produce requests', () => {
  const encodeProduce = (test: TestCluster, correlationId: number, acks: number): Buffer => {
    const body = produceBody('orders', createBatch([`${correlationId}`], test.now), acks);
    return Buffer.concat(encodeRequestFrame(produceApi, 9, { correlationId, clientId: null }, body));
  };
  const startCluster = (): TestCluster => {
    const test = TestCluster.started();
    test.createTopic('orders', [[1, 2, 3]]);
    return test;
  };
  const getCorrelationIds = ({ received }: { readonly received: readonly Buffer[] }): readonly number[] =>
    received.map((frame) => frame.readInt32BE(0));

  it('wait for replication together and get their responses in order', () => {
    const test = startCluster();
    const client = test.client(1);
    test.network.isCut = (from) => from !== 1;
    client.send(
      Buffer.concat([encodeProduce(test, 1, -1), encodeProduce(test, 2, 1), encodeProduce(test, 3, -1)]),
    );
    assert.equal(test.replica(1, 'orders').log.logEndOffset, 3);
    assert.deepEqual(getCorrelationIds(client), [], 'the acks=1 response waits for the previous one');
    test.network.isCut = () => false;
    test.until('all responses arrive', () => client.received.length === 3);
    assert.deepEqual(getCorrelationIds(client), [1, 2, 3]);
  });

  it('need only one replication round when they arrive together', () => {
    const test = startCluster();
    const client = test.client(1);
    const countMessages = (requests: number): number => {
      let sent = 0;
      test.network.isCut = () => {
        sent += 1;
        return false;
      };
      client.send(
        Buffer.concat(Array.from({ length: requests }, (_, index) => encodeProduce(test, index, -1))),
      );
      return sent;
    };
    assert.equal(countMessages(20), countMessages(1));
    assert.equal(client.received.length, 21);
  });

  it('retain their records while they wait to start or are delayed by a fault', () => {
    const test = startCluster();
    test.cluster.faults(1).inject({ api: 'Produce', effect: { kind: 'delay', delayMs: 50 } });
    const clients = [test.client(1), test.client(1)];
    const bytes = Buffer.concat([1, 2, 3].map((correlationId) => encodeProduce(test, correlationId, -1)));
    // The first frame spans both chunks, so it is assembled in a pooled buffer.
    for (const client of clients)
      for (const chunk of [bytes.subarray(0, 40), bytes.subarray(40)]) client.send(chunk);
    test.client(1).send(bytes.subarray(0, 40).fill(0xee, 4));
    test.until('all responses arrive', () => clients.every(({ received }) => received.length === 3));
    assert.equal(test.replica(1, 'orders').log.logEndOffset, 6);
  });

  it('block a following request of another API', () => {
    const test = startCluster();
    const client = test.client(1);
    test.network.isCut = (from) => from !== 1;
    const header = { correlationId: 2, clientId: null };
    const versions = { clientSoftwareName: 'test', clientSoftwareVersion: '1' };
    const other = Buffer.concat(encodeRequestFrame(apiVersionsApi, 3, header, versions));
    client.send(Buffer.concat([encodeProduce(test, 1, -1), other, encodeProduce(test, 3, -1)]));
    assert.equal(test.replica(1, 'orders').log.logEndOffset, 1);
    test.network.isCut = () => false;
    test.until('all responses arrive', () => client.received.length === 3);
    assert.deepEqual(getCorrelationIds(client), [1, 2, 3]);
  });

  /** Queues the frames behind a request that waits, disconnects, and returns the number of their appends. */
  function countAppendsAtDisconnect(createFrames: (test: TestCluster) => readonly Buffer[]): number {
    const test = startCluster();
    const client = test.client(1);
    test.network.isCut = (from) => from !== 1;
    const versions = { clientSoftwareName: 'test', clientSoftwareVersion: '1' };
    const other = encodeRequestFrame(apiVersionsApi, 3, { correlationId: 2, clientId: null }, versions);
    client.send(Buffer.concat([encodeProduce(test, 1, -1), ...other, ...createFrames(test)]));
    const { log } = test.replica(1, 'orders');
    assert.equal(log.logEndOffset, 1);
    client.disconnect();
    return log.logEndOffset - 1;
  }

  it('are appended after the client has exited, but only with acks=0', () => {
    const createFrames = (test: TestCluster) => [0, 0, 1, -1, 0].map((acks) => encodeProduce(test, 3, acks));
    assert.equal(countAppendsAtDisconnect(createFrames), 3);
  });

  it('are skipped after the client has exited, if they are truncated or have an unknown version', () => {
    const createFrames = (test: TestCluster) => {
      const truncated = encodeProduce(test, 3, 0).subarray(0, -10);
      truncated.writeInt32BE(truncated.length - 4);
      const unknownVersion = encodeProduce(test, 4, 0);
      unknownVersion.writeInt16BE(produceApi.maxVersion + 1, 6);
      return [truncated, unknownVersion, encodeProduce(test, 5, 0)];
    };
    assert.equal(countAppendsAtDisconnect(createFrames), 1);
  });

  it('are removed from the purgatory when the client disconnects', () => {
    const test = startCluster();
    const client = test.client(1);
    test.network.isCut = (from) => from !== 1;
    client.send(Buffer.concat([encodeProduce(test, 1, -1), encodeProduce(test, 2, -1)]));
    const watched = test.cluster.broker(1)?.purgatory.watchedKeys ?? 0;
    client.disconnect();
    assert.ok((test.cluster.broker(1)?.purgatory.watchedKeys ?? 0) < watched);
  });
});
