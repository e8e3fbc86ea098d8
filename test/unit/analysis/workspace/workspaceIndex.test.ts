/** Tests when the index scans, and how it recovers from a failed scan. */
import assert from 'node:assert/strict';
import {
  FolderScan,
  type FolderScanResult,
  type ScanOptions,
} from '../../../../src/analysis/workspace/folderScan.ts';
import { buildWorkspaceModel } from '../../../../src/analysis/workspace/model/workspaceModel.ts';
import { WorkspaceIndex } from '../../../../src/analysis/workspace/workspaceIndex.ts';
import { useFakeClock } from '../../fakeClock.ts';
import { installedGrammars } from './analysis/installedGrammars.ts';

const root = '/projects/shop';
const use = { name: 'orders', role: 'reads', path: 'lib/A.java', line: 1, serviceFolder: '.' } as const;

describe('WorkspaceIndex', () => {
  const clock = useFakeClock();
  let result: FolderScanResult;
  before(async () => {
    result = { ...(await new FolderScan(root, installedGrammars).scan({ paths: [] })), uses: [use] };
  });

  function open(failureCount: number, editedPaths: readonly string[] = []) {
    const scanner = {
      count: 0,
      async scan() {
        scanner.count += 1;
        if (scanner.count <= failureCount) throw new Error('the thread ended');
        return result;
      },
      checkTypeId: () => assert.fail(),
      findPayloads: () => assert.fail(),
      close: async () => {},
    };
    return {
      scanner,
      index: new WorkspaceIndex([root], () => scanner, { listEditedPaths: () => editedPaths }),
    };
  }

  it('repeats a failed first scan without a request', async () => {
    const { index } = open(1);
    await index.refresh();
    assert.deepEqual(
      [index.status, index.getFolder(root)?.failure?.reason],
      ['unavailable', 'the thread ended'],
    );
    await clock.advance(2_000);
    assert.deepEqual([index.status, index.getFolder(root)?.failure], ['read', undefined]);
    assert.equal(index.model.references[0]?.service, 'shop');
  });

  it('stops after three retries, until a file changes', async () => {
    const { index, scanner } = open(4);
    index.startScan();
    await clock.advance(101_000);
    index.startScan();
    assert.equal(scanner.count, 4);
    index.invalidate(root);
    await clock.advance(2_000);
    assert.equal(index.status, 'read');
  });

  it('does not retry after it is closed', async () => {
    const { index, scanner } = open(1);
    index.startScan();
    await index.close();
    await clock.advance(3_000);
    assert.equal(scanner.count, 1);
  });

  it('tries twice for a command, and then reports the problem', async () => {
    const results = Promise.all([open(1).index.read(), open(2).index.read()]);
    await clock.advance(200);
    assert.deepEqual(
      (await results).map(({ references, problem }) => [references.length, problem]),
      [
        [1, undefined],
        [0, 'The code could not be scanned: the thread ended'],
      ],
    );
  });

  it('ignores changes until the code is needed, and then scans despite continuous changes', async () => {
    const { index, scanner } = open(0);
    index.invalidate(root);
    await clock.advance(3_000);
    assert.equal(scanner.count, 0);
    await index.refresh();
    for (let second = 0; second < 12; second++) {
      index.invalidate(root);
      await clock.advance(1_000);
    }
    assert.equal(scanner.count, 2);
  });

  it('adds up the progress of the folders, until their first scans have ended', async () => {
    const reporters: ScanOptions['progress'][] = [];
    const scan = (_root: string, options?: ScanOptions) => {
      reporters.push(options?.progress);
      return Promise.resolve(result);
    };
    const index = new WorkspaceIndex([root, '/projects/mail'], () => ({ ...open(0).scanner, scan }));
    const refresh = index.refresh();
    reporters[0]?.({ finished: 3, total: 10 });
    assert.deepEqual(index.progress, { finished: 3 });
    reporters[1]?.({ finished: 1, total: 5 });
    assert.deepEqual(index.progress, { finished: 4, total: 15 });
    await refresh;
    assert.equal(index.progress, undefined);
  });

  it('prefers an unsaved text to the scanned file', async () => {
    const { index } = open(0, [use.path]);
    index.setText(root, use.path, { names: [], uses: [{ ...use, name: 'typed' }], skipReason: undefined });
    await index.scan(root);
    assert.deepEqual(
      index.model.references.map(({ name }) => name),
      ['typed'],
    );
  });
});

describe('buildWorkspaceModel', () => {
  it('lists a library use once per service, with Windows paths, if a folder is scanned twice', () => {
    const uses = ['eu/api', 'us/api'].map((serviceFolder) => ({ ...use, serviceFolder }));
    const scan = { root: 'C:\\shop', files: [], uses, projects: ['lib'] };
    assert.deepEqual(
      buildWorkspaceModel([scan, scan]).references.map(({ service, file }) => `${service} ${file}`),
      ['eu/api C:\\shop\\lib\\A.java', 'us/api C:\\shop\\lib\\A.java'],
    );
  });
});
