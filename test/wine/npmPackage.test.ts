/** Runs `startCluster` and the MCP server of the packed npm package with Node.js for Windows. */
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { buildSync } from 'esbuild';
import { cliPath, createFolder, runNode } from './windows.ts';

/** It does not use `fetch`, whose socket options make `connect` fail under Wine 8. */
const clusterProgram = `import { once } from 'node:events';
import { request } from 'node:http';
import { text } from 'node:stream/consumers';
import { startCluster } from 'eddy-kafka';
const cluster = await startCluster({ schemaRegistry: true, topics: { orders: { partitions: 1 } } });
async function send(method, path, body) {
  const options = { method, agent: false, headers: { 'content-type': 'application/json' } };
  const [response] = await once(request(cluster.schemaRegistryUrl + path, options).end(body), 'response');
  return await text(response);
}
await cluster.saveSnapshot('스냅샷 1.eddy');
await send('POST', '/subjects/orders-value/versions', JSON.stringify({ schema: '"string"' }));
await cluster.kill(2);
await cluster.start(2);
console.log(await send('GET', '/subjects'));
await cluster.restoreSnapshot('스냅샷 1.eddy');
console.log(await send('GET', '/subjects'));
await cluster.stop();
`;

describe('the npm package on Windows', () => {
  it('starts a cluster with a schema registry, restarts a broker, and restores a snapshot', async () => {
    const folder = createFolder({ 'program.mjs': clusterProgram });
    assert.equal(await runNode(folder, ['program.mjs']), '["orders-value"]\n[]\n');
  });

  it('connects the MCP server to the cluster of an editor', async () => {
    const folder = createFolder();
    buildSync({
      entryPoints: [join(import.meta.dirname, 'agent.ts')],
      outfile: join(folder, 'agent.cjs'),
      bundle: true,
      platform: 'node',
    });
    const [cluster = '', , messages = ''] = (await runNode(folder, ['agent.cjs', cliPath])).split('\n');
    assert.match(cluster, /"owner":"editor"/);
    assert.match(messages, /"value":"서울"/);
  });
});
