import assert from 'node:assert/strict';
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { pollUntil } from '../../../../../src/base/async/retry.ts';
import { WindowStorage } from '../../../../../src/services/clusters/embedded/windowStorage.ts';
import { useFileSystemDoubles } from '../../../fileSystemDoubles.ts';

interface WindowOptions {
  readonly state?: Map<string, unknown>;
  readonly folders?: readonly string[];
  readonly isBrowser?: boolean;
}

const folders = ['file:///shop', 'file:///billing'];
const longAgo = new Date('2020-01-01');

describe('WindowStorage', () => {
  const fileSystem = useFileSystemDoubles();
  let root: string;
  beforeEach(() => {
    root = mkdtempSync(join(tmpdir(), 'eddy-window-'));
  });
  afterEach(() => rmSync(root, { recursive: true }));

  /** Copies the state, as VS Code does on the desktop. An empty window has no ID. */
  async function openWindow(id: string | undefined, options: WindowOptions = {}) {
    const state = new Map(options.state);
    const storage = new WindowStorage({
      workspaceDirectory: id && join(root, id, 'eddy'),
      globalDirectory: toPath('global', ''),
      isBrowser: options.isBrowser === true,
      workspaceState: {
        keys: () => [...state.keys()],
        get: <Value>(key: string) => state.get(key) as Value,
        update: async (key, value) => void state.set(key, value),
      },
      firstFolder: options.folders?.[0],
      isWorkspace: () => options.folders !== undefined,
      warn: assert.fail,
    });
    const previous = storage.open();
    const outcome = previous && (await storage.copyFrom(previous));
    await storage.removeExpiredFiles();
    return { storage, state, outcome, ...storage.files };
  }

  const toPath = (id: string, name: string): string => join(root, id, 'eddy', name);
  const read = (id: string, name: string): string => readFileSync(toPath(id, name), 'utf8');

  function writeOldFile(path: string, text = 'data'): void {
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, text);
    utimesSync(path, longAgo, longAgo);
  }

  /** Opens a workspace while another process has locked the folder's cluster. */
  async function followLockedCluster(respond: () => void) {
    const { state } = await openWindow('old');
    writeOldFile(toPath('old', 'memory/.lock'), `${process.ppid} - -`);
    const opening = openWindow('new', { state, folders });
    const polling = { timeoutMs: 5_000, delayMs: 5, signal: new AbortController().signal };
    await pollUntil(() => existsSync(toPath('old', 'memory/.wanted')), polling);
    respond();
    return (await opening).outcome;
  }

  it('copies no cluster that does not fit on the disk', async () => {
    const { state } = await openWindow('old');
    writeOldFile(toPath('old', 'memory/saved'));
    fileSystem.intercept('statfs', () => ({ bavail: 1, bsize: 1 }));
    await assert.rejects(openWindow('new', { state, folders }), /The disk has 0 MiB free/);
    assert.deepEqual(readdirSync(toPath('new', '')), []);
  });

  it('copies the cluster, snapshots and draft to a workspace, and leaves them in the folder', async () => {
    const names = [
      'memory/saved',
      'memory/saved.pinned',
      'cluster/node-0/log',
      'snapshots/a.bin',
      'value.txt',
    ];
    for (const name of names) writeOldFile(toPath('old', name));
    writeOldFile(toPath('new', 'cluster.copying/interrupted'));
    const { state } = await openWindow('old');
    await openWindow('new', { state, folders });
    assert.deepEqual(statSync(toPath('new', 'memory/saved')).mtime, longAgo);
    assert.deepEqual(readdirSync(toPath('new', 'cluster')), ['node-0']);
    for (const name of names) {
      assert.equal(read('new', name), 'data');
      writeFileSync(toPath('new', name), 'changed');
      assert.equal(read('old', name), 'data');
    }
  });

  it('does not copy deleted data again after a reload or a reconnection', async () => {
    writeOldFile(toPath('old', 'memory/saved'));
    const folder = await openWindow('old');
    const { state } = await openWindow('new', { state: folder.state, folders });
    rmSync(toPath('new', 'memory'), { recursive: true });
    for (const id of ['new', 'new-1'])
      assert.equal((await openWindow(id, { state, folders })).outcome, undefined);
  });

  it('keeps the data of an existing workspace', async () => {
    for (const id of ['old', 'new']) writeOldFile(toPath(id, 'memory/saved'), id);
    const { state } = await openWindow('old');
    assert.equal((await openWindow('new', { state, folders })).outcome, 'occupied');
    assert.equal(read('new', 'memory/saved'), 'new');
  });

  it('waits for the first save of the previous extension host', async () => {
    await followLockedCluster(() => {
      writeOldFile(toPath('old', 'memory/saved'));
      rmSync(toPath('old', 'memory/.lock'));
    });
    assert.equal(read('new', 'memory/saved'), 'data');
  });

  it('does not copy a cluster that another window runs', async () => {
    const outcome = await followLockedCluster(() =>
      writeFileSync(toPath('old', 'memory/.wanted'), '127.0.0.1:1'),
    );
    assert.equal(outcome, 'inUse');
    assert.ok(!existsSync(toPath('new', 'memory')));
  });

  it('transfers the state in a browser once, to a workspace with the same first folder', async () => {
    const options = { folders, isBrowser: true };
    const { state, storage } = await openWindow('old', options);
    state.set('draft', 'text');
    storage.close();
    assert.equal((await openWindow('other', { ...options, folders: ['file:///other'] })).outcome, undefined);
    assert.equal((await openWindow('new', options)).state.get('draft'), 'text');
    assert.equal((await openWindow('third', options)).outcome, undefined);
  });

  it('gives each empty window its own draft, which follows it or expires', async () => {
    const first = await openWindow(undefined);
    const closed = await openWindow(undefined);
    writeOldFile(first.draftFile, 'first');
    writeOldFile(closed.draftFile, 'closed');
    const { state } = await openWindow(undefined, { state: first.state });
    await openWindow('new', { state, folders });
    assert.equal(read('new', 'value.txt'), 'first');
    assert.ok(!existsSync(closed.draftFile));
  });

  it('finds the draft of an empty window from version 0.5', async () => {
    const { draftFile } = await openWindow(undefined, { state: new Map([['eddy.panel.page', {}]]) });
    assert.equal(draftFile, toPath('global', 'value.txt'));
  });
});
