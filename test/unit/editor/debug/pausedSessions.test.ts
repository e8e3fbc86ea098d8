/** Tests the detection of a pause with the message orders of different debug adapters. */
import assert from 'node:assert/strict';
import { PausedSessions } from '../../../../src/editor/debug/pausedSessions.ts';

describe('PausedSessions', () => {
  let sessions: PausedSessions;
  let changes: boolean[];

  beforeEach(() => {
    changes = [];
    sessions = new PausedSessions(() => changes.push(sessions.isAnyPaused));
  });

  function startPaused(id = 'first', allThreadsStopped = false) {
    const tracker = sessions.createDebugAdapterTracker({ id });
    const emit = (event: string, body?: object) => tracker.onDidSendMessage?.({ type: 'event', event, body });
    const request = (command: string, threadId?: number) =>
      tracker.onWillReceiveMessage?.({ type: 'request', seq: 7, command, arguments: { threadId } });
    const respond = (success: boolean, body?: object) =>
      tracker.onDidSendMessage?.({ type: 'response', request_seq: 7, success, body });
    emit('stopped', { threadId: 1, allThreadsStopped });
    return { tracker, emit, request, respond };
  }

  for (const command of ['continue', 'next', 'stepOut', 'restart', 'disconnect'])
    it(`resumes after "${command}" without a "continued" event`, () => {
      const { request, respond } = startPaused('go', true);
      request(command, 2);
      respond(true);
      assert.deepEqual(changes, [true, false]);
    });

  it('stays paused after a failed step, another request, and a stop that overtakes the response', () => {
    const { emit, request, respond } = startPaused();
    request('next', 1);
    respond(false);
    request('stackTrace', 1);
    respond(true);
    request('continue', 1);
    emit('stopped', { threadId: 1 });
    respond(true);
    assert.deepEqual(changes, [true]);
  });

  it('stays paused until the last of several threads runs or exits', () => {
    const { emit, request, respond } = startPaused();
    for (const threadId of [2, 3, 4]) emit('stopped', { threadId });
    request('next', 1);
    respond(true);
    request('continue', 2);
    respond(true, { allThreadsContinued: false });
    emit('continued', { threadId: 3, allThreadsContinued: false });
    assert.deepEqual(changes, [true]);
    emit('thread', { threadId: 4, reason: 'exited' });
    assert.deepEqual(changes, [true, false]);
  });

  it('ends the pause however a session ends, and ignores its later messages', () => {
    const last = startPaused('last');
    startPaused('terminated').emit('terminated');
    startPaused('crashed').tracker.onExit?.(1, undefined);
    startPaused('disconnected').tracker.onError?.(new Error('connection closed'));
    startPaused('stopped').tracker.onWillStopSession?.();
    assert.deepEqual(changes, [true]);
    sessions.remove({ id: 'last' });
    last.emit('stopped', { threadId: 1 });
    assert.deepEqual(changes, [true, false]);
  });

  it('follows a restarted session after its previous adapter exits', () => {
    const previous = startPaused();
    startPaused();
    previous.tracker.onExit?.(0, undefined);
    assert.deepEqual(changes, [true, false, true]);
  });
});
