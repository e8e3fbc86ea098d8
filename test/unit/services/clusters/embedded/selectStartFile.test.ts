/** Tests which version of the cluster file a start uses. */
import assert from 'node:assert/strict';
import { englishLocalizer } from '../../../../../src/base/localizer.ts';
import type { PendingChange } from '../../../../../src/services/clusters/embedded/pendingChanges.ts';
import {
  type StartFileOptions,
  selectStartFile,
} from '../../../../../src/services/clusters/embedded/selectStartFile.ts';
import type { ClusterFile } from '../../../../../src/services/project/clusterFile.ts';
import type { LoadedClusterFile } from '../../../../../src/services/project/loadClusterFile.ts';
import { createStartSources } from './createStartSources.ts';

const toFile = (content: ClusterFile, root = '/shop'): LoadedClusterFile => ({
  path: `${root}/.eddy/cluster.json`,
  root,
  content,
});
const applied = toFile({ configs: { 'log.retention.ms': 600_000 } });
const shortRetention = toFile({ configs: { 'log.retention.ms': 6 } });

/** Fails on a prompt, unless the options handle it. */
function select(current: LoadedClusterFile | undefined, options: Partial<StartFileOptions> = {}) {
  return selectStartFile(createStartSources(undefined), {
    applied: { path: applied.path, content: applied.content },
    continuesRun: false,
    l10n: englishLocalizer,
    loadFile: async () => current,
    reportInvalidFile: assert.ifError,
    confirmChanges: () => assert.fail('unexpected prompt'),
    ...options,
  });
}

describe('selectStartFile', () => {
  it('uses the file on disk for a cluster without data', async () => {
    assert.deepEqual(await select(shortRetention, { applied: undefined }), { file: shortRetention });
  });

  it('continues a run with the applied file, even if the file on disk is invalid', async () => {
    const loadFile = () => Promise.reject(new Error('invalid'));
    assert.deepEqual(await select(undefined, { continuesRun: true, loadFile }), { file: applied });
  });

  it('continues without a file if the cluster ran without one', async () => {
    const options = { continuesRun: true, applied: { content: {} } };
    assert.deepEqual(await select(shortRetention, options), { file: undefined });
  });

  it('leaves changed topics pending, and follows a project that has moved', async () => {
    const current = toFile({ ...applied.content, topics: { orders: {} } }, '/moved');
    assert.deepEqual(await select(current), { file: toFile(applied.content, '/moved') });
  });

  it('turns off a rule without a prompt', async () => {
    const current = toFile({ ...applied.content, disabledRules: ['RULE'] });
    assert.deepEqual(await select(current), { file: current });
  });

  for (const [choice, expected] of [
    ['apply', { file: shortRetention }],
    ['skip', { file: applied }],
    [undefined, undefined],
  ] as const) {
    it(`prompts for a broker config that can delete messages, and follows the choice ${choice ?? 'cancel'}`, async () => {
      const shown: PendingChange[] = [];
      const selection = await select(shortRetention, {
        async confirmChanges(changes) {
          shown.push(...changes);
          return choice;
        },
      });
      assert.deepEqual(selection, expected);
      assert.deepEqual(
        shown.map(({ canDeleteMessages }) => canDeleteMessages),
        [true],
      );
    });
  }

  it('retains the configs of a deleted file if the user skips the change', async () => {
    assert.deepEqual(await select(undefined, { confirmChanges: async () => 'skip' }), { file: applied });
  });
});
