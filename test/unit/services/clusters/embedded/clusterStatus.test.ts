/** Tests that the status bar shows every cluster state as text, never by colour alone. */
import assert from 'node:assert/strict';
import type { NodeState, UsageStatus } from '../../../../../src/cluster/server/control.ts';
import {
  type ClusterStatus,
  statusBarView,
} from '../../../../../src/services/clusters/embedded/clusterStatus.ts';
import { l10n } from '../../../views/sidebar/support.ts';

function running(...states: readonly NodeState[]): ClusterStatus {
  const nodes = states.map((state, index) => ({ nodeId: index + 1, port: 9092 + index, state }));
  const bootstrapServers = nodes.map((node) => `127.0.0.1:${node.port}`);
  return { kind: 'running', bootstrapServers, nodes, memory: undefined };
}

function withMemory(memory: Partial<UsageStatus>): ClusterStatus {
  const mebibyte = 1024 * 1024;
  const defaults = {
    logBytes: 0,
    residentBytes: 0,
    limitBytes: 1024 * mebibyte,
  };
  const status = running('running', 'running');
  assert.ok(status.kind === 'running');
  return { ...status, memory: { ...defaults, heldBytes: 812.3 * mebibyte, ...memory } };
}

describe('status bar', () => {
  it('shows the number of running brokers', () => {
    const view = statusBarView(running('running', 'running'), l10n);
    assert.deepEqual([view.text, view.severity], ['$(server) Kafka: 2 brokers', 'none']);
    assert.match(view.tooltip, /2 of 2 brokers running at 127\.0\.0\.1:9092,127\.0\.0\.1:9093/);
  });

  it('warns while a broker is down', () => {
    const view = statusBarView(running('running', 'killed', 'running'), l10n);
    assert.deepEqual([view.text, view.severity], ['$(warning) Kafka: 2 of 3 brokers', 'warning']);
  });

  it('warns while the registry is unavailable', () => {
    const status = running('running');
    assert.ok(status.kind === 'running');
    const schemaRegistry = { url: 'http://127.0.0.1:8081', isUnavailable: true } as const;
    const { text, severity } = statusBarView({ ...status, schemaRegistry }, l10n);
    assert.deepEqual([text, severity], ['$(warning) Kafka: registry unavailable', 'warning']);
  });

  it('warns while a fault is active', () => {
    const status = running('running', 'running');
    assert.ok(status.kind === 'running');
    const [first, second] = status.nodes;
    assert.ok(first !== undefined && second !== undefined);
    const slow = { ...first, networkFault: { kind: 'slow', delayMs: 150 } } as const;
    const isolated = { ...second, networkFault: { kind: 'isolated' } } as const;
    const oneFault = statusBarView({ ...status, nodes: [slow, second] }, l10n);
    assert.deepEqual([oneFault.text, oneFault.severity], ['$(warning) Kafka: 1 faulty broker', 'warning']);
    const twoFaults = statusBarView({ ...status, nodes: [slow, isolated] }, l10n);
    assert.equal(twoFaults.text, '$(warning) Kafka: 2 faulty brokers');
    assert.match(
      twoFaults.tooltip,
      /2 of 2 brokers running.*\nNo majority.*\nBrokers with injected faults: 2$/,
    );
  });

  it('reports no lost majority if the only broker is isolated', () => {
    const status = running('running');
    assert.ok(status.kind === 'running');
    const nodes = status.nodes.map((node) => ({ ...node, networkFault: { kind: 'isolated' as const } }));
    assert.doesNotMatch(statusBarView({ ...status, nodes }, l10n).tooltip, /No majority/);
  });

  it('shows the memory usage', () => {
    const view = statusBarView(withMemory({}), l10n);
    assert.match(view.tooltip, /\nMemory: 812 of 1024 MiB$/);
    assert.equal(view.severity, 'none');
  });

  it('warns while the cluster is full', () => {
    const view = statusBarView(
      withMemory({ full: { cause: { type: 'freeSpace' }, isTemporary: true } }),
      l10n,
    );
    assert.deepEqual([view.text, view.severity], ['$(warning) Kafka: writes rejected', 'warning']);
    assert.match(view.tooltip, /The disk is almost full/);
  });

  it('shows the reason for a failure', () => {
    const view = statusBarView({ kind: 'failed', reason: 'assertion failed' }, l10n);
    assert.equal(view.severity, 'error');
    assert.match(view.tooltip, /assertion failed/);
  });

  it('warns when the attached cluster has stopped', () => {
    const view = statusBarView({ kind: 'gone', owner: 'java (process 7)' }, l10n);
    assert.equal(view.severity, 'warning');
    assert.match(view.tooltip, /The Kafka cluster run by java \(process 7\) has stopped\./);
  });

  it('shows the owner of an attached cluster', () => {
    const view = statusBarView(
      { kind: 'attached', bootstrapServers: ['127.0.0.1:9092'], owner: 'java (process 7)' },
      l10n,
    );
    assert.match(view.tooltip, /java \(process 7\)/);
  });
});
