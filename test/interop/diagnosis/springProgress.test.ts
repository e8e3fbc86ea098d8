/**
 * Compares the progress and the findings of four Spring consumers in one JVM with what they have received.
 */
import assert from 'node:assert/strict';
import { type ChildProcess, spawn } from 'node:child_process';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { FolderScan } from '../../../src/analysis/workspace/folderScan.ts';
import { locateFinding } from '../../../src/analysis/workspace/model/locateFinding.ts';
import { WorkspaceIndex } from '../../../src/analysis/workspace/workspaceIndex.ts';
import { ClusterClient } from '../../../src/client/clusterClient.ts';
import { ProgressReader } from '../../../src/client/diagnosis/progressReader.ts';
import { toPlainFinding } from '../../../src/cluster/diagnosis/plainFinding.ts';
import type { GroupProgress } from '../../../src/cluster/diagnosis/progress/groupProgress.ts';
import type { KafkaServer } from '../../../src/cluster/server/server.ts';
import { startCluster } from '../../../src/cluster/server/startCluster.ts';
import { WorkspaceFindingsReader } from '../../../src/services/project/workspaceFindingsReader.ts';
import { eventually } from '../../conformance/support.ts';
import { installedGrammars } from '../../unit/analysis/workspace/analysis/installedGrammars.ts';
import { compileJava, javaFlags } from '../javaPrograms.ts';

const folder = join(import.meta.dirname, '../java-spring-progress');
const waitMs = 120_000;

/** After the timeout, the last attempt reports the difference. */
async function waitUntilPasses(assertion: () => Promise<void>): Promise<void> {
  const passes = () =>
    assertion().then(
      () => true,
      () => undefined,
    );
  await eventually('the expected state', passes, waitMs).catch(assertion);
}

describe('the progress of Spring consumers', function () {
  this.timeout(300_000);
  const scan = new FolderScan(folder, installedGrammars);
  const code = new WorkspaceIndex([folder], () => ({
    scan: () => scan.scan(),
    checkTypeId: (query) => scan.checkTypeId(query),
    findPayloads: (_, topic) => scan.findTopicPayloads(topic),
    close: async () => {},
  }));
  const readCode = () => code.read();
  let server: KafkaServer;
  let client: ClusterClient;
  let reader: WorkspaceFindingsReader;
  let application: ChildProcess;
  let stateFolder: string;
  let output = '';

  before(async () => {
    const classPath = [await compileJava('java-spring-progress'), join(folder, 'src/main/resources')];
    const defaults = { autoCreateTopics: true, defaultPartitions: 1, defaultReplicationFactor: 1 };
    const topics = ['decisions', 'payments', 'orders'].map((name) => ({ name, partitions: 1 }));
    server = await startCluster(
      { ...defaults, ports: [0], memoryLimitMebibytes: 64, topics },
      { onFailure: assert.ifError, log() {}, memoryChanged() {} },
    );
    const address = `127.0.0.1:${server.nodes[0]?.port}`;
    client = new ClusterClient({ profile: { id: 'x', name: 'x', bootstrapServers: [address] } });
    reader = new WorkspaceFindingsReader(client, {
      disabledRules: () => [],
      readCode,
      checkTypeId: code.checkTypeId,
    });
    stateFolder = await mkdtemp(join(tmpdir(), 'eddy-streams-'));
    const settings = [
      `--spring.kafka.bootstrap-servers=${address}`,
      `--spring.kafka.streams.state-dir=${stateFolder}`,
    ];
    const args = [...javaFlags, '-cp', classPath.join(delimiter), 'progress.Services', ...settings];
    application = spawn('java', args, { stdio: ['pipe', 'pipe', 'inherit'] });
    application.stdout?.on('data', (chunk) => {
      output += chunk;
    });
  });

  after(async () => {
    application?.kill('SIGKILL');
    await client?.close();
    await server?.close();
    if (stateFolder !== undefined) await rm(stateFolder, { recursive: true, force: true, maxRetries: 3 });
  });

  const countCalls = (groupId: string) => output.split('\n').filter((line) => line === groupId).length;

  async function readProgress(groupId: string): Promise<GroupProgress | undefined> {
    const response = await (await client.eddy())?.request({ type: 'readProgress', groupId }, 'progress');
    return response?.groups[0];
  }

  function waitForFinding(rule: string) {
    const find = async () => (await reader.read()).findings.find((finding) => finding.rule === rule);
    return eventually(`a finding of ${rule}`, find, waitMs);
  }

  it('shows no lag for a consumer that has read everything before the last transaction marker', async () => {
    await waitUntilPasses(async () => {
      const { status, isFine, waiting, oldestAgeMs } = (await readProgress('healthy')) ?? {};
      assert.deepEqual(
        { calls: countCalls('healthy'), status, isFine, waiting, oldestAgeMs },
        { calls: 4, status: 'caught-up', isFine: true, waiting: 0, oldestAgeMs: undefined },
      );
    });
  });

  it('counts the 4 messages in the 7 offsets of a transactional topic', async () => {
    await waitUntilPasses(async () => {
      const offsets = await client.offsets(['orders']);
      const [messages] = await new ProgressReader(client).countMessages(offsets);
      assert.deepEqual([offsets[0]?.high, messages?.count], [7, 4]);
    });
  });

  it('reports the ten deliveries of a message that the error handler has dropped', async () => {
    await waitUntilPasses(async () => {
      const { isFine, waiting, fact } = (await readProgress('dropping')) ?? {};
      assert.deepEqual(
        { calls: countCalls('dropping'), isFine, waiting, fact: { ...fact, at: 0 } },
        {
          calls: 10,
          isFine: false,
          waiting: 0,
          fact: {
            type: 'redeliveredAndCommitted',
            offset: 0,
            count: 10,
            at: 0,
            reason: 'seek',
            hasSeek: true,
          },
        },
      );
    });
  });

  it('leads to the message and the listener of a consumer that cannot read its first message', async () => {
    const finding = await waitForFinding('unreadable-type');
    const { status, isFine, waiting } = (await readProgress('unreadable')) ?? {};
    assert.deepEqual(
      { calls: countCalls('unreadable'), status, isFine, waiting },
      { calls: 0, status: 'not-committing', isFine: false, waiting: 1 },
    );
    assert.match(
      toPlainFinding(finding).message,
      /^Group unreadable cannot read decisions, partition 0, offset 0\. Its __TypeId__ header is decision\./,
    );
    const locations = locateFinding(finding.subject, await readCode());
    assert.deepEqual(
      locations.map((reference) => [reference.path, reference.name]),
      [['src/main/java/progress/Services.java', 'decisions']],
    );
  });

  it('names the missing source topics of Kafka Streams', async () => {
    const { groupId, message } = toPlainFinding(await waitForFinding('missing-source-topic'));
    assert.equal(groupId, 'joiner');
    assert.match(message, /prices.*stock/);
  });

  it('has no other findings', async () => {
    const { findings } = await reader.read();
    assert.deepEqual(findings.map(({ rule }) => rule).sort(), ['missing-source-topic', 'unreadable-type']);
  });
});
