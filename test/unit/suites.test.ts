/** Checks that the test commands together run every test file with all its cases exactly once. */
import assert from 'node:assert/strict';
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { selectJobs } from '../runner/suites.ts';

const root = join(import.meta.dirname, '..', '..');
const listFiles = (...names: readonly string[]): readonly string[] =>
  selectJobs(names).flatMap(({ files }) => files);

describe('the test suites', () => {
  const allFiles = globSync('test/**/*.test.ts', { cwd: root })
    .map((file) => file.replaceAll('\\', '/'))
    .filter((file) => !/^test\/(corpus|interop|wine)\//.test(file))
    .sort();

  it('run every file once in `test:all`', () => {
    assert.deepEqual(listFiles('all').toSorted(), allFiles);
  });

  it('run every file once with all its cases in CI', () => {
    const isComplete = (file: string): boolean =>
      !/\/shortRun\.ts'/.test(readFileSync(join(root, file), 'utf8'));
    assert.deepEqual(
      [...listFiles('quick').filter(isComplete), ...listFiles('slow', 'soak')].sort(),
      allFiles,
    );
  });

  it('have no job without files', () => {
    const jobs = selectJobs(['all', 'soak']);
    assert.deepEqual(
      jobs.filter(({ files, script }) => files.length === 0 && script === undefined),
      [],
    );
  });

  it('have no unit test that starts a process or a cluster with sockets', () => {
    const starter = /from '(node:child_process|.*\/(startCluster|startStoredCluster)\.ts)'/;
    const files = listFiles('unit').filter((file) => starter.test(readFileSync(join(root, file), 'utf8')));
    assert.deepEqual(files, [], 'Move these files to test/integration.');
  });
});
