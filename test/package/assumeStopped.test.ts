/** Checks that the command line and the MCP server change a paused consumer's group only on request. */
// @slow

import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ConnectionPool } from '../../src/client/connection/connectionPool.ts';
import { consumerGroupHeartbeatApi } from '../../src/formats/protocol/messages/consumerGroupHeartbeat.ts';
import { waitForResult } from '../conformance/eddy/waitForResult.ts';
import { cleanUp, eventually } from '../conformance/support.ts';
import { useFolderFixture } from '../integration/cli/ui/folderFixture.ts';
import { cliPath, connectMcp } from './mcpClient.ts';

const groupId = 'billing';
const topic = 'orders';

describe('a connected consumer whose session has expired', () => {
  const fixture = useFolderFixture();
  const { defer } = cleanUp();

  async function start() {
    const folder = mkdtempSync(join(tmpdir(), 'eddy-stopped-'));
    defer(async () => rmSync(folder, { recursive: true }));
    const { server, client } = await fixture.startEddy();
    mkdirSync(join(folder, '.eddy'));
    writeFileSync(
      join(folder, '.eddy/cluster.json'),
      JSON.stringify({ brokers: 1, port: server.nodes[0]?.port }),
    );
    await client.produce([{ topic, value: Buffer.from('a') }]);
    await client.admin.alterGroupOffsets(groupId, [{ topic, partition: 0, offset: 1 }]);
    const pool = new ConnectionPool(client.profile, { clientId: 'shop' });
    defer(() => pool.close());
    const [broker = assert.fail('no broker')] = (await client.metadata()).brokers;
    const member = { groupId, memberId: 'member-1', memberEpoch: 0, rebalanceTimeoutMs: 60_000 };
    const request = { ...member, subscribedTopicNames: [topic], topicPartitions: [] };
    assert.equal((await pool.request(consumerGroupHeartbeatApi, broker, request)).errorCode, 0);
    server.advance('2m');
    const describe = () => client.describeGroup(groupId);
    await eventually('the empty group', async () => (await describe()).members.length === 0 || undefined);
    return { folder, readOffset: async () => (await describe()).partitions[0]?.committed };
  }

  for (const [command, offset] of [
    ['reset billing --topic orders --to earliest', 0],
    ['delete billing --topic orders', undefined],
    ['delete billing', undefined],
  ] as const) {
    it(`blocks "group ${command}" without both --assume-stopped and a confirmation`, async () => {
      const { folder, readOffset } = await start();
      const env = { ...process.env, EDDY_BOOTSTRAP_SERVERS: '' };
      const run = (...options: readonly string[]) =>
        waitForResult(
          spawn(process.execPath, [cliPath, 'group', ...command.split(' '), ...options], {
            cwd: folder,
            env,
          }),
        );
      assert.equal((await run('--assume-stopped')).code, 2);
      const rejected = await run('--yes');
      assert.equal(rejected.code, 3);
      assert.match(rejected.stderr, /shop sends no heartbeats, but is still connected.*--assume-stopped/);
      assert.equal(await readOffset(), 1);
      assert.equal((await run('--yes', '--assume-stopped')).code, 0);
      assert.equal(await readOffset(), offset);
    });
  }

  it('blocks the MCP tool without assumeStopped', async () => {
    const { folder, readOffset } = await start();
    const mcp = await connectMcp(folder);
    defer(() => mcp.close());
    const target = { group: groupId, topic };
    const reset = { ...target, action: 'reset', to: 'earliest' };
    for (const input of [reset, { ...target, action: 'delete' }])
      assert.match(await mcp.fail('group', input), /still connected.*assumeStopped/);
    await mcp.call('group', { ...reset, assumeStopped: true });
    assert.equal(await readOffset(), 0);
  });
});
