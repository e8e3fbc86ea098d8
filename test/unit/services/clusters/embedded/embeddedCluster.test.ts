/** Tests the lifecycle of the embedded cluster with a scripted worker. */

import assert from 'node:assert/strict';
import { mock } from 'node:test';
import { setImmediate as nextTurn } from 'node:timers/promises';
import type {
  ControlEvent,
  ControlMessage,
  ServerOptions,
  UsageStatus,
} from '../../../../../src/cluster/server/control.ts';
import { defaultConvention } from '../../../../../src/formats/naming/convention.ts';
import { EmbeddedCluster } from '../../../../../src/services/clusters/embedded/embeddedCluster.ts';
import type { WorkerLike } from '../../../../../src/services/threads/controlChannel.ts';

const options: ServerOptions = {
  ports: [9092, 9093],
  autoCreateTopics: true,
  defaultPartitions: 3,
  defaultReplicationFactor: 2,
  memoryLimitMebibytes: 1024,
  topics: [],
};

const memory: UsageStatus = {
  logBytes: 0,
  residentBytes: 0,
  limitBytes: 100,
  heldBytes: 1,
};

type Reply = (message: ControlMessage) => ControlEvent | undefined;
type Listener = (value: never) => void;

class ScriptedWorker implements WorkerLike {
  readonly reply: Reply;
  readonly requestTypes: string[] = [];
  readonly #listeners = new Map<string, Listener>();
  terminated = false;

  constructor(reply: Reply) {
    this.reply = reply;
  }

  on(event: string, listener: Listener): void {
    this.#listeners.set(event, listener);
  }

  postMessage(message: unknown): void {
    const request = message as ControlMessage;
    this.requestTypes.push(request.type);
    const response = this.reply(request);
    if (response !== undefined) {
      queueMicrotask(() => this.emit('message', response));
    }
  }

  emit(event: string, value: unknown): void {
    this.#listeners.get(event)?.(value as never);
  }

  async terminate(): Promise<number> {
    this.terminated = true;
    this.emit('exit', 1);
    return 1;
  }
}

const replyNormally: Reply = (message) => {
  const { id } = message;
  switch (message.type) {
    case 'start':
      return {
        type: 'listening',
        id,
        brokers: message.options.ports.map((port, index) => ({ nodeId: index + 1, host: '127.0.0.1', port })),
        nodes: message.options.ports.map((port, index) => ({ nodeId: index + 1, port, state: 'running' })),
        isRestored: false,
      };
    case 'status':
      return {
        type: 'status',
        id,
        nodes: [
          { nodeId: 1, port: 9092, state: 'killed' },
          { nodeId: 2, port: 9093, state: 'running' },
        ],
        isReady: true,
        readyNodeIds: [],
        memory,
        requests: [7, 8],
        clients: ['shop'],
      };
    default:
      return { type: 'done', id };
  }
};

interface Setup {
  readonly cluster: EmbeddedCluster;
  readonly workers: ScriptedWorker[];
  readonly states: string[];
  readonly lines: string[];
}

function setup(reply: Reply): Setup {
  const workers: ScriptedWorker[] = [];
  const states: string[] = [];
  const lines: string[] = [];
  const cluster: EmbeddedCluster = new EmbeddedCluster(
    () => {
      const worker = new ScriptedWorker(reply);
      workers.push(worker);
      return worker;
    },
    () => states.push(cluster.state.kind),
    (line) => lines.push(line),
  );
  return { cluster, workers, states, lines };
}

