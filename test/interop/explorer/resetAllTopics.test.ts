/** Compares `eddy group reset --all-topics` with `kafka-consumer-groups --all-topics`. */
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { bootstrapServers } from '../../conformance/cluster.ts';
import { bytes, createTestTopic, openClient } from '../../conformance/eddy/clients.ts';
import { run } from '../../conformance/eddy/terminal.ts';
import { cleanUp, unique } from '../../conformance/support.ts';
import { runJava } from '../javaPrograms.ts';
import { resolveJars } from '../mavenJars.ts';

const groupTool = 'org.apache.kafka.tools.consumer.group.ConsumerGroupCommand';

describe('a reset of all topics', function () {
  this.timeout(300_000);
  const clean = cleanUp();

  it("gives the offsets of Kafka's tool, and also resets a partition without a commit", async () => {
    const classPath = await resolveJars(join(import.meta.dirname, '../java-tools/pom.xml'));
    const client = openClient(clean);
    const busy = await createTestTopic(clean, client, 3, 1);
    const quiet = await createTestTopic(clean, client, 1, 1);
    const start = Date.now() - 60_000;
    const partitions = [
      { topic: busy, partition: 0 },
      { topic: busy, partition: 1 },
      { topic: quiet, partition: 0 },
    ];
    const uncommitted = { topic: busy, partition: 2 };
    for (const item of [...partitions, uncommitted]) {
      const delaysMs = item.topic === busy ? [0, 1_000, 2_000, 3_000] : [0, 1_000];
      await client.produce(delaysMs.map((ms) => ({ ...item, value: bytes('a'), timestamp: start + ms })));
    }
    await client.admin.deleteRecords([{ topic: busy, partition: 1, offset: 1 }]);
    const resetWith = async (reset: (group: string) => Promise<unknown>) => {
      const group = unique('billing');
      await client.admin.alterGroupOffsets(
        group,
        partitions.map((item) => ({ ...item, offset: 1 })),
      );
      await reset(group);
      const described = (await client.describeGroup(group)).partitions;
      return new Map(
        described.map(({ topic, partition, committed }) => [`${topic}-${partition}`, committed]),
      );
    };
    const time = new Date(start + 2_500).toISOString();
    for (const [to, options, expectedOffset] of [
      ['earliest', ['--to-earliest'], 0],
      ['latest', ['--to-latest'], 4],
      [time, ['--to-datetime', time], 3],
    ] as const) {
      const kafka = await resetWith((group) => {
        const reset = ['--reset-offsets', '--all-topics', '--execute', '--group', group, ...options];
        return runJava(classPath, groupTool, ['--bootstrap-server', bootstrapServers().join(','), ...reset]);
      });
      const eddy = await resetWith((group) =>
        run(['group', 'reset', group, '--all-topics', '--to', to, '--yes']),
      );
      assert.equal(kafka.size, partitions.length);
      assert.deepEqual(eddy, kafka.set(`${busy}-2`, expectedOffset), to);
    }
  });
});
