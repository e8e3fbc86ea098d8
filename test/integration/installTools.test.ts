/** Tests the last step of `npm ci`. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

const root = join(import.meta.dirname, '..', '..');

describe('the installation of the development tools', () => {
  it('locks every tool in the root node_modules, where the scripts look for it', () => {
    const { packages } = JSON.parse(readFileSync(join(root, 'package-lock.json'), 'utf8'));
    const nested = Object.keys(packages).filter((path) => path.startsWith('scripts/tools/node_modules/'));
    assert.deepEqual(nested, []);
  });
});
