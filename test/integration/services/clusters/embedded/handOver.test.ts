/** Tests handing over a cluster between two windows of one workspace. A real child process holds the lock. */
import assert from 'node:assert/strict';
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { readdir, rm, writeFile } from 'node:fs/promises';
import { hostname } from 'node:os';
import { join } from 'node:path';
import {
  type ClusterOwner,
  requestHandOver,
  serveClusterRequests,
} from '../../../../../src/services/clusters/embedded/handOver.ts';
import { temporaryDirectory } from '../../../../unit/cluster/server/storage/temporaryDirectory.ts';
import { useFakeClock } from '../../../../unit/fakeClock.ts';

const never = new Promise<void>(() => {});

describe('cluster handover', () => {
  const directory = temporaryDirectory();
  let host: ChildProcess;

  beforeEach(async () => {
    host = spawn('sleep', ['60']);
    await writeFile(join(directory(), '.lock'), `${host.pid} - -`);
  });

  afterEach(() => host.kill());

  function createOwner(): ClusterOwner & {
    stopped: number;
    directory: string | undefined;
    fireStatusChange(): void;
  } {
    const listeners: (() => void)[] = [];
    return {
      stopped: 0,
      directory: directory(),
      onDidChangeStatus: (listener) => {
        listeners.push(listener);
        return { dispose: () => {} };
      },
      fireStatusChange: () => {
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

  it("returns the cluster's addresses if the owning window responds", async () => {
    const first = createOwner();
    const responder = serveClusterRequests(first, () => Promise.resolve());
    assert.deepEqual(await requestHandOver(directory()), ['127.0.0.1:1', '127.0.0.1:2']);
    responder.dispose();
    assert.equal(first.stopped, 0);
    assert.deepEqual(await readdir(directory()), ['.lock']);
  });

  it('releases the cluster if the owning window does not respond', async () => {
    const first = createOwner();
    const responder = serveClusterRequests(first, () => never);
    assert.deepEqual(await requestHandOver(directory()), []);
    responder.dispose();
    assert.equal(first.stopped, 1);
    assert.deepEqual(await readdir(directory()), []);
  });

  it('responds to requests once the cluster has started', async () => {
    const first = createOwner();
    first.directory = undefined;
    const responder = serveClusterRequests(first, () => Promise.resolve());
    first.directory = directory();
    first.fireStatusChange();
    assert.deepEqual(await requestHandOver(directory()), ['127.0.0.1:1', '127.0.0.1:2']);
    responder.dispose();
  });

  describe('after dispose', () => {
    const clock = useFakeClock();

    /** Leaves a request, and disposes the responder while it checks its window. */
    async function disposeWhileChecking(windowResponse: Promise<void>) {
      const first = createOwner();
      let checks = 0;
      await writeFile(join(directory(), '.wanted'), '');
      const responder = serveClusterRequests(first, () => {
        checks += 1;
        responder.dispose();
        return windowResponse;
      });
      await clock.advanceUntil(() => checks > 0);
      await writeFile(join(directory(), '.wanted'), '');
      await clock.advance(5_000);
      return { checks, stopped: first.stopped };
    }

    it('stops polling', async () => {
      assert.deepEqual(await disposeWhileChecking(Promise.resolve()), { checks: 1, stopped: 0 });
    });

    it('does not stop the cluster when the window check times out', async () => {
      assert.deepEqual(await disposeWhileChecking(never), { checks: 1, stopped: 0 });
    });
  });

  describe('when the owning process has died', () => {
    // The clock never advances, so a request that waited would not end.
    useFakeClock();

    it('does not wait for a program that has reused its PID', async function () {
      if (process.platform !== 'linux') this.skip();
      await writeFile(join(directory(), '.lock'), `${host.pid} ${hostname()} another-boot/1`);
      assert.deepEqual(await requestHandOver(directory()), []);
    });

    it('returns no addresses without waiting', async () => {
      host.kill();
      await once(host, 'exit');
      assert.deepEqual(await requestHandOver(directory()), []);
      assert.deepEqual(await requestHandOver(join(directory(), 'none')), []);
    });
  });
});
