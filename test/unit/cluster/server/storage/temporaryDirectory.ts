/** Provides a temporary directory for each test, and deletes it afterwards. */
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

/** Must be called inside a `describe`. Returns a getter for the directory of the current test. */
export function temporaryDirectory(): () => string {
  let path = '';
  beforeEach(async () => {
    path = await mkdtemp(join(tmpdir(), 'eddy-unit-'));
  });
  // Windows cannot remove a directory until its deleted files are closed, and a write may still be running.
  afterEach(() => rm(path, { recursive: true, force: true, maxRetries: 5 }));
  return () => path;
}
