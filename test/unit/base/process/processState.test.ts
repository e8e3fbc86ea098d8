import assert from 'node:assert/strict';
import { mock } from 'node:test';
import { isOwnProcess } from '../../../../src/base/process/processState.ts';
import { isRunningLocally, type LockHolder } from '../../../../src/base/storedData/lockHolder.ts';

const pid = process.pid + 1;
const holder: LockHolder = { path: '', text: '', pid, otherHost: undefined, stamp: undefined };

function failSignal(code: string): void {
  mock.method(process, 'kill', () => {
    throw Object.assign(new Error(code), { code });
  });
}

describe('the state of a process', () => {
  afterEach(() => mock.reset());

  it("counts the current process as the user's own", () => {
    assert.equal(isOwnProcess(process.pid), true);
  });

  it("respects the lock of another user's process", () => {
    failSignal('EPERM');
    assert.deepEqual([isOwnProcess(pid), isRunningLocally(holder)], [false, true]);
  });

  it('ignores the lock of a process that has ended', () => {
    failSignal('ESRCH');
    assert.deepEqual([isOwnProcess(pid), isRunningLocally(holder)], [false, false]);
  });
});
