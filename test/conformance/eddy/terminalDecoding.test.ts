/** The `read` command with a schema file and no registry. */
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { avroOrder, avroText, bytes, orderJson } from '../../unit/client/schemas/orders.ts';
import { cleanUp } from '../support.ts';
import { createTestTopic, openClient } from './clients.ts';
import { outputLines, run } from './terminal.ts';

describe('decoding with the CLI', () => {
  const clean = cleanUp();
  let folder: string;

  before(() => {
    folder = mkdtempSync(join(tmpdir(), 'eddy-decoding-'));
    writeFileSync(join(folder, 'order.avsc'), avroText);
  });
  after(() => rmSync(folder, { recursive: true }));

  it('prints JSON, warns once about undecodable values, and preserves the bytes in a copy', async () => {
    const client = openClient(clean);
    const [topic, copy] = [await createTestTopic(clean, client, 1), await createTestTopic(clean, client, 1)];
    await client.produce([avroOrder, '0206', '0206'].map((hex) => ({ topic, value: bytes(hex) })));
    const schema = ['--value-schema', join(folder, 'order.avsc')];
    const json = await run(['read', topic, ...schema, '--format', 'json']);
    assert.ok(json.stdout.includes(`"value":${orderJson}`));
    assert.match(json.stderr, /^.*value not decoded, first at 0:1: .*\n$/);
    await run(['publish', copy], json.stdout);
    const values = outputLines(await run(['read', copy, ...schema])).map((line) => line.split('\t').at(-1));
    assert.deepEqual(values, [orderJson, '0x 02 06', '0x 02 06']);
  });
});
