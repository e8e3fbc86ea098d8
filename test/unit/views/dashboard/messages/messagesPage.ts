/** A Messages session on a fake cluster, with the updates that it has posted to its webview. */
import assert from 'node:assert/strict';
import { processZones } from '../../../../../src/base/time/timeZone.ts';
import type { AdminService } from '../../../../../src/client/adminService.ts';
import type { GroupDetail, PartitionOffsets } from '../../../../../src/client/model.ts';
import type { ClusterControl } from '../../../../../src/services/clusters/embedded/clusterControl.ts';
import type { ServiceNames } from '../../../../../src/services/flow/serviceNames.ts';
import type {
  DashboardRequest,
  DashboardUpdate,
  MessagesFrom,
  RecordRow,
} from '../../../../../src/views/dashboard/dashboardProtocol.ts';
import { DashboardViewState } from '../../../../../src/views/dashboard/dashboardViewState.ts';
import type { TopicSchemas } from '../../../../../src/views/dashboard/messages/messagesDecoder.ts';
import { MessagesSession } from '../../../../../src/views/dashboard/messages/messagesSession.ts';
import type { OpenExport } from '../../../../../src/views/dashboard/messages/runExport.ts';
import type { DashboardFrame } from '../../../../../src/views/dashboard/viewSession.ts';
import { FakeCluster } from '../fakeCluster.ts';
import { formSchemas } from '../publish/formSchemas.ts';
import { noTestMessages } from '../publish/noTestMessages.ts';
import { noSchemas } from './noSchemas.ts';
import { noDialogs, traceDialogs } from './recordFixtures.ts';

export class MessagesPage {
  readonly cluster = new FakeCluster();
  readonly session: MessagesSession;
  readonly sendBackDialogs = { ...noDialogs };
  readonly copied: string[] = [];
  /** The text of all exports. */
  exported = '';
  exportOptions: Partial<OpenExport> = {};
  control: Pick<ClusterControl, 'findPublishers'> | undefined;
  serviceNames: ServiceNames | undefined;
  /** Lets pending work finish, and lets the session post its next update. */
  readonly settle: () => Promise<void>;
  readonly snapshot: { groups: readonly GroupDetail[]; offsets?: readonly PartitionOffsets[] } = {
    groups: [],
  };
  readonly #posted: DashboardUpdate[] = [];
  readonly #frame: { -readonly [Key in keyof DashboardFrame]: DashboardFrame[Key] };

  constructor(clock: { advance(ms: number): Promise<void> }, schemas: Partial<TopicSchemas> = {}) {
    const post = (message: DashboardUpdate): void => void this.#posted.push(structuredClone(message));
    this.settle = () => clock.advance(150);
    this.#frame = {
      connection: this.cluster.connection,
      cluster: undefined,
      view: 'messages',
      post,
      postIfChanged: post,
      isTopicDenied: () => false,
      clearActionError: () => undefined,
      poll: async () => undefined,
      notifyActivity: () => undefined,
      refreshMetadata: async () => undefined,
      now: () => 2_000_000,
    };
    this.session = new MessagesSession(this.#frame, {
      shown: new DashboardViewState(),
      zones: processZones,
      formSchemas: formSchemas(),
      copyText: async (text) => void this.copied.push(text),
      topicSchemas: { ...noSchemas, ...schemas },
      testMessages: noTestMessages,
      showMessageDiff: async () => {},
      chooseExport: async () => ({
        scope: 'shown',
        format: 'jsonl',
        name: 'messages.jsonl',
        write: async (text) => {
          this.exported += text;
        },
        close: async () => undefined,
        ...this.exportOptions,
      }),
      sendBackDialogs: this.sendBackDialogs,
      traceDialogs,
      serviceNames: { read: async () => this.serviceNames },
      live: { snapshot: this.snapshot },
      control: () => this.control as ClusterControl | undefined,
      workspaceState: { get: () => undefined, update: async () => undefined },
      pickColumn: async () => undefined,
    });
    this.session.setActiveView('messages');
  }

  get rows(): readonly RecordRow[] {
    return this.last('recordRows').rows.items;
  }

  makeRemote(describeLogDirs: AdminService['describeLogDirs']): void {
    this.#frame.isScheduled = true;
    Object.assign(this.cluster.connection.service.admin, { describeLogDirs });
  }

  /** Creates topics with one partition each, and notifies the session. */
  async createTopics(...names: readonly string[]): Promise<void> {
    for (const name of names) this.cluster.topics.set(name, [0]);
    await this.refreshMetadata();
  }

  async refreshMetadata(): Promise<void> {
    this.#frame.cluster = await this.cluster.connection.service.metadata();
    this.snapshot.groups = await this.cluster.connection.service.describeGroups();
    this.session.onMetadataUpdate();
    await this.settle();
  }

  async read(topic: string, from: MessagesFrom = { kind: 'tail' }): Promise<void> {
    await this.send({ type: 'recordsWindow', first: 0, count: 100 });
    await this.send({ type: 'readRecords', query: { topic, from, partitions: null, uncommitted: false } });
  }

  async send(request: DashboardRequest): Promise<void> {
    await this.session.receive(request);
    await this.settle();
  }

  last<Type extends DashboardUpdate['type']>(type: Type): Extract<DashboardUpdate, { type: Type }> {
    const update = this.#posted.findLast((message) => message.type === type);
    assert.ok(update !== undefined, `no ${type} was posted`);
    return update as Extract<DashboardUpdate, { type: Type }>;
  }
}
