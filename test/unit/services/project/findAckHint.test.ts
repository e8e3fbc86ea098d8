/** Tests that the hint about acknowledge() needs evidence from both the code and the cluster. */
import assert from 'node:assert/strict';
import { FolderScan } from '../../../../src/analysis/workspace/folderScan.ts';
import { buildWorkspaceModel } from '../../../../src/analysis/workspace/model/workspaceModel.ts';
import { englishLocalizer } from '../../../../src/base/localizer.ts';
import type { PartitionProgress } from '../../../../src/cluster/diagnosis/progress/groupProgress.ts';
import { findAckHint, mayAwaitAck } from '../../../../src/services/project/findAckHint.ts';
import { installedGrammars } from '../../analysis/workspace/analysis/installedGrammars.ts';
import { TestFolder } from '../../analysis/workspace/testFolder.ts';
import { HistoryScenario } from '../../cluster/diagnosis/historyScenario.ts';

const forgetful = 'void on(String order, Acknowledgment ack) { save(order); }';
const cases: readonly (readonly [hasHint: boolean, method: string, ackMode?: string])[] = [
  [true, forgetful],
  [true, 'void on(String order, Acknowledgment ack) { log("ack"); /* ack.acknowledge(); */ }'],
  [true, 'fun on(order: String, ack: Acknowledgment?) { save(order) }'],
  [true, 'void on(String order) {}', 'MANUAL_IMMEDIATE'],
  [false, 'void on(String order) {}'],
  [false, 'void on(String order, Acknowledgment ack) { get("http://a"); ack.acknowledge(); }'],
  [false, 'void on(String order, Acknowledgment ack) { save(order, ack); }'],
  [false, 'fun on(order: String, ack: Acknowledgment) = ack.acknowledge()', 'manual'],
  [false, 'void on(Message<String> order) { save(order); }', 'manual'],
  [false, 'void on(GenericMessage<String> order) { save(order); }', 'manual'],
  [false, 'Mono<Void> on(String order) { return save(order); }', 'manual'],
  [false, 'suspend fun on(order: String) { save(order) }', 'manual'],
];

describe('findAckHint', () => {
  const folder = new TestFolder();
  beforeEach(() => folder.create());
  afterEach(() => folder.remove());

  async function find(method: string, { ackMode = 'batch', groupId = 'billing', commits = false }) {
    const [file, topics] = method.includes('fun ') ? ['Desk.kt', '["orders"]'] : ['Desk.java', '"orders"'];
    folder.write({
      'pom.xml': '',
      'src/main/resources/application.properties': `spring.kafka.listener.ack-mode=${ackMode}`,
      [`src/main/java/${file}`]: `import org.springframework.kafka.annotation.KafkaListener;
class Desk {
  @KafkaListener(topics = ${topics}, groupId = "${groupId}")
  ${method}
}`,
    });
    const scan = await new FolderScan(folder.root, installedGrammars).scan();
    const { references, assignments } = buildWorkspaceModel([{ ...scan, root: folder.root }]);
    const scenario = new HistoryScenario();
    const consumer = scenario.start().fetch(0, 1);
    if (commits) consumer.commit(1);
    const { cluster } = scenario;
    const [progress] = cluster.progress.update(cluster, cluster.groups).groups;
    return findAckHint(
      progress,
      'orders',
      { read: () => ({ locations: references, assignments }) },
      englishLocalizer,
    );
  }

  for (const [hasHint, method, ackMode = 'batch'] of cases)
    it(`${hasHint ? 'reports' : 'accepts'} ${method}`, async () => {
      assert.match((await find(method, { ackMode })) ?? '', hasHint ? /Desk\.\w+:3 never calls/ : /^$/);
    });

  it('applies only to a client that can use Spring', () => {
    const families = ['java', 'unknown', 'kafkajs', 'librdkafka'] as const;
    const fact = { type: 'received', offset: 0, at: 0, hasCommitted: false } as const;
    assert.deepEqual(
      families.filter((family) => mayAwaitAck({ family, fact } as PartitionProgress)),
      ['java', 'unknown'],
    );
  });

  it('ignores a group that commits, and the listener of another group', async () => {
    assert.equal(await find(forgetful, { commits: true }), undefined);
    assert.equal(await find(forgetful, { groupId: 'audit' }), undefined);
  });
});
