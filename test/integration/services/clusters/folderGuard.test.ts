/** Tests the check against the cluster file while the cluster is down. */
import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import { englishLocalizer as l10n } from '../../../../src/base/localizer.ts';
import { ClusterClient } from '../../../../src/client/clusterClient.ts';
import type { ProjectGuard } from '../../../../src/client/produce/projectGuard.ts';
import { startCluster } from '../../../../src/cluster/server/startCluster.ts';
import type { ClusterProject } from '../../../../src/editor/clusters/clusterProject.ts';
import { createFolderGuard } from '../../../../src/services/clusters/folderGuard.ts';
import { mergeServerOptions } from '../../../../src/services/project/mergeServerOptions.ts';
import { cleanUp } from '../../../conformance/support.ts';
import { workspace } from '../../../unit/editor/fakeVscode.ts';
import { useTemporaryProjects } from '../../../unit/services/project/compose/temporaryProject.ts';

const { createEditorGuard } = await import('../../../../src/editor/clusters/editorGuard.ts');

describe('the guard of a cluster that is down', () => {
  const createProject = useTemporaryProjects();
  const { defer } = cleanUp();
  const target = { topic: 'orders', l10n };
  const schemas = { 'orders-value': 'order.avsc' };

  function start(port: number) {
    const options = mergeServerOptions({}, { brokers: 1, port });
    return startCluster(options, { onFailure: assert.ifError, log() {}, memoryChanged() {} });
  }

  /** The cluster file has the cluster's port, unless `content` names another one. */
  async function connectAndStop(hasResponded: boolean, content: object) {
    const server = await start(0);
    const port = server.listening[0]?.port ?? assert.fail('no port');
    const folder = createProject({ '.eddy/cluster.json': JSON.stringify({ port, ...content }) });
    const profile = { id: 'test', name: 'test', bootstrapServers: [`127.0.0.1:${port}`] };
    const service = new ClusterClient({ profile });
    defer(() => service.close());
    if (hasResponded) await service.metadata([]);
    await server.close();
    return { port, folder, getCluster: () => ({ service, registry: undefined }), describeApply: () => '' };
  }

  async function check(guard: ProjectGuard) {
    return await Promise.all([
      guard.checkTopic(target),
      guard.checkSubject(target, 'value', async () => true),
    ]);
  }

  async function assertNotCompared(guard: ProjectGuard): Promise<void> {
    for (const conflict of await check(guard)) {
      assert.equal(conflict?.code, 'notCompared');
      assert.match(conflict.text, /^Cannot compare the topic orders .*refused the connection/);
    }
  }

  it('stops publishing if the cluster has responded before, because a send would wait for it', async () => {
    await assertNotCompared(
      createFolderGuard(await connectAndStop(true, { topics: { orders: {} }, schemas })),
    );
  });

  it('stops publishing in an attached window, and reports the missing topic after the restart', async () => {
    const { port, folder, getCluster } = await connectAndStop(true, { topics: { orders: {} }, schemas });
    const guard = createEditorGuard(getCluster as never, {} as ClusterProject);
    const workspaceFolders = [{ uri: { scheme: 'file', fsPath: folder } }];
    const original = { ...workspace };
    const opened = { isTrusted: true, textDocuments: [], workspaceFolders };
    Object.assign(workspace, opened);
    defer(async () => {
      for (const name of Object.keys(opened)) Reflect.deleteProperty(workspace, name);
      Object.assign(workspace, original);
    });
    await assertNotCompared(guard);
    const server = await start(port);
    defer(() => server.close());
    assert.equal((await guard.checkTopic(target))?.code, 'notApplied');
  });

  it('leaves the error to the send if the cluster has never responded', async () => {
    const guard = createFolderGuard(await connectAndStop(false, { topics: { orders: {} }, schemas }));
    assert.deepEqual(await check(guard), [undefined, undefined]);
  });

  const declarations = {
    'a subject': { schemas },
    'an invalid topic': { topics: { orders: { partitions: 'many' } } },
    'a topic and its subject': { topics: { orders: {} }, schemas },
  };
  for (const [name, content] of Object.entries(declarations))
    for (const isOwn of [true, false])
      it(`waits for ${isOwn ? "the project's" : 'another'} cluster if the file declares ${name}`, async () => {
        const project = await connectAndStop(true, isOwn ? content : { ...content, port: 1024 });
        const checking = check(createFolderGuard({ ...project, awaitsRecovery: true }));
        await sleep(150);
        const server = await start(project.port);
        defer(() => server.close());
        const codes = (await checking).flatMap((conflict) => conflict?.code ?? []);
        assert.equal(codes.length > 0, isOwn);
        for (const code of codes) assert.match(code, /^(notApplied|invalidClusterFile)$/);
      });
});
