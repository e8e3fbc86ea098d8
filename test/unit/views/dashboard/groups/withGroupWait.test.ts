import assert from 'node:assert/strict';
import { withGroupWait } from '../../../../../src/views/dashboard/groups/withGroupWait.ts';
import { ScriptedHost } from '../host/scriptedHost.ts';

describe('withGroupWait', () => {
  it('prompts the user to stop only the consumers that still run', async () => {
    const host = new ScriptedHost();
    const messages: unknown[] = [];
    host.withProgress = (_title, work) =>
      work(new AbortController().signal, { report: ({ message }) => void messages.push(message) });
    await withGroupWait(host, 'billing', async ({ onWaiting }) => {
      onWaiting?.({ runningCount: 2, rejoinSeconds: 80 });
      onWaiting?.({ runningCount: 0, rejoinSeconds: 60 });
      onWaiting?.({ runningCount: 0, rejoinSeconds: 0 });
    });
    assert.match(
      messages.join('\n'),
      /^Updating group billing…\nStop .*\(running: 2\).*\n.*may still be running. Eddy waits 60 s.*\nUpdating group billing…$/,
    );
  });

  it('warns after a timeout, but not after a cancellation', async () => {
    const host = new ScriptedHost();
    assert.equal(await withGroupWait(host, 'billing', async () => 'cancelled'), 'cancelled');
    assert.equal(host.messages.length, 0);
    await withGroupWait(host, 'billing', async () => 'timedOut');
    assert.match(
      host.messages.join(),
      /^warning: Nothing was changed, because consumers of billing are still running/,
    );
  });
});
