/** Tests a stored cluster whose working directory was deleted. */
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, renameSync, rmdirSync } from 'node:fs';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { ClusterClient } from '../../src/client/clusterClient.ts';
import { requireFeature } from '../requireFeature.ts';
import { temporaryDirectory } from '../unit/cluster/server/storage/temporaryDirectory.ts';

const cliPath = join(import.meta.dirname, '../../dist/cli.cjs');

describe('broker with a relative --data-dir', () => {
  const directory = temporaryDirectory();

  it('exits with an error if its working directory was deleted', async function () {
    requireFeature(this, 'deletedWorkingDirectory');
    const cwd = join(directory(), 'project');
    mkdirSync(cwd);
    const args = [cliPath, 'broker', '--port=0', '--brokers=1', '--no-file', '--data-dir=data'];
    const child = spawn(process.execPath, args, { cwd, timeout: 30_000, killSignal: 'SIGKILL' });
    const result = Promise.all([once(child, 'exit'), text(child.stderr)]);
    const [, address = ''] = String(await once(child.stdout, 'data')).split(/\s/);
    // The broker is suspended, so that it does not create its directory again between the two steps.
    child.kill('SIGSTOP');
    renameSync(join(cwd, 'data'), join(directory(), 'removed'));
    rmdirSync(cwd);
    child.kill('SIGCONT');
    const client = new ClusterClient({ profile: { id: 'test', name: 'test', bootstrapServers: [address] } });
    // The topic needs a new directory. Only the broker's exit matters, not the result of the request.
    client.createTopic({ name: 'orders', partitions: 1, replicationFactor: 1 }).catch(() => {});
    const [[code], stderr] = await result.finally(() => client.close());
    assert.equal(code, 1);
    assert.match(stderr, /data directory .* does not exist/);
  });
});
