/** Tests a temporary cluster that exceeds its memory limit, with real files. */
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, readdirSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import os from 'node:os';
import { basename, join } from 'node:path';
import { mock } from 'node:test';
import { formatCurrentProcess } from '../../../../../src/base/storedData/lockHolder.ts';
import { ClusterClient } from '../../../../../src/client/clusterClient.ts';
import type { ServerOptions } from '../../../../../src/cluster/server/control.ts';
import { formatStatus } from '../../../../../src/cluster/server/requests/formatStatus.ts';
import type { KafkaServer } from '../../../../../src/cluster/server/server.ts';
import { startCluster } from '../../../../../src/cluster/server/startCluster.ts';
import { OverflowWriter } from '../../../../../src/cluster/server/storage/overflowWriter.ts';
import { prepareRestore } from '../../../../../src/cluster/server/storage/prepareRestore.ts';
import type { InitialDisks } from '../../../../../src/cluster/server/storage/recoverSnapshot.ts';
import { writeSnapshot } from '../../../../../src/cluster/server/storage/snapshotFile.ts';
import { NumberedTopic } from '../../../../bench/numberedTopic.ts';
import { eventually } from '../../../../conformance/support.ts';
import { temporaryDirectory } from '../../../../unit/cluster/server/storage/temporaryDirectory.ts';
import { useFileSystemDoubles } from '../../../../unit/fileSystemDoubles.ts';

const mebibyte = 2 ** 20;
const limitBytes = 16 * mebibyte;
const defaults: ServerOptions = {
  ports: [0, 0, 0],
  autoCreateTopics: false,
  defaultPartitions: 1,
  defaultReplicationFactor: 3,
  memoryLimitMebibytes: limitBytes / mebibyte,
  topics: [],
};

