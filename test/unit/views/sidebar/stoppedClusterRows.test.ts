/** Tests the rows of the stopped embedded cluster. */
import assert from 'node:assert/strict';
import type {
  PortConflict,
  StoppedStatus,
} from '../../../../src/services/clusters/embedded/clusterStatus.ts';
import type { SavedData } from '../../../../src/services/clusters/embedded/savedData.ts';
import type { SavedCluster } from '../../../../src/services/savedClusters/savedCluster.ts';
import { stoppedClusterRows } from '../../../../src/views/sidebar/stoppedClusterRows.ts';
import { buildTree } from './buildTree.ts';
import { l10n } from './support.ts';

const summary = { savedAtMs: 0, cause: 'stop', counts: { topics: 1, messages: 1200 } } as const;
const savedData: SavedData = { summary };
const conflict: PortConflict = { port: 9092, owner: 'java', explanation: 'In use.', isFixed: false };

function listRows(status: Omit<StoppedStatus, 'kind'>): readonly (string | undefined)[][] {
  const rows = stoppedClusterRows({ kind: 'stopped', ...status }, l10n);
  return rows.map(({ view }) => [view.accessibilityLabel, view.command]);
}

describe('stoppedClusterRows', () => {
  it('leaves room for the welcome view if nothing is saved', () => {
    assert.deepEqual(listRows({}), []);
  });

  it('leaves room for the welcome view if the saved cluster is known to have no topic', () => {
    const empty = { summary: { ...summary, counts: { topics: 0, messages: 0 } } };
    assert.deepEqual(listRows({ savedData: empty }), []);
    assert.equal(listRows({ savedData: { summary: undefined } })[1]?.[0], 'Saved · message count unknown');
  });

  it('shows the saved data between the commands that start and delete it', () => {
    assert.deepEqual(listRows({ savedData }), [
      ['Start Cluster', 'eddy.cluster.start'],
      ['Saved · 1 topic · 1,200 messages', undefined],
      ['Delete Stored Data…', 'eddy.cluster.deleteData'],
    ]);
  });

  it('offers a temporary cluster below a failure only if the storage has caused it', () => {
    const status = { kind: 'failed', reason: 'The disk is full.' } as const;
    assert.equal(buildTree({ status }).length, 1);
    const [, offer] = buildTree({ status: { ...status, isStorageError: true } });
    assert.equal(offer?.view.command, 'eddy.cluster.startTemporary');
  });

  it('shows a port conflict with its choices above the saved data', () => {
    assert.deepEqual(listRows({ conflict, savedData }), [
      ['Port 9092 is in use · java', undefined],
      ['Try Again', 'eddy.cluster.start'],
      ['Use Other Ports', 'eddy.cluster.useOtherPorts'],
      ['Open Settings', 'eddy.cluster.openPortSetting'],
      ['Saved · 1 topic · 1,200 messages', undefined],
    ]);
  });

  it('offers to attach to a Kafka cluster on the port', () => {
    const cluster = {
      bootstrapServers: ['127.0.0.1:9092'],
      owner: 'java',
      schemaRegistry: undefined,
      security: {},
    };
    assert.deepEqual(listRows({ conflict: { ...conflict, cluster } })[2], [
      'Attach to Cluster',
      'eddy.cluster.attach',
    ]);
  });

  it('offers no other port if the cluster file needs the denied one', () => {
    assert.deepEqual(listRows({ conflict: { port: 80, explanation: 'Denied.', isFixed: true } }), [
      ['Port 80 is not available', undefined],
      ['Try Again', 'eddy.cluster.start'],
    ]);
  });

  it('puts its rows below the embedded cluster if other clusters are listed', () => {
    const status = { kind: 'stopped', savedData } as const;
    const remote: Partial<SavedCluster> = { id: 'x1', name: 'staging', bootstrapServers: [] };
    const [embedded] = buildTree({ status, remotes: [remote as SavedCluster] });
    assert.deepEqual(
      [embedded?.view.label, embedded?.view.collapsible, embedded?.children],
      ['Embedded cluster', 'expanded', stoppedClusterRows(status, l10n)],
    );
  });
});
