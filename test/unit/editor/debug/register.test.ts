/** Tests a debug launch while the cluster is starting. */
import assert from 'node:assert/strict';
import { mock } from 'node:test';
import { setImmediate } from 'node:timers/promises';
import type * as vscode from 'vscode';
import { longWorkMs } from '../../../../src/views/dashboard/host/progress.ts';
import { debug, EventEmitter, resetUser, stub, user, window, withStubs } from '../fakeVscode.ts';

const { registerDebugging } = await import('../../../../src/editor/debug/register.ts');

describe('a debug launch while the cluster starts', () => {
  const configuration = { type: 'node', request: 'launch', name: 'billing' };
  const connection = { service: { profile: { bootstrapServers: ['127.0.0.1:9092'] } } };

  async function launch(terminalVariables: boolean) {
    const [ended, cancelled, stopped] = [
      new EventEmitter<void>(),
      new EventEmitter<void>(),
      new EventEmitter<void>(),
    ];
    const file = { content: { terminalVariables } };
    const pendingStart = new Promise((resolve) => ended.event(resolve));
    const local = { connection: undefined, projectFile: file, project: { file }, pendingStart };
    const register = mock.method(debug, 'registerDebugConfigurationProvider');
    mock.method(window, 'withProgress', (_options: unknown, run: (...args: unknown[]) => unknown) =>
      run(stub, { onCancellationRequested: cancelled.event }),
    );
    registerDebugging(withStubs(local) as never, stub);
    const provider = register.mock.calls[0]?.arguments[1] as vscode.DebugConfigurationProvider;
    const token = { isCancellationRequested: false, onCancellationRequested: stopped.event };
    const result = provider.resolveDebugConfigurationWithSubstitutedVariables?.(
      undefined,
      configuration,
      token,
    );
    await setImmediate();
    return { result, local, ended, cancelled, stopped };
  }

  beforeEach(resetUser);
  afterEach(() => mock.reset());

  it('waits for the variables', async () => {
    const { result, local, ended } = await launch(true);
    Object.assign(local, { connection });
    ended.fire();
    assert.equal((await result)?.env?.KAFKA_BOOTSTRAP_SERVERS, '127.0.0.1:9092');
    assert.deepEqual(user.messages, []);
  });

  it('does not wait unless the cluster file enables the variables', async () => {
    const { result } = await launch(false);
    assert.equal(await result, configuration);
  });

  it('continues with a warning if the cluster does not start', async () => {
    const { result, ended } = await launch(true);
    ended.fire();
    assert.equal(await result, configuration);
    assert.match(user.messages.join(), /^warning: "billing" starts without/);
  });

  for (const event of ['cancelled', 'stopped'] as const) {
    it(`ends when it is ${event}`, async () => {
      mock.timers.enable({ apis: ['setTimeout'] });
      const pending = await launch(true);
      mock.timers.tick(longWorkMs);
      await setImmediate();
      pending[event].fire();
      assert.equal(await pending.result, undefined);
    });
  }
});
