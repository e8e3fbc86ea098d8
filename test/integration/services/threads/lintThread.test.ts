/**
 * The supervision of the linter's thread, against a worker that hangs on every file whose name starts with
 * `hang`.
 */
import assert from 'node:assert/strict';
import { join } from 'node:path';
import type { ScanProgress } from '../../../../src/analysis/workspace/control.ts';
import { LintThread } from '../../../../src/services/threads/lintThread.ts';
import { TestFolder } from '../../../unit/analysis/workspace/testFolder.ts';
import { useFakeClock } from '../../../unit/fakeClock.ts';

const hangingWorker = `const { parentPort } = require('node:worker_threads');
parentPort.on('message', ({ id, folder, paths, excluded }) => {
  for (const path of paths.filter((path) => !excluded.includes(path))) {
    parentPort.postMessage({ kind: 'progress', id, folder, progress: { finished: 0, path } });
    if (path.startsWith('hang')) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0);
  }
  parentPort.postMessage({ kind: 'scanned', id, result: { skipped: excluded } });
});`;

describe('LintThread', () => {
  const clock = useFakeClock();
  /** Time passes only while the worker hangs, so a slow start cannot trigger the watchdog. */
  const progress = ({ path }: ScanProgress): void => {
    if (path?.startsWith('hang')) void clock.advance(1_500);
  };
  const folder = new TestFolder();
  let thread: LintThread;
  beforeEach(() => {
    folder.create();
    folder.write({ 'worker.cjs': hangingWorker });
    thread = new LintThread(join(folder.root, 'worker.cjs'), { timeoutMs: 1_500 });
  });
  afterEach(async () => {
    await thread.close();
    folder.remove();
  });

  it('repeats a scan without the file on which it hangs, and skips that file until it is saved', async () => {
    const { skipped } = await thread.scan(folder.root, { paths: ['a.ts', 'hang.ts', 'b.ts'], progress });
    assert.deepEqual(skipped, ['hang.ts']);
    assert.equal((await thread.findNames(folder.root, 'hang.ts', '')).skipReason, 'incomplete');
    folder.write({ 'hang.ts': 'saved' });
    assert.deepEqual((await thread.scan(folder.root, { paths: ['a.ts'] })).skipped, []);
  });

  it('gives up with the reason after three restarts', async () => {
    const paths = ['hang1.ts', 'hang2.ts', 'hang3.ts', 'hang4.ts'];
    await assert.rejects(
      thread.scan(folder.root, { paths, progress }),
      /the linter made no progress for 1\.5 s/,
    );
  });
});
