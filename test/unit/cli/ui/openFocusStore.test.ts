/** Tests the files in which `eddy ui` stores the focus. */
import assert from 'node:assert/strict';
import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { openFocusStore } from '../../../../src/cli/ui/openFocusStore.ts';

describe('focus store', () => {
  let folder: string;
  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), 'eddy-focus-'));
  });
  afterEach(() => rmSync(folder, { recursive: true }));

  it('retains the focus of two parallel runs', async () => {
    const keys = ['a:9092', 'b:9092'];
    await Promise.all(keys.map((key) => openFocusStore(folder, assert.fail).update(key, key)));
    assert.deepEqual(keys.map(openFocusStore(folder, assert.fail).get), keys);
  });

  it('reports a damaged file and a failed write, and continues', async () => {
    const warnings: string[] = [];
    const open = (path: string) => openFocusStore(path, (message) => warnings.push(message));
    await open(folder).update('a', 1);
    const file = join(folder, ...readdirSync(folder));
    writeFileSync(file, '{');
    assert.equal(open(folder).get('a'), undefined);
    const unwritable = open(file);
    await unwritable.update('a', 2);
    assert.equal(unwritable.get('a'), 2);
    assert.match(warnings.join('\n'), /not valid JSON.*\n.*this run only/);
  });
});
