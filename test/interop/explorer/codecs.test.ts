/**
 * Checks that Eddy's client reads batches that Kafka's Java producer compressed. Its framing differs from
 * that of other libraries.
 */
import assert from 'node:assert/strict';
import { bootstrapServers } from '../../conformance/cluster.ts';
import { createTestTopic, openClient, read, text } from '../../conformance/eddy/clients.ts';
import { cleanUp } from '../../conformance/support.ts';
import { compileJava, runJava } from '../javaPrograms.ts';

const codecs = ['none', 'gzip', 'snappy', 'lz4', 'zstd'];
const count = 2_000;

describe('batches from the Java producer', function () {
  this.timeout(180_000);
  const clean = cleanUp();

  it(`are readable with each of ${codecs.join(', ')}`, async () => {
    const client = openClient(clean);
    const topic = await createTestTopic(clean, client, 1);
    const produce = ['produce', bootstrapServers().join(','), topic, codecs.join(','), `${count}`];
    await runJava(await compileJava('java-client'), 'JavaClient', produce, { timeoutMs: 120_000 });
    const {
      records,
      errors,
      waitForCount: received,
    } = await read(clean, client, { topics: [topic], from: 'earliest' });
    await received(codecs.length * count);
    assert.deepEqual(errors, []);
    for (const [index, codec] of codecs.entries()) {
      const codecRecords = records.slice(index * count, (index + 1) * count);
      assert.deepEqual([...new Set(codecRecords.map(({ batch }) => batch.compression))], [codec]);
      assert.deepEqual(
        codecRecords.map(({ value, headers }) => [text(value), text(headers[0]?.value ?? null)]),
        codecRecords.map((_, position) => [`value${position}`, `${position}`]),
      );
    }
  });
});
