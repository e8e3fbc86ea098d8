/** Tests the batches, limits and events of the process look-up, with a fake operating system. */
import assert from 'node:assert/strict';
import type { ObservedClient } from '../../../../../src/cluster/diagnosis/events.ts';
import {
  getSocketKey,
  type ProcessSource,
} from '../../../../../src/cluster/server/processes/processSource.ts';
import { ProcessTracker } from '../../../../../src/cluster/server/processes/processTracker.ts';
import { useFakeClock } from '../../../fakeClock.ts';

function createTracker({ executable = '/shop/orders', pid = process.pid + 1, durationMs = 1 } = {}) {
  const system = { batchCount: 0, isRunning: true, isBroken: false, needsDebuggers: true };
  const events: string[] = [];
  const source: ProcessSource = {
    async findOwners(sockets) {
      system.batchCount++;
      if (system.isBroken) throw new Error('no lsof');
      await new Promise((resolve) => setTimeout(resolve, durationMs));
      return new Map(sockets.map((ports) => [getSocketKey(ports), pid]));
    },
    readLaunch: async () => ({ executable, args: [] }),
  };
  const tracker = new ProcessTracker({
    source,
    isRunning: () => system.isRunning,
    needsDebuggers: () => system.needsDebuggers,
    now: Date.now,
    emit: (event) => {
      if (event.type === 'debuggerChanged') events.push(`debugger ${event.mayHaveDebugger}`);
      else events.push(`${event.type} ${'process' in event && event.process.id}`);
    },
    log: (message) => events.push(message),
  });
  let connectionId = 0;
  const connect = (): ObservedClient => {
    const client: ObservedClient = { connectionId: ++connectionId, clientId: 'app', family: 'java' };
    tracker.addConnection(client, { clientPort: connectionId, brokerPort: 9092 });
    return client;
  };
  return { tracker, system, events, connect, source };
}

describe('ProcessTracker', () => {
  const clock = useFakeClock();

  it('looks up several connections together, and only once', async () => {
    const { system, events, connect } = createTracker();
    connect();
    connect();
    await clock.advance(300);
    assert.deepEqual([system.batchCount, events], [1, ['processFound 1', 'processFound 1']]);
  });

  it('reports an exit, and treats a reused PID as a new process', async () => {
    const { tracker, system, events, connect } = createTracker();
    const client = connect();
    await clock.advance(100);
    tracker.removeConnection(client);
    tracker.reportExits();
    assert.deepEqual(events, ['processFound 1']);
    system.isRunning = false;
    tracker.reportExits();
    connect();
    await clock.advance(100);
    assert.deepEqual(events, ['processFound 1', 'processExited 1', 'processFound 2']);
  });

  it('reports the debugger of a launch once, after its process', async () => {
    const { events, connect } = createTracker({ executable: '__debug_bin1' });
    connect();
    connect();
    await clock.advance(100);
    assert.deepEqual(events, ['processFound 1', 'debugger true', 'processFound 1']);
  });

  it('reports each known change of the debugger until the process exits', async () => {
    const { tracker, system, source, events, connect } = createTracker();
    const results = [false, true, undefined, true, false, true];
    source.createDebuggerCheck = () => () => results.shift();
    const client = connect();
    await clock.advance(8_100);
    tracker.removeConnection(client);
    system.isRunning = false;
    tracker.reportExits();
    await clock.advance(2_000);
    assert.deepEqual(events.slice(1), [
      'debugger false',
      'debugger true',
      'debugger false',
      'processExited 1',
    ]);
  });

  it('checks for debuggers only while the cluster holds their processes', async () => {
    const { system, events, connect } = createTracker({ executable: '__debug_bin1' });
    system.needsDebuggers = false;
    connect();
    await clock.advance(100);
    assert.deepEqual(events, ['processFound 1']);
    system.needsDebuggers = true;
    await clock.advance(2_000);
    assert.deepEqual(events, ['processFound 1', 'debugger true']);
  });

  it('ignores forwarders and its own process', async () => {
    const names = ['/usr/bin/ssh', '/usr/bin/socat', '/usr/bin/docker-proxy', 'com.docker.backend.exe'];
    for (const options of [...names.map((executable) => ({ executable })), { pid: process.pid }]) {
      const { system, events, connect } = createTracker(options);
      connect();
      await clock.advance(100);
      assert.deepEqual([system.batchCount, events], [1, []]);
    }
  });

  it('skips connections that close before or during the look-up', async () => {
    const { tracker, system, events, connect } = createTracker({ durationMs: 100 });
    for (const openMs of [10, 100]) {
      const client = connect();
      await clock.advance(openMs);
      tracker.removeConnection(client);
      await clock.advance(100);
    }
    assert.deepEqual([system.batchCount, events], [1, []]);
  });

  it('pauses after a burst if a client connects continuously', async () => {
    const fast = createTracker();
    const slow = createTracker({ durationMs: 1_500 });
    for (let count = 0; count < 90; count++) {
      fast.connect();
      slow.connect();
      await clock.advance(100);
    }
    assert.deepEqual([fast.system.batchCount, slow.system.batchCount], [13, 3]);
  });

  it('logs a failure once, and continues with later connections', async () => {
    const { system, events, connect } = createTracker();
    for (const isBroken of [true, true, false]) {
      system.isBroken = isBroken;
      connect();
      await clock.advance(100);
    }
    assert.match(events.join('\n'), /^the process look-up failed.*no lsof\nprocessFound 1$/);
  });
});