describe('the files of a temporary cluster', () => {
  const servers: KafkaServer[] = [];
  const previousCacheFolder = process.env.EDDY_CACHE_DIR;
  let lines: string[];
  let failure: unknown;
  afterEach(async () => {
    for (const server of servers.splice(0)) await server.close();
    if (previousCacheFolder === undefined) delete process.env.EDDY_CACHE_DIR;
    else process.env.EDDY_CACHE_DIR = previousCacheFolder;
  });
  const fileSystem = useFileSystemDoubles();
  const directory = temporaryDirectory();
  beforeEach(() => {
    process.env.EDDY_CACHE_DIR = join(directory(), 'cache');
    lines = [];
    failure = undefined;
  });

  const parent = (): string => join(directory(), 'cache', 'overflow');
  const listFolders = (): string[] =>
    readdirSync(parent())
      .filter((name) => !name.endsWith('.lock'))
      .map((name) => join(parent(), name));
  const addresses = ({ nodes }: KafkaServer): string =>
    nodes.map(({ port }) => `127.0.0.1:${port}`).join(',');

  async function start(options = defaults, disks?: InitialDisks): Promise<KafkaServer> {
    const onFailure = (error: unknown): void => {
      failure = error;
    };
    const server = await startCluster(options, {
      disks,
      onFailure,
      log: (line) => lines.push(line),
      memoryChanged: () => {},
    });
    servers.push(server);
    return server;
  }

  async function startFilled(sizeBytes: number, options = defaults) {
    const server = await start(options);
    const topic = await NumberedTopic.create(addresses(server), 3);
    await topic.fillTo(sizeBytes);
    return { server, topic };
  }

  async function deleteTopic(server: KafkaServer, topic: string): Promise<void> {
    const client = new ClusterClient({
      profile: { id: '', name: '', bootstrapServers: addresses(server).split(',') },
    });
    await client.deleteTopics([topic]).finally(() => client.close());
  }

  it('do not exist below the memory limit', async () => {
    const { server } = await startFilled(limitBytes / 2);
    assert.equal(existsSync(join(directory(), 'cache')), false);
    assert.doesNotMatch(formatStatus(server), /disk/);
  });

  it('keep five times the limit in a private folder, are reported, and end with the cluster', async () => {
    const { server, topic } = await startFilled(5 * limitBytes);
    await topic.readAll();
    const [folder = ''] = listFolders();
    if (process.platform !== 'win32') assert.equal(statSync(folder).mode & 0o777, 0o700);
    assert.ok(server.memory.heldBytes < limitBytes + 2 * mebibyte);
    assert.match(
      formatStatus(server),
      /\ndisk \d+ MiB with all replicas; messages beyond the memory limit use [\d.]+ MiB of 10 GiB\n/,
    );
    await eventually('the log line', () => lines.find((line) => line.includes('go to temporary files')));
    await server.close();
    assert.deepEqual(readdirSync(parent()), []);
  });

  it('report the progress of their removal, so that a long stop is not terminated', async () => {
    const { server } = await startFilled(2 * limitBytes);
    const fileCount = readdirSync(listFolders()[0] ?? '').length;
    const onProgress = mock.fn();
    await server.close(onProgress);
    assert.equal(onProgress.mock.callCount(), fileCount);
  });

  it('are removed with their topic', async () => {
    const { server, topic } = await startFilled(2 * limitBytes);
    await deleteTopic(server, topic.name);
    await eventually('an empty folder', () => readdirSync(listFolders()[0] ?? '').length === 0 || undefined);
  });

  it('are removed at the next start only if their process has ended', async () => {
    await startFilled(2 * limitBytes);
    const runningNames = readdirSync(parent());
    const { pid } = spawnSync(process.execPath, ['--version']);
    const [, host, stamp] = formatCurrentProcess().split(' ');
    const holders = { ended: `${pid} ${host} ${stamp}`, elsewhere: `${pid} other-host ${stamp}` };
    for (const [name, holder] of Object.entries(holders)) {
      mkdirSync(join(parent(), name));
      writeFileSync(join(parent(), name, '0.log'), 'messages');
      writeFileSync(join(parent(), `${name}.lock`), holder);
    }
    await (await start()).close();
    assert.deepEqual(readdirSync(parent()).sort(), [...runningNames, 'elsewhere', 'elsewhere.lock'].sort());
  });

  it('are not removed while a sandbox may hide their process', async function () {
    if (process.platform !== 'linux') this.skip();
    await startFilled(2 * limitBytes);
    const otherName = basename(listFolders()[0] ?? '').replace(/^\d+\./, '1.');
    const { pid } = spawnSync(process.execPath, ['--version']);
    const [, host, stamp] = formatCurrentProcess().split(' ');
    const stamps = { hidden: stamp, beforeReboot: 'other-boot/1' };
    for (const [suffix, start] of Object.entries(stamps))
      writeFileSync(join(parent(), `${otherName}${suffix}.lock`), `${pid} ${host} ${start}`);
    await (await start()).close();
    assert.ok(existsSync(join(parent(), `${otherName}hidden.lock`)));
    assert.ok(!existsSync(join(parent(), `${otherName}beforeReboot.lock`)));
  });

  it('are not used by a user without a home folder', async () => {
    const { env } = process;
    process.env = {};
    mock.method(os, 'homedir', () => assert.fail('The user has no home folder'));
    syncBuiltinESMExports();
    const server = await start().finally(() => {
      process.env = env;
      mock.restoreAll();
      syncBuiltinESMExports();
    });
    const topic = await NumberedTopic.create(addresses(server), 3);
    await assert.rejects(topic.fillTo(2 * limitBytes));
    assert.equal(server.memory.full?.cause.type, 'memoryLimit');
  });

  it('make the cluster full while they cannot be written, and lose nothing', async () => {
    writeFileSync(join(directory(), 'cache'), 'a file instead of the folder');
    const { server, topic } = await startFilled(limitBytes / 2);
    await assert.rejects(topic.fillTo(2 * limitBytes));
    assert.match(
      formatStatus(server),
      /\nnote: The cluster is full.* cannot write to .*overflow \(E[A-Z]+\)/,
    );
    rmSync(join(directory(), 'cache'));
    await eventually('room', () => server.memory.full === undefined || undefined);
    await topic.readAll();
  });

  it('are not used with a disk limit of 0, which a stored cluster rejects', async () => {
    const options = { ...defaults, diskLimitMebibytes: 0 };
    await assert.rejects(startFilled(2 * limitBytes, options));
    assert.equal(servers[0]?.memory.full?.cause.type, 'memoryLimit');
    assert.equal(existsSync(join(directory(), 'cache')), false);
    await assert.rejects(start({ ...options, storage: { directory: directory(), flush: 'os' } }), /above 0/);
  });

  it('stop the cluster with their name if another program has removed them', async () => {
    const { topic } = await startFilled(3 * limitBytes);
    for (const name of readdirSync(listFolders()[0] ?? ''))
      writeFileSync(join(listFolders()[0] ?? '', name), '');
    await assert.rejects(topic.readAll());
    assert.match(String(failure), /has changed or cannot be read.*\.log\)$/);
  });

  describe('and their writer', () => {
    let writer: OverflowWriter;
    beforeEach(() => {
      writer = new OverflowWriter(limitBytes);
    });
    afterEach(() => writer.close());

    it('keep their start if there are too many to stay open', () => {
      const files = Array.from({ length: 300 }, () => writer.create());
      for (const [position, text] of ['a', 'b'].entries()) {
        for (const file of files) file.write(position, Buffer.from(text));
        writer.writePending();
      }
      for (const file of files) assert.equal(file.read(0, 2).toString(), 'ab');
    });

    it('overwrite queued bytes after a truncation', () => {
      const file = writer.create();
      file.write(0, Buffer.from('abcd'));
      file.write(2, Buffer.from('xy'));
      writer.writePending();
      assert.equal(file.read(0, 4).toString(), 'abxy');
    });

    it('get a new lock after a cleaner has emptied the cache folder', () => {
      for (const round of [1, 2]) {
        rmSync(`${writer.folder.path}.lock`, { force: true });
        writer.create().write(0, Buffer.from('a'));
        writer.writePending();
        assert.ok(existsSync(`${writer.folder.path}.lock`), `round ${round}`);
      }
    });

    it('end a failure when the unwritten segment is deleted', () => {
      writeFileSync(join(directory(), 'cache'), 'a file instead of the folder');
      const file = writer.create();
      file.write(0, Buffer.from('a'));
      writer.writePending();
      assert.notEqual(writer.writeFailure, undefined);
      file.remove();
      writer.writePending();
      assert.equal(writer.writeFailure, undefined);
    });
  });

  describe('and a snapshot', () => {
    const path = (): string => join(directory(), 'snapshot');
    const request = () => ({ type: 'restoreSnapshot', path: path(), expiringMessages: 'expire' }) as const;

    it('store replicas once, and restore five times the limit', async () => {
      const { server, topic } = await startFilled(5 * limitBytes);
      writeSnapshot(path(), server.exportData());
      assert.ok(statSync(path()).size < 1.1 * topic.sizeBytes);
      const prepared = await prepareRestore(request(), server, defaults, assert.fail);
      assert.ok('disks' in prepared);
      const { options, disks } = prepared;
      await server.close();
      const restored = await start(options, disks);
      assert.ok(restored.memory.heldBytes < limitBytes + mebibyte);
      await topic.connect(addresses(restored));
      await topic.fillTo(6 * limitBytes);
      await topic.readAll();
      await restored.close();
      assert.deepEqual(readdirSync(parent()), []);
    });

    it('are not written if the disk lacks the space for all replicas', async () => {
      const { server } = await startFilled(3 * limitBytes);
      writeSnapshot(path(), server.exportData());
      const names = readdirSync(parent());
      fileSystem.intercept('statfs', () => ({ bsize: 1, bavail: 4 * limitBytes }));
      await assert.rejects(
        prepareRestore(request(), server, defaults, assert.fail),
        /is unchanged\. The disk has 64 MiB free, but \d+ MiB are needed/,
      );
      assert.deepEqual(readdirSync(parent()), names);
    });

    it('leave the cluster unchanged if they cannot be written', async () => {
      const { server, topic } = await startFilled(2 * limitBytes);
      writeSnapshot(path(), server.exportData());
      process.env.EDDY_CACHE_DIR = path();
      await assert.rejects(
        prepareRestore(request(), server, defaults, assert.fail),
        /is unchanged\. Eddy cannot write/,
      );
      await topic.readAll();
    });
  });
});