describe('EmbeddedCluster', () => {
  it('moves from stopped to starting, running and stopped again', async () => {
    const { cluster, workers, states } = setup(replyNormally);
    assert.equal(cluster.state.kind, 'stopped');
    assert.deepEqual(await cluster.start(options), { kind: 'running' });
    assert.deepEqual(cluster.bootstrapServers, ['127.0.0.1:9092', '127.0.0.1:9093']);
    await cluster.stop();
    assert.deepEqual(states, ['starting', 'running', 'stopped']);
    assert.deepEqual(workers[0]?.requestTypes, ['start', 'stop']);
    assert.equal(workers[0]?.terminated, true);
    assert.deepEqual(cluster.bootstrapServers, []);
  });

  it('reads the nodes again after another process has changed one', async () => {
    const { cluster, workers } = setup(replyNormally);
    await cluster.start(options);
    const event = { type: 'nodeAction', at: 0, request: { type: 'killNode', nodeId: 1 } };
    workers[0]?.emit('message', { type: 'activity', events: [event], requests: [] });
    await nextTurn();
    assert.equal(cluster.control?.nodes[0]?.state, 'killed');
  });

  it('terminates a stopping worker only when it makes no more progress', async () => {
    const { cluster, workers, lines } = setup((message) =>
      message.type === 'stop' ? undefined : replyNormally(message),
    );
    await cluster.start(options);
    mock.timers.enable({ apis: ['setTimeout'] });
    try {
      const stopped = cluster.stop();
      for (let report = 0; report < 5; report++) {
        mock.timers.tick(3_999);
        workers[0]?.emit('message', { type: 'stopProgress' });
        await nextTurn();
      }
      assert.equal(workers[0]?.terminated, false);
      mock.timers.tick(4_000);
      await stopped;
    } finally {
      mock.timers.reset();
    }
    assert.match(lines.join(), /did not stop cleanly.*no response within 4000 ms/);
  });

  it('logs an unclean stop and terminates the worker anyway', async () => {
    const { cluster, workers, lines } = setup((message) =>
      message.type === 'stop'
        ? { type: 'failed', id: message.id, code: 'STORAGE', reason: 'ENOSPC' }
        : replyNormally(message),
    );
    await cluster.start(options);
    await cluster.stop();
    assert.deepEqual(lines, ['the cluster did not stop cleanly: ENOSPC']);
    assert.equal(workers[0]?.terminated, true);
  });

  it('reports the port that is in use and returns to stopped', async () => {
    const { cluster, workers } = setup(({ id }) => ({
      type: 'failed',
      id,
      code: 'EADDRINUSE',
      port: 9093,
      reason: 'in use',
    }));
    assert.deepEqual(await cluster.start(options), {
      kind: 'portUnavailable',
      port: 9093,
      denial: undefined,
    });
    assert.equal(cluster.state.kind, 'stopped');
    assert.equal(workers[0]?.terminated, true);
  });

  it('reports a port that the system denies, so that other ports can be tried', async () => {
    const denied = { port: 9092, denial: 'reserved' } as const;
    const { cluster } = setup(({ id }) => ({ type: 'failed', id, code: 'EACCES', ...denied, reason: '' }));
    assert.deepEqual(await cluster.start(options), { kind: 'portUnavailable', ...denied });
    assert.equal(cluster.state.kind, 'stopped');
  });

  it('fails with the reason when the worker cannot start', async () => {
    const { cluster } = setup(({ id }) => ({ type: 'failed', id, code: 'INTERNAL', reason: 'no memory' }));
    assert.deepEqual(await cluster.start(options), {
      kind: 'failed',
      reason: 'no memory',
      isStorageError: false,
    });
    assert.deepEqual(cluster.state, { kind: 'failed', reason: 'no memory', isStorageError: false });
  });

  const crashes: readonly (readonly [string, (worker: ScriptedWorker) => void, string])[] = [
    [
      'a broken invariant',
      (worker) => worker.emit('message', { type: 'failed', code: 'INTERNAL', reason: 'assertion failed' }),
      'assertion failed',
    ],
    ['an exception in the thread', (worker) => worker.emit('error', new Error('boom')), 'boom'],
    ['the thread exits', (worker) => worker.emit('exit', 134), 'the worker ended with code 134'],
  ];
  for (const [cause, crash, reason] of crashes) {
    it(`fails after ${cause}, and can be restarted`, async () => {
      const { cluster, workers } = setup(replyNormally);
      await cluster.start(options);
      const [worker] = workers;
      assert.ok(worker);
      crash(worker);
      assert.deepEqual(cluster.state, { kind: 'failed', reason, isStorageError: false });
      assert.equal((await cluster.start(options)).kind, 'running');
      assert.equal(workers.length, 2);
    });
  }

  it('ends as stopped, not failed, when stopped during startup', async () => {
    const { cluster } = setup((message) =>
      message.type === 'start' ? undefined : { type: 'done', id: message.id },
    );
    const starting = cluster.start(options);
    await cluster.stop();
    assert.equal((await starting).kind, 'failed');
    assert.equal(cluster.state.kind, 'stopped');
  });

  it('forwards log lines and the memory status', async () => {
    const { cluster, workers, lines, states } = setup(replyNormally);
    await cluster.start(options);
    workers[0]?.emit('message', {
      type: 'log',
      message: 'memory: from now on the oldest records are removed',
    });
    const full = { ...memory, heldBytes: 100, refusing: true };
    workers[0]?.emit('message', { type: 'memory', memory: full });
    assert.deepEqual(lines, ['memory: from now on the oldest records are removed']);
    assert.deepEqual(states, ['starting', 'running', 'running']);
    assert.ok(cluster.state.kind === 'running');
    assert.deepEqual(cluster.state.memory, full);
  });

  it('retains a memory status that arrives before the cluster is ready', async () => {
    const { cluster, workers } = setup(replyNormally);
    const started = cluster.start(options);
    workers[0]?.emit('message', { type: 'memory', memory });
    await started;
    assert.ok(cluster.state.kind === 'running');
    assert.deepEqual(cluster.state.memory, memory);
  });

  it('refreshes the node states after a node is killed', async () => {
    const { cluster, workers } = setup(replyNormally);
    await cluster.start(options);
    await cluster.changeNode({ type: 'killNode', nodeId: 1 });
    assert.deepEqual(await cluster.refreshNodes(), [7, 8], 'client request counts');
    assert.deepEqual(workers[0]?.requestTypes, ['start', 'killNode', 'status', 'status']);
    const { state } = cluster;
    assert.ok(state.kind === 'running');
    assert.deepEqual(
      state.nodes.map((node) => node.state),
      ['killed', 'running'],
    );
  });

  it('sends the naming policy only to a starting or running cluster', async () => {
    const policies: unknown[] = [];
    const { cluster } = setup((message) => {
      if (message.type === 'enforceNaming') policies.push(message.policy);
      return replyNormally(message);
    });
    const policy = { convention: defaultConvention };
    await cluster.enforceNaming(policy);
    assert.deepEqual(policies, [], 'no worker is running');
    const starting = cluster.start(options);
    await cluster.enforceNaming(policy);
    await starting;
    await cluster.enforceNaming(undefined);
    assert.deepEqual(policies, [policy, undefined]);
  });

  it("forwards the cluster's log lines", async () => {
    const { cluster, workers, lines } = setup(replyNormally);
    await cluster.start(options);
    workers[0]?.emit('message', { type: 'log', message: 'broker 2 is the controller' });
    assert.deepEqual(lines, ['broker 2 is the controller']);
  });

  it('includes active faults in the node states', async () => {
    const { cluster } = setup((message) =>
      message.type === 'status'
        ? {
            type: 'status',
            id: message.id,
            nodes: [{ nodeId: 1, port: 9092, state: 'running', networkFault: { kind: 'slow', delayMs: 50 } }],
            isReady: true,
            readyNodeIds: [],
            memory,
            requests: [0],
            clients: ['shop'],
          }
        : replyNormally(message),
    );
    await cluster.start(options);
    await cluster.changeNode({ type: 'slowNode', nodeId: 1, delayMs: 50 });
    const { state } = cluster;
    assert.ok(state.kind === 'running');
    assert.deepEqual(state.nodes[0]?.networkFault, { kind: 'slow', delayMs: 50 });
  });

  it('rethrows a request error from the worker and keeps running', async () => {
    const { cluster } = setup((message) =>
      message.type === 'killNode'
        ? { type: 'failed', id: message.id, code: 'BAD_REQUEST', reason: 'there is no node 9' }
        : replyNormally(message),
    );
    await cluster.start(options);
    await assert.rejects(cluster.changeNode({ type: 'killNode', nodeId: 9 }), /there is no node 9/);
    assert.equal(cluster.state.kind, 'running');
  });
});
