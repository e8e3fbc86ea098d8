/** Two windows of one workspace: who has its cluster, and who gets it. The lock is a real one, of another process. */
import assert from 'node:assert/strict';
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { readdir, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { answerForCluster, askForCluster, type Owner } from '../../../../src/clusters/embedded/handOver.ts';
import { temporaryDirectory } from '../../server/temporaryDirectory.ts';

const never = new Promise<void>(() => {});

describe('a cluster that two windows want', () => {
  const directory = temporaryDirectory();
  let host: ChildProcess;

  beforeEach(async () => {
    host = spawn('sleep', ['60']);
    await writeFile(join(directory(), '.lock'), `${host.pid} - -`);
  });

  afterEach(() => host.kill());

  function owner(): Owner & { stopped: number; directory: string | undefined; tell(): void } {
    const listeners: (() => void)[] = [];
    return {
      stopped: 0,
      directory: directory(),
      onDidChangeStatus: (listener) => {
        listeners.push(listener);
        return { dispose: () => {} };
      },
      tell: () => {
        for (const listener of listeners) listener();
      },
      status: {
        kind: 'running',
        nodes: [],
        memory: undefined,
        bootstrapServers: ['127.0.0.1:1', '127.0.0.1:2'],
      },
      async handOver() {
        this.stopped += 1;
        await rm(join(directory(), '.lock'));
      },
    };
  }

  it('stays with the window that answers, and the other one hears where it is', async () => {
    const first = owner();
    const answering = answerForCluster(first, () => Promise.resolve());
    assert.deepEqual(await askForCluster(directory()), ['127.0.0.1:1', '127.0.0.1:2']);
    answering.dispose();
    assert.equal(first.stopped, 0);
    assert.deepEqual(await readdir(directory()), ['.lock']);
  });

  it('is let go of by a host whose window is gone', async () => {
    const first = owner();
    const answering = answerForCluster(first, () => never);
    assert.deepEqual(await askForCluster(directory()), []);
    answering.dispose();
    assert.equal(first.stopped, 1);
    assert.deepEqual(await readdir(directory()), []);
  });

  it('is answered for as soon as it runs', async () => {
    const first = owner();
    first.directory = undefined;
    const answering = answerForCluster(first, () => Promise.resolve());
    first.directory = directory();
    first.tell();
    assert.deepEqual(await askForCluster(directory()), ['127.0.0.1:1', '127.0.0.1:2']);
    answering.dispose();
  });

  it('is answered for no more by a window that closes while it answers', async () => {
    const first = owner();
    const asked: string[] = [];
    const answering = answerForCluster(first, async () => {
      asked.push('once');
      answering.dispose();
    });
    await askForCluster(directory());
    await writeFile(join(directory(), '.wanted'), '');
    await pause(1_200);
    assert.deepEqual(asked, ['once']);
    await rm(join(directory(), '.wanted'));
  });

  it('is nobody’s when its process has died, at once', async () => {
    host.kill();
    await once(host, 'exit');
    const began = performance.now();
    assert.deepEqual(await askForCluster(directory()), []);
    assert.deepEqual(await askForCluster(join(directory(), 'none')), []);
    assert.ok(performance.now() - began < 200);
  });
});
