/** Tests the command line and the MCP server as a user who may only read the topics of one prefix. */
// @slow

import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ClusterClient } from '../../src/client/clusterClient.ts';
import type { Cluster, startCluster as StartCluster } from '../../src/package/index.d.cts';
import { cliPath, connectMcp } from './mcpClient.ts';

const { startCluster }: { readonly startCluster: typeof StartCluster } = createRequire(import.meta.url)(
  join(cliPath, '../package/index.cjs'),
);
const denied = /No Describe permission on topic "salaries"/;

describe('a user with few permissions', () => {
  let cluster: Cluster;
  let folder: string;

  before(async () => {
    folder = await mkdtemp(join(tmpdir(), 'eddy-permissions-'));
    cluster = await startCluster({
      brokers: 1,
      topics: {
        'shop.orders': { partitions: 2 },
        salaries: { partitions: 1 },
        'audit.logins': { partitions: 1 },
      },
      sasl: { mechanisms: ['PLAIN'], users: { admin: 'secret', anna: 'secret' } },
      authorizer: { superUsers: ['admin'] },
    });
    const security = { sasl: { mechanism: 'PLAIN', username: 'admin', password: 'secret' } } as const;
    const client = new ClusterClient({
      profile: { id: 'x', name: 'x', bootstrapServers: cluster.brokers, security },
    });
    const target = { name: 'shop.', isPrefix: true, principal: 'User:anna', host: '*', isDenied: false };
    for (const type of ['topic', 'group'] as const)
      await client.admin.createAcls({ ...target, type }, ['Read']);
    await client.admin.createAcls({ ...target, type: 'topic', name: 'audit.' }, ['Describe']);
    await client.admin.createAcls({ ...target, type: 'group', name: 'audit.' }, ['Describe']);
    await client.admin.alterGroupOffsets('audit.trail', [{ topic: 'shop.orders', partition: 0, offset: 0 }]);
    await client.produce([{ topic: 'audit.logins', value: Buffer.from('login') }]);
    await client.close();
    await writeFile(
      join(folder, 'anna.properties'),
      `bootstrap.servers=${cluster.brokers}\nsecurity.protocol=SASL_PLAINTEXT\nsasl.mechanism=PLAIN\nsasl.username=anna\nsasl.password=secret\n`,
    );
  });

  after(async () => {
    await cluster.stop();
    await rm(folder, { recursive: true });
  });

  function runEddy(command: string): Promise<{ code: unknown; stdout: string; stderr: string }> {
    const args = [cliPath, ...command.split(' '), '--config', 'anna.properties'];
    return new Promise((resolve) => {
      execFile(process.execPath, args, { cwd: folder }, (error, stdout, stderr) =>
        resolve({ code: error === null ? 0 : (error.code ?? error.signal), stdout, stderr }),
      );
    });
  }

  for (const [command, message] of [
    ['read salaries', denied],
    ['topic describe salaries', denied],
    ['read sal*', /No visible topic matches "sal\*".*Describe permission/],
    ['trace order-1 --topic sal*', /No visible topic matches sal\*/],
    ['read shop.ref*', /topic not found: shop\.ref\*/],
    ['groups payroll', /No Describe permission on group "payroll"/],
    ['read shop.refunds', /topic not found: shop\.refunds/],
    ['groups shop.billing', /consumer group not found: shop\.billing/],
  ] as const) {
    it(`${command} exits with 2 and prints the reason`, async () => {
      const { code, stderr } = await runEddy(command);
      assert.match(stderr, message);
      assert.equal(code, 2);
    });
  }

  for (const kind of ['topics', 'groups']) {
    it(`${kind} reports on standard error that the list is filtered`, async () => {
      const { code, stdout, stderr } = await runEddy(kind);
      assert.match(stderr, new RegExp(`The cluster hides ${kind}`));
      assert.doesNotMatch(stdout, /hides/);
      assert.equal(code, 0);
    });
  }

  for (const [command, hasNote] of [
    ['trace order-1', true],
    ['read s*', true],
    ['trace order-1 --topic shop.orders', false],
    ['read shop.orders', false],
  ] as const) {
    it(`${command} prints ${hasNote ? 'a' : 'no'} note on hidden topics`, async () => {
      const { code, stdout, stderr } = await runEddy(command);
      assert.deepEqual([code, stdout, stderr.includes('The cluster hides topics')], [0, '', hasNote]);
    });
  }

  it('read names the topic of a pattern that the user may not read', async () => {
    const { code, stderr } = await runEddy('read audit.*');
    assert.match(stderr, /No Read permission on topic "audit\.logins"/);
    assert.equal(code, 3);
  });

  it('publish --wait stops before the send, because it could not see a dead letter', async () => {
    await writeFile(join(folder, 'order.txt'), 'bad\n');
    const { code, stdout, stderr } = await runEddy('publish shop.orders order.txt --wait');
    assert.match(stderr, /nothing was sent.*\n.*No Describe permission on the cluster/);
    assert.deepEqual([code, stdout], [3, '']);
  });

  it('group reset names the missing permission', async () => {
    const { code, stderr } = await runEddy('group reset audit.trail --topic shop.orders --to earliest --yes');
    assert.match(stderr, /No Read permission on group "audit\.trail"/);
    assert.equal(code, 3);
  });

  it('topic describe prints the partitions without the configs', async () => {
    const { code, stdout, stderr } = await runEddy('topic describe shop.orders --format json');
    const { partitions, configs } = JSON.parse(stdout);
    assert.deepEqual([code, partitions.length, configs], [3, 2, null]);
    assert.match(stderr, /No DescribeConfigs permission on topic "shop\.orders"/);
  });

  it('trace distinguishes a denied topic from a missing one', async () => {
    const { code, stderr } = await runEddy(
      'trace order-1 --topic salaries --topic shop.refunds --topic shop.orders',
    );
    assert.match(stderr, /without Describe permission were not searched: salaries\./);
    assert.match(stderr, /No topic matches shop\.refunds/);
    assert.equal(code, 2);
  });

  it('the MCP tools name the missing permission', async () => {
    const mcp = await connectMcp(folder, { args: ['--cluster', 'team=anna.properties'] });
    try {
      for (const tool of ['describe', 'read', 'wait_for'])
        assert.match(await mcp.fail(tool, { cluster: 'team', topic: 'salaries' }), denied);
      const { configs, partitions, groupsNote } = await mcp.call('describe', {
        cluster: 'team',
        topic: 'shop.orders',
      });
      assert.match(configs, /No DescribeConfigs permission/);
      assert.equal(partitions.length, 2);
      assert.match(groupsNote, /hides groups/);
      assert.match((await mcp.call('describe', { cluster: 'team' })).topicsNote, /hides topics/);
      const { notes } = await mcp.call('trace', { cluster: 'team', value: 'order-1' });
      assert.match(notes.join(), /hides topics/);
      const { exists, existsNote } = await mcp.call('describe', { cluster: 'team', checkName: 'salaries' });
      assert.equal(exists, false);
      assert.match(existsNote, /may exist/);
      assert.equal((await mcp.call('describe', { cluster: 'team', checkName: 'shop.new' })).exists, false);
    } finally {
      await mcp.close();
    }
  });
});
