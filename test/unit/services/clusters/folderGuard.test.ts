import assert from 'node:assert/strict';
import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { englishLocalizer as l10n } from '../../../../src/base/localizer.ts';
import { createFolderGuard } from '../../../../src/services/clusters/folderGuard.ts';
import type { TargetCluster } from '../../../../src/services/project/clusterPlan.ts';

describe('createFolderGuard', () => {
  it('sends no request to a cluster on another machine', async () => {
    const folder = await mkdtemp(join(tmpdir(), 'eddy-guard-'));
    const requests: string[] = [];
    const cluster = {
      service: {
        profile: { bootstrapServers: ['kafka.invalid:1'] },
        metadata: async () => void requests.push('metadata'),
      },
      registry: { versions: async () => void requests.push('versions') },
    } as unknown as TargetCluster;
    try {
      await mkdir(join(folder, '.eddy'));
      const content = { topics: { orders: {} }, schemas: { 'orders-value': 'order.avsc' } };
      await writeFile(join(folder, '.eddy/cluster.json'), JSON.stringify(content));
      const guard = createFolderGuard({ folder, getCluster: () => cluster, describeApply: () => '' });
      const target = { topic: 'orders', l10n };
      assert.equal(await guard.checkTopic(target), undefined);
      assert.equal(await guard.checkSubject(target, 'value', async () => true), undefined);
      assert.deepEqual(requests, []);
    } finally {
      await rm(folder, { recursive: true });
    }
  });
});
