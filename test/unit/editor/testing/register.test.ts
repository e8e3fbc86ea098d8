/** Tests the search for `.kafka` tests at activation. A test controller makes the Testing icon appear. */
import assert from 'node:assert/strict';
import { mock } from 'node:test';
import { setImmediate } from 'node:timers/promises';
import { type Disposable, stub, tests, workspace } from '../fakeVscode.ts';

const { registerTesting } = await import('../../../../src/editor/testing/register.ts');

describe('registerTesting', () => {
  const subscriptions: Disposable[] = [];

  afterEach(() => {
    for (const subscription of subscriptions.splice(0)) subscription.dispose();
    mock.restoreAll();
    workspace.fs = stub;
  });

  for (const [outcome, text, controllerCount] of [
    ['creates no controller without a test', 'CONSUMER audit\ntopic: orders\n', 0],
    ['creates one controller for all tests', 'CONSUMER audit\ntopic: orders\n-- @expect count 1\n', 1],
  ] as const) {
    it(`does not wait for the search, and ${outcome}`, async () => {
      const search = setImmediate([{ path: '/shop/a.kafka' }, { path: '/shop/b.kafka' }]);
      mock.method(workspace, 'findFiles', () => search);
      mock.method(workspace, 'asRelativePath', () => 'a.kafka');
      const readFile = mock.fn(async () => Buffer.from(text));
      workspace.fs = { readFile };
      const createController = mock.method(tests, 'createTestController');

      assert.ok('eddy.kafkaFile.runFile' in registerTesting({ subscriptions } as never, stub, stub));
      assert.equal(createController.mock.callCount(), 0);

      await search;
      await setImmediate();
      assert.deepEqual([readFile.mock.callCount(), createController.mock.callCount()], [2, controllerCount]);
    });
  }
});
