/** Tests reading partition counts at the declarations that the scanner finds. */
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { readPartitionCounts } from '../../../src/project/readPartitionCounts.ts';
import { FolderScan } from '../../../src/workspace/folderScan.ts';
import { installedGrammars } from '../lint/installedGrammars.ts';
import { TestFolder } from '../lint/testFolder.ts';

describe('readPartitionCounts', function () {
  this.timeout(20_000);
  const folder = new TestFolder();
  beforeEach(() => folder.create());
  afterEach(() => folder.remove());

  async function read(path: string, text: string) {
    folder.write({ [path]: text });
    const { uses } = await new FolderScan(folder.root, installedGrammars).scan();
    const declarations = uses
      .filter(({ isAdministrative }) => isAdministrative)
      .map((use) => ({ ...use, file: join(folder.root, use.path) }));
    return Object.fromEntries(await readPartitionCounts(declarations));
  }

  it("reads Spring's builder and NewTopic, with literals and constants", async () => {
    const counts = await read(
      'Topics.java',
      `import org.apache.kafka.clients.admin.NewTopic;
      import org.springframework.kafka.config.TopicBuilder;
      class Topics {
        static final String PAYMENTS = "payments";
        static final int PARTITIONS = 6;
        NewTopic audit() { return TopicBuilder.name("audit").build(); }
        NewTopic orders() {
          return TopicBuilder.name("orders")
            // .partitions(9)
            .partitions(3)
            .build();
        }
        NewTopic payments() { return new NewTopic(PAYMENTS, PARTITIONS, (short) 1); }
        NewTopic stock(int count) { return TopicBuilder.name("stock").partitions(count).build(); }
        NewTopic mail() { return TopicBuilder.name("mail").partitions(2 * PARTITIONS).build(); }
      }`,
    );
    assert.deepEqual(counts, { orders: 3, payments: 6 });
  });

  it('does not give a topic the count of its neighbour in KafkaJS', async () => {
    const counts = await read(
      'admin.js',
      `const { Kafka } = require('kafkajs');
      const admin = new Kafka({ brokers: [] }).admin();
      admin.createTopics({
        topics: [
          { topic: 'audit' },
          {
            topic: 'orders',
            numPartitions: 4,
          },
        ],
      });
      admin.createTopics({ topics: [{ topic: 'mail' }, { topic: 'stock', numPartitions: 2 }] });`,
    );
    assert.deepEqual(counts, { orders: 4, stock: 2 });
  });

  it('reads keyword arguments in Python', async () => {
    const counts = await read(
      'admin.py',
      `from confluent_kafka.admin import NewTopic
audit = NewTopic("audit")
orders = NewTopic("orders", num_partitions=5, replication_factor=1)
others = [NewTopic("mail"), NewTopic("stock", 2, 1)]
`,
    );
    assert.deepEqual(counts, { orders: 5, stock: 2 });
  });
});
