/** Tests the cache folder of the browser workbench. */
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { removeInterruptedDownloads } from '../../scripts/codeServer.ts';

describe('the cache of the browser workbench', () => {
  let cache: string;

  before(() => {
    cache = mkdtempSync(join(tmpdir(), 'eddy-cache-'));
  });

  after(() => rmSync(cache, { recursive: true, force: true }));

  it('loses an interrupted download, but no installation and no running download', () => {
    const { pid: endedPid } = spawnSync(process.execPath, ['--version']);
    const retained = [`code-server-4.103.${endedPid}`, `code-server-4.139.1.${process.pid}`];
    for (const name of [...retained, `code-server-4.139.1.${endedPid}`])
      mkdirSync(join(cache, name, 'node_modules'), { recursive: true });
    removeInterruptedDownloads(cache);
    assert.deepEqual(readdirSync(cache).sort(), retained);
  });
});
