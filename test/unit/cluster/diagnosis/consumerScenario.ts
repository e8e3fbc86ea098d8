/** Plays one consumer against all rules about consumers, so that a test also sees findings of other rules. */
import { englishLocalizer } from '../../../../src/base/localizer.ts';
import type { ClientFamily } from '../../../../src/cluster/diagnosis/clientFamily.ts';
import type { GroupState, SampledMessage } from '../../../../src/cluster/diagnosis/clusterState.ts';
import { Diagnoser } from '../../../../src/cluster/diagnosis/diagnoser.ts';
import type { MemberRemoved } from '../../../../src/cluster/diagnosis/events.ts';
import type { Finding, Rule } from '../../../../src/cluster/diagnosis/rule.ts';
import { commitOffByOne } from '../../../../src/cluster/diagnosis/rules/commitOffByOne.ts';
import { neverCommits } from '../../../../src/cluster/diagnosis/rules/neverCommits.ts';
import { pollTimeout } from '../../../../src/cluster/diagnosis/rules/pollTimeout.ts';
import { stuckConsumer } from '../../../../src/cluster/diagnosis/rules/stuckConsumer.ts';
import { explainFinding } from '../../../../src/cluster/diagnosis/ruleTable.ts';
import { FakeCluster, fakeClient, fakeGroup, fakeMember } from './fakeCluster.ts';

const consumerRules: readonly Rule[] = [stuckConsumer, commitOffByOne, pollTimeout, neverCommits];

export const orders = { topic: 'orders', partition: 0 };
const groupId = 'payment';

const allRules: Rule<Finding> = {
  id: 'all',
  description: 'Runs all rules about consumers.',
  severity: 'error',
  needsActivity: false,
  createCheck() {
    const diagnoser = new Diagnoser(consumerRules);
    return {
      observe: (activity) => diagnoser.observe(activity),
      evaluate: (state, consumers) =>
        diagnoser.evaluate(state, consumers).map((finding) => ({ ...finding, evidence: finding })),
    };
  },
  explain: ({ evidence }) => explainFinding(evidence, englishLocalizer),
};

export class ConsumerScenario {
  readonly cluster = new FakeCluster(allRules);
  /** The IDs of the rules that have reported a problem at any time. */
  readonly reported = new Set<string>();
  kind: GroupState['kind'] = 'classic';
  /** A remote cluster reports no activity. */
  isRemote = false;
  clientId = 'app';
  protocolType = 'consumer';
  readonly #family: ClientFamily;
  #connectionId = 0;
  #memberCount = 0;
  #isMember = false;
  #committed: number | undefined;

  constructor(family: ClientFamily) {
    this.#family = family;
    this.cluster.createTopic('orders');
  }

  /** Publishes messages with 8-byte keys. */
  publish(count: number, message: Partial<SampledMessage> = {}): this {
    for (let index = 0; index < count; index++)
      this.cluster.append(orders, { key: Buffer.alloc(8), ...message });
    return this;
  }

  poison(): this {
    return this.publish(1, { key: Buffer.from('42'), publisher: { clientId: 'eddy', family: 'eddy' } });
  }

  /** Starts a process, which joins the group. */
  start(): this {
    // Connection 0 has only set the group's initial offset.
    if (this.#connectionId === 0) this.kill();
    this.#connectionId++;
    return this.join();
  }

  /** Sends the following fetches from a consumer of another group, which has the same client ID. */
  switchToOtherGroup(): this {
    this.#connectionId++;
    return this;
  }

  join(): this {
    this.#memberCount++;
    this.#isMember = true;
    this.#observe({ type: 'memberActive', ...this.#identity });
    this.#observe({ type: 'offsetRead', ...this.#identity, ...orders, offset: this.#committed });
    return this;
  }

  remove(cause: MemberRemoved['cause'] = 'left', clientReason?: string): this {
    this.#isMember = false;
    const { memberId } = this.#identity;
    this.#observe({ type: 'memberRemoved', groupId, memberId, cause, clientReason });
    return this;
  }

  stop(): this {
    return this.remove().kill();
  }

  kill(): this {
    this.#observe({ type: 'disconnected', client: this.#identity.client });
    return this;
  }

  /** Kills a process that the cluster has identified. */
  exit(): this {
    const process = { id: 1, pid: 7 };
    this.#observe({ type: 'processFound', client: this.#identity.client, process });
    this.kill();
    this.#observe({ type: 'processExited', process });
    return this;
  }

  /** Closes only the coordinator connection, as Java does when it resumes after its session timeout. */
  closeCoordinatorConnection(): this {
    const client = fakeClient(this.clientId, this.#family, 1_000);
    this.cluster.progress.connections.getOrCreate(client, this.cluster.now);
    return this.kill();
  }

  /** Sends a heartbeat of the same member on a new connection. */
  reconnect(): this {
    this.#connectionId++;
    this.#observe({ type: 'memberActive', ...this.#identity });
    return this;
  }

  /** Fetches from each offset in turn. */
  fetch(...offsets: readonly number[]): this {
    const { client } = this.#identity;
    for (const offset of offsets) {
      this.#observe({ type: 'fetched', client, ...orders, offset });
      const end = this.cluster.getRange(orders)?.lastStable ?? 0;
      this.#observe({
        type: 'fetchCompleted',
        client,
        delivered: offset < end ? [{ ...orders, until: end }] : [],
      });
    }
    return this;
  }

  commit(offset: number): this {
    this.#committed = offset;
    this.#observe({ type: 'commitSent', ...this.#identity, ...orders, offset });
    if (!this.isRemote) this.cluster.progress.deliveries.addCommit(orders, groupId, offset, this.cluster.now);
    return this;
  }

  /** Lets time pass, and returns the last findings. A `blocked` consumer sends heartbeats but no fetches. */
  run(seconds: number, mode: 'polling' | 'blocked' | 'silent' = 'polling') {
    const { client, memberId } = this.#identity;
    this.cluster.reportsFetches = !this.isRemote;
    const members = this.#isMember
      ? [{ ...fakeMember(this.clientId, orders), memberId, family: this.#family }]
      : [];
    const offsets = this.#committed === undefined ? [] : [{ ...orders, offset: this.#committed }];
    this.cluster.groups = [
      { ...fakeGroup(groupId, members, offsets), kind: this.kind, protocolType: this.protocolType },
    ];
    for (let second = 0; second < seconds; second++) {
      if (this.#isMember && mode !== 'silent') this.#observe({ type: 'memberActive', ...this.#identity });
      if (this.#isMember && mode === 'polling')
        this.#observe({ type: 'fetchCompleted', client, delivered: [] });
      for (const { evidence } of this.cluster.run(1)) this.reported.add(evidence.rule);
    }
    return this.cluster
      .run()
      .map(({ evidence: { rule, subject }, message, fix }) => ({ rule, subject, message, fix }));
  }

  get #identity() {
    const client = fakeClient(this.clientId, this.#family, this.#connectionId);
    return { client, groupId, memberId: `${this.clientId}-${this.#memberCount}` };
  }

  #observe(activity: Parameters<FakeCluster<Finding>['observe']>[0]): void {
    if (!this.isRemote) this.cluster.observe(activity);
  }
}
