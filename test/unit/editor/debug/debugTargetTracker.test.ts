/** Tests how the processes of debug sessions are identified. */
import assert from 'node:assert/strict';
import { DebugTargetTracker } from '../../../../src/editor/debug/debugTargetTracker.ts';

describe('DebugTargetTracker', () => {
  it('reports the local processes of the current sessions', () => {
    let pids: readonly number[] = [];
    const tracker = new DebugTargetTracker(() => {
      pids = tracker.targets.pids;
    });
    const start = (type: string, event: string, body: object) =>
      tracker.createDebugAdapterTracker({ id: type, type }).onDidSendMessage?.({ event, body });
    start('debugpy', 'process', { systemProcessId: 100 });
    start('java', 'processid', { processId: 200 });
    start('go', 'process', { systemProcessId: 300, isLocalProcess: false });
    assert.deepEqual(pids, [100, 200]);
    tracker.remove({ id: 'java', type: 'java' });
    assert.deepEqual(pids, [100]);
  });

  it('includes Node during a Node session, but not for a browser or an empty debug terminal', () => {
    const changes: boolean[] = [];
    const tracker = new DebugTargetTracker(() => changes.push(tracker.targets.includesNode));
    for (const type of ['pwa-chrome', 'node-terminal', 'pwa-node'])
      tracker.createDebugAdapterTracker({ id: type, type });
    tracker.remove({ id: 'pwa-node', type: 'pwa-node' });
    assert.deepEqual(changes, [false, false, true, false]);
  });
});
