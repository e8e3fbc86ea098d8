/** Tests that Git and other users cannot see a data directory that the cluster creates. */
import assert from 'node:assert/strict';
import { chmodSync, existsSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { Persistence } from '../../../../../src/cluster/server/storage/persistence.ts';
import { requireFeature } from '../../../../requireFeature.ts';
import { temporaryDirectory } from '../../../../unit/cluster/server/storage/temporaryDirectory.ts';

describe('the data directory', () => {
  const root = temporaryDirectory();

  async function openAndClose(directory: string): Promise<void> {
    const persistence = await Persistence.open({ directory, flush: 'os' }, [1], () => {});
    await persistence.close();
  }

  it('is ignored by Git if the cluster creates it', async () => {
    await openAndClose(join(root(), 'data'));
    assert.equal(readFileSync(join(root(), 'data', '.gitignore'), 'utf8'), '*\n');
  });

  it('is private only if the cluster creates it', async function () {
    requireFeature(this, 'fileModes');
    const directories = [join(root(), 'parent', 'data'), root()];
    chmodSync(root(), 0o755);
    for (const directory of directories) await openAndClose(directory);
    assert.deepEqual(
      directories.map((directory) => statSync(directory).mode & 0o777),
      [0o700, 0o755],
    );
  });

  it("hides none of the user's files if it already exists", async () => {
    await openAndClose(root());
    assert.equal(existsSync(join(root(), '.gitignore')), false);
  });
});
