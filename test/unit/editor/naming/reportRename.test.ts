/** Tests the result that is shown after a topic was renamed in the code. */
import assert from 'node:assert/strict';
import { mock } from 'node:test';
import type { TextDocument } from 'vscode';
import { commands, type Disposable, env, resetUser, user } from '../fakeVscode.ts';

const { reportRename } = await import('../../../../src/editor/naming/reportRename.ts');

describe('reportRename', () => {
  const renames = new Map([['old', 'new']]);
  const saved = { isDirty: false, uri: { path: '/shop/app.ts' } } as TextDocument;
  let requests: unknown[][];
  let command: Disposable;

  beforeEach(() => {
    resetUser();
    user.selects = 'Create Topic…';
    requests = [];
    command = commands.registerCommand('eddy.topic.create', (...args) => requests.push(args));
  });

  afterEach(() => {
    command.dispose();
    resetUser();
  });

  /** The cluster has the topic `old`, and also `namesAfterPrompt` once the prompt was shown. */
  function createSources(namesAfterPrompt: readonly string[], isLeft = false): never {
    let names: readonly string[] = [];
    const topics = {
      async refresh(): Promise<void> {
        names = user.messages.length === 0 ? ['old'] : ['old', ...namesAfterPrompt];
      },
      topic: (name: string) => (names.includes(name) ? { partitions: [0, 1] } : undefined),
    };
    const connection = { signal: new AbortController().signal, service: { profile: {} } };
    const cluster = {
      connection,
      connect: async () => (isLeft ? undefined : connection),
      runCommand: commands.executeCommand,
    };
    return { topics, cluster } as never;
  }

  it('shows no notification if no step remains', async () => {
    await reportRename(createSources([]), new Map([['unused', 'new']]), [saved, saved], []);
    assert.deepEqual(user.messages, [
      'status: Renamed in 2 files. Existing messages stay in the topic unused.',
    ]);
  });

  it('offers to save a changed file that the user does not see', async () => {
    user.selects = 'Save Changed Files';
    const save = mock.fn(async () => true);
    const unsaved = { ...saved, isDirty: true, save };
    await reportRename(createSources([]), new Map([['unused', 'new']]), [saved, unsaved], []);
    assert.equal(save.mock.callCount(), 1);
  });

  it('still offers the other steps after saving', async () => {
    user.selects = 'Save Changed Files';
    const save = async (): Promise<boolean> => {
      user.selects = 'Create Topic…';
      return true;
    };
    await reportRename(createSources([]), renames, [{ ...saved, isDirty: true, save }], []);
    assert.deepEqual(requests, [['new', 2]]);
  });

  it('lists all remaining steps in one notification', async () => {
    user.selects = 'Copy Command';
    await reportRename(createSources([]), renames, [saved], ['eddy rename old new']);
    const [notification = '', ...others] = user.messages;
    assert.match(notification, /^warning: Renamed in 1 file.*new does not exist.*eddy rename old new$/);
    assert.deepEqual(others, ['status: Copied eddy rename old new']);
    assert.equal(await env.clipboard.readText(), 'eddy rename old new');
  });

  it('opens Create Topic with the partition count of the old topic', async () => {
    await reportRename(createSources([]), renames, [saved], []);
    assert.deepEqual(requests, [['new', 2]]);
  });

  it('offers to apply a changed cluster file, which also has the subjects of the topic', async () => {
    user.selects = 'Apply Cluster File…';
    const apply = commands.registerCommand('eddy.project.apply', () => requests.push(['apply']));
    const clusterFile = { ...saved, uri: { path: '/shop/.eddy/cluster.json' } } as TextDocument;
    await reportRename(createSources([]), renames, [saved, clusterFile], []).finally(() => apply.dispose());
    assert.deepEqual(requests, [['apply']]);
  });

  it('does not open Create Topic after a switch of the cluster', async () => {
    await reportRename(createSources([], true), renames, [saved], []);
    assert.deepEqual(requests, []);
  });

  it('skips Create Topic if a client has created the topic during the prompt', async () => {
    await reportRename(createSources(['new']), renames, [saved], []);
    assert.deepEqual(requests, []);
  });
});
