/** Runs a `FlowSession` on a `LiveCluster`, as the dashboard session does. */
import assert from 'node:assert/strict';
import { Emitter } from '../../../../../src/base/async/emitter.ts';
import { englishFormatter } from '../../../../../src/base/formattingLocalizer.ts';
import type { ReadableCluster } from '../../../../../src/services/clusters/live/clusterSnapshot.ts';
import { LiveCluster } from '../../../../../src/services/clusters/live/liveCluster.ts';
import { LiveFindings } from '../../../../../src/services/clusters/live/liveFindings.ts';
import type { DashboardUpdate, FlowNode } from '../../../../../src/views/dashboard/dashboardProtocol.ts';
import { FlowSession } from '../../../../../src/views/dashboard/flow/flowSession.ts';
import type { SessionConnection } from '../../../../../src/views/dashboard/viewSession.ts';
import { FakeFlowCode } from './fakeFlowCode.ts';

type Connection = SessionConnection & { readonly service: ReadableCluster };

export class FlowHarness {
  readonly code = new FakeFlowCode();
  readonly posted: DashboardUpdate[] = [];
  readonly connectionChanged = new Emitter();
  readonly live: LiveCluster;
  readonly findings = new LiveFindings();
  readonly session: FlowSession;
  isConfirmed = true;

  /** @param connection undefined for a stopped cluster */
  constructor(connection: Connection | undefined, isRemote = false) {
    const never = () => ({ dispose: () => undefined });
    const remote = isRemote ? connection?.service.profile : undefined;
    const clusters = { current: connection, remote, control: undefined };
    const onDidChange = this.connectionChanged.event;
    this.live = new LiveCluster({ ...clusters, onDidChange, onDidChangeStatus: never });
    const post = (message: DashboardUpdate) => void this.posted.push(message);
    const frame = {
      post,
      postIfChanged: post,
      isTopicDenied: () => false,
      clearActionError: () => undefined,
      now: () => 0,
    };
    this.session = new FlowSession(
      { ...frame, refreshMetadata: () => this.live.refresh() },
      {
        live: this.live,
        findings: this.findings,
        flowCode: this.code,
        connection: () => connection,
        l10n: englishFormatter,
        rules: {
          check: () => null,
          validateCreation: (name) => (name === 'Bad' ? 'The name has a capital letter.' : undefined),
        },
        topicDefaults: () => ({ partitions: 2, replicas: 5 }),
        editFocus: async () => undefined,
        assignToService: async () => undefined,
        denyClaims: async () => undefined,
        restoreDenials: async () => undefined,
        confirmNewTopics: async () => this.isConfirmed,
      },
    );
    this.live.onDidChange(() => this.session.onMetadataUpdate());
  }

  get updates() {
    return this.posted.filter((message) => message.type === 'flow');
  }

  get last() {
    const update = this.updates.at(-1);
    assert.ok(update, 'no graph was posted');
    return update;
  }

  get path() {
    return this.posted.findLast((message) => message.type === 'flowPath')?.path;
  }

  /** The names of the nodes on the marked path, sorted. */
  get pathNames(): readonly string[] {
    const nodes = this.last.graph.nodes.filter(({ id }) => this.path?.nodeIds.includes(id));
    return nodes.map(({ name }) => name).sort();
  }

  getNode(name: string): FlowNode {
    const node = this.last.graph.nodes.find((candidate) => candidate.name === name);
    assert.ok(node, `the graph has no node ${name}`);
    return node;
  }

  async open(): Promise<void> {
    this.session.setActiveView('flow');
    await this.tick();
  }

  /** Runs the polls of one second. */
  async tick(): Promise<void> {
    await this.session.poll();
    await this.live.refresh();
  }

  /** Reports a message of the Publish view. */
  reportSend(topic: string, offset: number): void {
    const partitions = [{ partition: 0, first: offset, last: offset, count: 1 }];
    const send = { id: 'a', topic, acks: 'all', partitions };
    this.session.onPost({ type: 'sends', sends: [send], finished: 'a' } as unknown as DashboardUpdate);
  }

  async close(): Promise<void> {
    await this.session.close();
    this.live.dispose();
    this.findings.dispose();
  }
}
