/** Tests what `eddy publish` reports about the encoding and the separator, and about an open pipe. */
// @slow

import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import iconv from 'iconv-lite';
import { ClusterClient } from '../../src/client/clusterClient.ts';
import { cliPath, connectMcp, type McpSession } from './mcpClient.ts';
import { readStored } from './publishWays.ts';

describe('the input of eddy publish', () => {
  let folder: string;
  let mcp: McpSession;
  let client: ClusterClient;

  before(async () => {
    folder = mkdtempSync(join(tmpdir(), 'eddy-reading-'));
    mkdirSync(join(folder, '.eddy'));
    writeFileSync(join(folder, '.eddy/cluster.json'), '{"brokers":1}');
    mcp = await connectMcp(folder);
    const started = JSON.stringify(await mcp.call('cluster', { action: 'start' }));
    const [address = ''] = /127\.0\.0\.1:\d+/.exec(started) ?? [];
    client = new ClusterClient({ profile: { id: 'test', name: 'test', bootstrapServers: [address] } });
  });

  after(async () => {
    await client.close();
    await mcp.close();
    rmSync(folder, { recursive: true, force: true });
  });

  function start(...args: readonly string[]) {
    const servers = client.profile.bootstrapServers.join();
    return spawn(process.execPath, [cliPath, 'publish', ...args, '--bootstrap-servers', servers], {
      cwd: folder,
    });
  }

  async function publish(...args: readonly string[]): Promise<string> {
    const child = start(...args);
    const [stderr, [code]] = await Promise.all([text(child.stderr), once(child, 'close')]);
    return `${code} ${stderr}`;
  }

  async function readValues(topic: string): Promise<readonly string[]> {
    return (await readStored(client, topic)).map(({ value }) => String(value && Buffer.from(value)));
  }

  it('is shown in each reading, whose option then sends it', async () => {
    writeFileSync(join(folder, 'towns.csv'), iconv.encode('key,value\na,Leeds\nb,전주시\n', 'cp949'));
    const output = await publish('towns', 'towns.csv');
    assert.match(output, /^1 .*towns\.csv:3: This is not valid UTF-8\..*No message was sent\./);
    const [, option = ''] = /(--encoding \S+) +b,전주시/.exec(output) ?? [];
    assert.match(await publish('towns', 'towns.csv', ...option.split(' ')), /^0 /);
    assert.deepEqual(await readValues('towns'), ['Leeds', '전주시']);
  });

  it('is split at the stated separator', async () => {
    writeFileSync(join(folder, 'sizes.csv'), 'a,b\tc\nx,y\tz\n');
    assert.match(await publish('sizes', 'sizes.csv'), /^1 .*add --separator .\\t/i);
    assert.match(await publish('sizes', 'sizes.csv', '--separator', ';;'), /^2 .*one character/);
    assert.match(await publish('sizes', 'sizes.csv', '--separator', '\\t'), /^0 /);
    assert.deepEqual(await readValues('sizes'), ['{"a,b":"x,y","c":"z"}']);
  });

  it('causes a notice while a table of data waits for the end of a pipe', async () => {
    const child = start('counts', '--format', 'csv');
    const closed = once(child, 'close');
    child.stdin.write('n\n1\n');
    const [notice] = await once(child.stderr, 'data');
    child.stdin.end('x\n');
    await closed;
    assert.match(String(notice), /waiting for more input/);
    assert.deepEqual(await readValues('counts'), ['{"n":"1"}', '{"n":"x"}']);
  });
});
