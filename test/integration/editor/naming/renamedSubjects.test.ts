/** Tests the confirmation of a rename, with a real registry on disk and a fake VS Code. */
// @slow

import assert from 'node:assert/strict';
import { mock } from 'node:test';
import type { ClusterProfile } from '../../../../src/client/model.ts';
import { RegistryClient } from '../../../../src/client/schemas/registryClient.ts';
import type { KafkaServer } from '../../../../src/cluster/server/server.ts';
import { startCluster } from '../../../../src/cluster/server/startCluster.ts';
import type { CommandCluster } from '../../../../src/editor/commands/commandCluster.ts';
import {
  type ClusterDataPaths,
  resolveDataPaths,
} from '../../../../src/services/clusters/embedded/dataPaths.ts';
import { mergeServerOptions } from '../../../../src/services/project/mergeServerOptions.ts';
import type { RenameEdit } from '../../../../src/services/rename/renamePlan.ts';
import { resetUser, user, workspace } from '../../../unit/editor/fakeVscode.ts';
import { useTemporaryProjects } from '../../../unit/services/project/compose/temporaryProject.ts';

const { confirmSubjects } = await import('../../../../src/editor/naming/renamedSubjects.ts');

const copyQuestion = 'information: Rename the topic, and copy its subjects?';
const uncheckedQuestion = 'warning: Rename without checking the schema registry?';

function toEdit(path: string, text: string, oldName = 'loans', newName = 'leases'): RenameEdit {
  const offset = text.indexOf(oldName);
  return {
    file: { root: '', path, text, isIgnored: false },
    offset,
    line: 0,
    column: offset,
    oldName,
    newName,
  };
}

