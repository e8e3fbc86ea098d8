/** Tests the check against the cluster file while the cluster is down. */
import assert from 'node:assert/strict';
import { englishLocalizer as l10n } from '../../../../src/base/localizer.ts';
import { ClusterClient } from '../../../../src/client/clusterClient.ts';
import { startCluster } from '../../../../src/cluster/server/startCluster.ts';
import { createFolderGuard } from '../../../../src/services/clusters/folderGuard.ts';
import { mergeServerOptions } from '../../../../src/services/project/mergeServerOptions.ts';
import { useTemporaryProjects } from '../../../unit/services/project/compose/temporaryProject.ts';

describe('the guard of a cluster that is down', () => {
  const createProject = useTemporaryProjects();

  /** Returns the conflicts of a declared topic and of its declared subject. */
  async function check(hasResponded: boolean): Promise<readonly (string | undefined)[]> {
    const options = mergeServerOptions({}, { brokers: 1, port: 0 });
    const server = await startCluster(options, { onFailure: assert.ifError, log() {}, memoryChanged() {} });
    const port = server.listening[0]?.port;
    const content = { port, topics: { orders: {} }, schemas: { 'orders-value': 'order.avsc' } };
    const folder = createProject({ '.eddy/cluster.json': JSON.stringify(content) });
    const profile = { id: 'test', name: 'test', bootstrapServers: [`127.0.0.1:${port}`] };
    const service = new ClusterClient({ profile });
    try {
      if (hasResponded) await service.metadata([]);
      await server.close();
      const getCluster = () => ({ service, registry: undefined });
      const guard = createFolderGuard({ folder, getCluster, describeApply: () => '' });
      const target = { topic: 'orders', l10n };
      const topicConflict = await guard.checkTopic(target);
      const subjectConflict = await guard.checkSubject(target, 'value', async () => true);
      return [topicConflict?.text, subjectConflict?.text];
    } finally {
      await service.close();
    }
  }

  it('stops publishing if the cluster has responded before, because a send would wait for it', async () => {
    const [topicConflict, subjectConflict] = await check(true);
    assert.match(topicConflict ?? '', /^Cannot compare the topic orders .*refused the connection/);
    assert.match(subjectConflict ?? '', /refused the connection/);
  });

  it('leaves the error to the send if the cluster has never responded', async () => {
    assert.deepEqual(await check(false), [undefined, undefined]);
  });
});
