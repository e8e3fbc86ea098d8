/** A real Connect worker copies a file through Eddy. The tests share the worker, and run in order. */
import assert from 'node:assert/strict';
import { appendFileSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { englishLocalizer } from '../../../src/base/localizer.ts';
import { needsAttention } from '../../../src/cluster/diagnosis/progress/needsAttention.ts';
import { explainFinding } from '../../../src/cluster/diagnosis/ruleTable.ts';
import type { KafkaServer } from '../../../src/cluster/server/server.ts';
import { startCluster } from '../../../src/cluster/server/startCluster.ts';
import { mergeServerOptions } from '../../../src/services/project/mergeServerOptions.ts';
import { eventually } from '../../conformance/support.ts';
import { run, splitLines } from '../clients/command.ts';
import { ConnectWorker, workerTimeoutMs, workerTopics } from './connectWorker.ts';

const topic = 'orders';

function listWarnings({ monitor }: KafkaServer): readonly string[] {
  const warnings: string[] = monitor.diagnose().findings.map(({ rule }) => rule);
  for (const group of monitor.groups.readProgress(undefined)) {
    for (const { status } of [group, ...group.partitions].filter(needsAttention))
      warnings.push(`${group.groupId} ${status}`);
  }
  return warnings;
}

async function waitFor(subject: string, isMet: () => boolean): Promise<void> {
  await eventually(subject, () => isMet() || undefined, workerTimeoutMs);
}

describe('a distributed Kafka Connect worker', function () {
  this.timeout(3 * workerTimeoutMs);
  let folder: string;
  let address: string;
  let server: KafkaServer;
  let worker: ConnectWorker;

  const readSink = (): readonly string[] => splitLines(readFileSync(join(folder, 'sink.txt'), 'utf8'));
  const readTopic = async (name: string): Promise<readonly string[]> =>
    splitLines(await run('kcat', ['-C', '-b', address, '-t', name, '-e', '-q']));

  async function addSink(name: string, file: string): Promise<void> {
    const config = { 'connector.class': 'FileStreamSink', topics: topic, file: join(folder, file) };
    await worker.request('PUT', `/connectors/${name}/config`, config);
  }

  async function copyLine(line: string): Promise<void> {
    appendFileSync(join(folder, 'source.txt'), `${line}\n`);
    await waitFor(`"${line}" in the sink's file`, () => readSink().includes(line));
  }

  before(async () => {
    folder = mkdtempSync(join(tmpdir(), 'eddy-connect-'));
    writeFileSync(join(folder, 'source.txt'), '');
    server = await startCluster(mergeServerOptions({}, { brokers: 1, port: 0 }), {
      onFailure: assert.ifError,
      log: (line) => assert.doesNotMatch(line, /the diagnosis failed/),
      memoryChanged() {},
    });
    address = `127.0.0.1:${server.listening[0]?.port}`;
    worker = await ConnectWorker.create(address, join(folder, 'worker'));
  });

  afterEach(async function () {
    if (this.currentTest?.isFailed()) console.log(await worker.process.lastOutput());
  });

  after(async () => {
    await worker?.process.end('SIGKILL');
    await server?.close();
    rmSync(folder, { recursive: true, force: true, maxRetries: 3 });
  });

  it('causes no warning from its start until the sink commits a minute later', async () => {
    const warnings = new Set<string>();
    const timer = setInterval(() => {
      for (const warning of listWarnings(server)) warnings.add(warning);
    }, 250);
    try {
      await worker.start();
      const source = { 'connector.class': 'FileStreamSource', topic, file: join(folder, 'source.txt') };
      await worker.request('PUT', '/connectors/import/config', source);
      await addSink('archive', 'sink.txt');
      await copyLine('first');
      await waitFor('the commit of the sink', () =>
        server.monitor.groups
          .readProgress('connect-archive')
          .some(({ partitions }) => partitions.some(({ from }) => from === 1)),
      );
    } finally {
      clearInterval(timer);
    }
    assert.deepEqual([...warnings], []);
  });

  it('has a finding with the cause of a failed task, until the task runs again', async () => {
    const findFailure = () =>
      server.monitor.diagnose().findings.find(({ rule }) => rule === 'failed-connector');
    await addSink('backup', 'missing/sink.txt');
    const finding = await eventually('the finding', findFailure, workerTimeoutMs);
    assert.match(explainFinding(finding, englishLocalizer).message, /backup.*NoSuchFileException/);

    mkdirSync(join(folder, 'missing'));
    await worker.request('POST', '/connectors/backup/tasks/0/restart');
    await waitFor('the end of the finding', () => findFailure() === undefined);
  });

  it('continues after a reset', async () => {
    const readOffset = async () => (await readTopic(workerTopics.offset))[0];
    await eventually('the offset of the source', readOffset, workerTimeoutMs);
    assert.deepEqual(await server.resetMessages(), Object.values(workerTopics));
    await copyLine('after the reset');
    assert.deepEqual(await readTopic(topic), ['after the reset']);
  });

  it('restarts with its connectors and offsets after a reset while it was stopped', async () => {
    await worker.process.end('SIGTERM');
    assert.deepEqual(await server.resetMessages(), Object.values(workerTopics));
    await worker.start();
    const connectors: string[] = JSON.parse(await worker.request('GET', '/connectors'));
    assert.deepEqual(connectors.sort(), ['archive', 'backup', 'import']);
    await copyLine('after the restart');
    assert.deepEqual(readSink(), ['first', 'after the reset', 'after the restart']);
    assert.deepEqual(await readTopic(topic), ['after the restart']);
    assert.deepEqual(listWarnings(server), []);
  });
});