describe('the confirmation of a rename', () => {
  const createProject = useTemporaryProjects();
  const block = toEdit('send.kafka', 'topic: loans');
  let storagePaths: ClusterDataPaths;
  let server: KafkaServer | undefined;
  let registry: RegistryClient;
  let profile: Partial<ClusterProfile>;
  let signal: AbortSignal;

  async function start(): Promise<void> {
    const storage = { directory: storagePaths.dataDirectory, flush: 'os' } as const;
    const options = mergeServerOptions({ schemaRegistry: true }, { brokers: 1, port: 0, storage });
    server = await startCluster(options, { onFailure: assert.ifError, log() {}, memoryChanged() {} });
    registry = new RegistryClient({ url: server.schemaRegistry?.url ?? assert.fail('no registry') });
  }

  async function stop(): Promise<void> {
    await server?.close();
    server = undefined;
  }

  const register = (subject: string) =>
    registry.register(subject, { kind: 'AVRO', text: '"long"', references: [] });
  const listCopies = async () =>
    (await registry.subjects()).filter((name) => name.startsWith('leases')).sort();
  const getConnection = () => server && { service: { profile }, registry, signal };

  /** Returns whether the rename continues, and the shown messages. */
  async function confirm(button?: string, edits = [block], overrides: object = {}) {
    resetUser();
    user.selects = button;
    const cluster = {
      id: 'embedded',
      connection: getConnection(),
      connect: async () => getConnection(),
      async runCommand() {
        await start();
        user.selects = 'Rename and Copy';
      },
      ...overrides,
    } as unknown as CommandCluster;
    return [await confirmSubjects({ cluster, storagePaths }, edits), ...user.messages];
  }

  beforeEach(async () => {
    storagePaths = resolveDataPaths(createProject({}));
    profile = { name: 'local' };
    signal = new AbortController().signal;
    await start();
  });

  afterEach(async () => {
    resetUser();
    Object.assign(workspace, { workspaceFolders: undefined });
    await stop();
  });

  it('copies the subjects of each renamed name, unless the user declines or cancels', async () => {
    for (const subject of ['loans-key', 'loans-value', 'loans.DLT-value']) await register(subject);
    assert.deepEqual(await confirm(), [false, copyQuestion]);
    assert.deepEqual(await confirm('Rename Only'), [true, copyQuestion]);
    assert.deepEqual(await listCopies(), []);
    const edits = [block, toEdit('read.kafka', 'topic: loans.DLT', 'loans.DLT', 'leases.DLT')];
    assert.deepEqual(await confirm('Rename and Copy', edits), [true, copyQuestion]);
    assert.deepEqual(await listCopies(), ['leases-key', 'leases-value', 'leases.DLT-value']);
  });

  it('leaves a subject that is renamed in the cluster file to Apply, except on a remote cluster', async () => {
    await register('loans-value');
    const text = '{"loans-value": "loan.avsc"}';
    const edits = [block, toEdit('.eddy/cluster.json', text)];
    assert.deepEqual(await confirm(undefined, edits), [true]);
    assert.deepEqual(await confirm(undefined, [toEdit('other.json', text)]), [false, copyQuestion]);
    profile = { name: 'stage', isRemote: true };
    const [isConfirmed, question] = await confirm(undefined, edits, { id: 'stage' });
    assert.deepEqual([isConfirmed, /stage.*copy its subjects/.test(String(question))], [false, true]);
  });

  it('leaves a subject that the cluster file already declares to Apply, unless the file has an error', async () => {
    await register('loans-value');
    const confirmWithFile = (brokers: unknown) => {
      const text = JSON.stringify({ brokers, schemas: { 'leases-value': 'loan.avsc' } });
      const fsPath = createProject({ '.eddy/cluster.json': text });
      Object.assign(workspace, { workspaceFolders: [{ uri: { scheme: 'file', fsPath } }] });
      return confirm();
    };
    assert.deepEqual(await confirmWithFile(1), [true]);
    assert.deepEqual(await confirmWithFile('many'), [false, copyQuestion]);
  });

  it('does not prompt if the running or stopped cluster has no schemas', async () => {
    assert.deepEqual(await confirm(), [true]);
    assert.deepEqual(await confirm(undefined, [block], { connection: { service: { profile } } }), [true]);
    await stop();
    assert.deepEqual(await confirm(), [true]);
    storagePaths = resolveDataPaths(createProject({}));
    assert.deepEqual(await confirm(), [true]);
  });

  it('offers to start a stopped cluster that has schemas, and then to copy them', async () => {
    await register('loans-value');
    await stop();
    assert.deepEqual(await confirm(), [false, uncheckedQuestion]);
    assert.deepEqual(await confirm('Rename Only'), [true, uncheckedQuestion]);
    assert.deepEqual(await confirm('Start Cluster'), [true, uncheckedQuestion, copyQuestion]);
    assert.deepEqual(await listCopies(), ['leases-value']);
  });

  it('reports a registry that is off or fails', async () => {
    await register('loans-value');
    const withoutRegistry = { connection: { service: { profile } } };
    assert.deepEqual(await confirm(undefined, [block], withoutRegistry), [false, uncheckedQuestion]);
    assert.deepEqual(await confirm(undefined, [block], { ...withoutRegistry, id: 'stage' }), [true]);
    mock.method(registry, 'subjects', () => Promise.reject(new Error('Denied.')));
    assert.deepEqual(await confirm(), [false, uncheckedQuestion]);
    assert.deepEqual(await confirm('Rename Only'), [true, uncheckedQuestion]);
  });

  it('offers no copy on a read-only cluster', async () => {
    await register('loans-value');
    profile = { name: 'live', readOnly: true };
    const question = 'warning: Rename without copying the subjects?';
    assert.deepEqual(await confirm('Rename and Copy'), [false, question]);
    assert.deepEqual(await confirm('Rename Only'), [true, question]);
    assert.deepEqual(await listCopies(), []);
  });

  it('stops the rename if the copy fails, or the user has left the cluster', async () => {
    await register('loans-value');
    const failure = 'error: Nothing was renamed, because a subject could not be copied:';
    const denial = mock.method(registry, 'register', () => Promise.reject(new Error('Denied.')));
    assert.deepEqual(await confirm('Rename and Copy'), [false, copyQuestion, `${failure} Denied.`]);
    denial.mock.restore();
    signal = AbortSignal.abort(new Error('Switched.'));
    assert.deepEqual(await confirm('Rename and Copy'), [false, copyQuestion, `${failure} Switched.`]);
    assert.deepEqual(await listCopies(), []);
  });
});
