/** Tests that the settings of a stalled consumer decide whether a missing type header is blamed. */

import assert from 'node:assert/strict';
import { type Consumer, Kafka, logLevel } from 'kafkajs';
import { FolderScan } from '../../../../src/analysis/workspace/folderScan.ts';
import { buildWorkspaceModel } from '../../../../src/analysis/workspace/model/workspaceModel.ts';
import { ClusterClient } from '../../../../src/client/clusterClient.ts';
import { type PlainFinding, toPlainFinding } from '../../../../src/cluster/diagnosis/plainFinding.ts';
import { FindingHistory } from '../../../../src/cluster/server/monitor/findingHistory.ts';
import type { KafkaServer } from '../../../../src/cluster/server/server.ts';
import { startCluster } from '../../../../src/cluster/server/startCluster.ts';
import {
  confirmUntypedStalls,
  WorkspaceFindingsReader,
} from '../../../../src/services/project/workspaceFindingsReader.ts';
import { installedGrammars } from '../../../unit/analysis/workspace/analysis/installedGrammars.ts';
import { TestFolder } from '../../../unit/analysis/workspace/testFolder.ts';
import { asOtherKafka } from '../../client/asOtherKafka.ts';

const deserializer =
  'spring.kafka.consumer.value-deserializer=org.springframework.kafka.support.serializer.JsonDeserializer';
const defaultType = 'spring.kafka.consumer.properties.spring.json.value.default.type=a.Order';
const listener = `import org.springframework.kafka.annotation.KafkaListener;
  class Listener { @KafkaListener(topics = "orders", groupId = "billing") void read(Order order) {} }`;

describe('a group that is stalled at a message without a type header', () => {
  const folder = new TestFolder();
  let server: KafkaServer;
  let client: ClusterClient;
  let consumer: Consumer;

  before(async () => {
    folder.create();
    const defaults = { autoCreateTopics: false, defaultPartitions: 1, defaultReplicationFactor: 1 };
    server = await startCluster(
      { ...defaults, ports: [0], memoryLimitMebibytes: 64, topics: [{ name: 'orders', partitions: 1 }] },
      { onFailure: assert.ifError, log() {}, memoryChanged() {} },
    );
    const brokers = [`127.0.0.1:${server.nodes[0]?.port}`];
    client = new ClusterClient({ profile: { id: 'x', name: 'x', bootstrapServers: brokers } });
    const typed = [{ key: '__TypeId__', value: Buffer.from('order') }];
    await client.produce(
      [typed, typed, []].map((headers) => ({ topic: 'orders', value: Buffer.from('{}'), headers })),
    );
    await client.admin.alterGroupOffsets('billing', [{ topic: 'orders', partition: 0, offset: 2 }]);
    const kafka = new Kafka({ clientId: 'consumer-billing-1', brokers, logLevel: logLevel.NOTHING });
    consumer = kafka.consumer({ groupId: 'billing', maxWaitTimeInMs: 100 });
    await consumer.subscribe({ topic: 'orders' });
    await consumer.run({ autoCommit: false, eachMessage: async () => {} });
  });

  after(async () => {
    await consumer?.disconnect();
    await client?.close();
    await server?.close();
    folder.remove();
  });

  /** The rules run in the client, whose clock the test can advance. */
  async function observe(setting: string, disabledRules: readonly string[] = []) {
    folder.write({
      'payments/pom.xml': '',
      'payments/src/main/java/Listener.java': listener,
      'payments/src/main/resources/application.properties': `${deserializer}\n${setting}`,
    });
    const scan = new FolderScan(folder.root, installedGrammars);
    let now = Date.now();
    const options = {
      now: () => now,
      disabledRules: () => disabledRules,
      readCode: async () => buildWorkspaceModel([{ ...(await scan.scan()), root: folder.root }]),
      checkTypeId: scan.checkTypeId.bind(scan),
    };
    const service = asOtherKafka(client);
    const reader = new WorkspaceFindingsReader(service, options);
    await reader.read();
    now += 20_000;
    return { report: await reader.read(), options };
  }

  async function diagnose(...args: Parameters<typeof observe>): Promise<readonly PlainFinding[]> {
    return (await observe(...args)).report.findings.map(toPlainFinding);
  }

  it('has the same findings at the end of a run, after the stall has ended', async () => {
    for (const setting of ['', defaultType]) {
      const { report, options } = await observe(setting);
      const history = new FindingHistory();
      history.addStalls(report.stalls ?? []);
      history.addStalls([]);
      const findings = await confirmUntypedStalls([], history.untypedStalls, options);
      assert.deepEqual(findings.map(toPlainFinding), report.findings.map(toPlainFinding));
    }
  });

  it('is stuck if its deserializer has no default type', async () => {
    const [finding, ...others] = await diagnose('', ['unreadable-type']);
    assert.deepEqual([finding?.rule, finding?.offset, others], ['stuck-consumer', 2, []]);
    assert.match(
      finding?.message ?? '',
      /while 2 other messages have one\. payments cannot read a message without/,
    );
    assert.match(finding?.fix ?? '', /^Skip the message/);
  });

  it('has no finding if its deserializer has a default type', async () => {
    assert.deepEqual(await diagnose(defaultType), []);
  });

  it('has no finding if the rule is turned off', async () => {
    assert.deepEqual(await diagnose('', ['stuck-consumer']), []);
  });
});
