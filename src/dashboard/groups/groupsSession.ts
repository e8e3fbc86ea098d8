/** The host's side of the Groups view: samples the watched group, and holds the practice consumers. */
import type { Disposable } from '../../base/disposable.ts';
import type { ClusterService } from '../../client/clusterService.ts';
import { isPracticeName } from '../../client/consume/practiceConsumer.ts';
import { toKafkaError } from '../../client/errors.ts';
import type { OwnCluster } from '../../clusters/embedded/ownCluster.ts';
import type { LiveCluster } from '../../clusters/live/liveCluster.ts';
import type { Watch } from '../panelProtocol.ts';
import type { PanelFrame, SessionConnection, ViewSession } from '../viewSession.ts';
import type { ProtocolSupport } from './groupsProtocol.ts';
import type { GroupAction, GroupsRequest } from './groupsRequests.ts';
import { groupsRequest } from './groupsRequests.ts';
import { GroupWatcher, missingSources } from './groupWatcher.ts';
import type { PracticePool } from './practicePool.ts';
import { exampleGroup } from './practicePool.ts';
import { withWait } from './waitingGroup.ts';

type PracticeRequest = Extract<GroupsRequest, { readonly type: 'practice' }>;
type PracticeCluster = Pick<ClusterService, 'describeGroup'>;

export interface GroupsDependencies {
  /** Practice consumers: those of the example, too. */
  readonly practice: PracticePool;
  /** All views show the same of a group. */
  readonly live: Pick<LiveCluster, 'describeGroup' | 'reading'>;
  /** What the embedded cluster tells of itself; undefined while another one is worked with. */
  own(): OwnCluster | undefined;
  /** The steps of a command on a group; resolves when they have ended. */
  groupAction(action: GroupAction, group: string): Promise<unknown>;
  /**
   * Whether practice consumers may join a group that others use.
   * @param waiting messages they would take from it
   */
  mayPractise(group: string, waiting: number): Promise<boolean>;
}

/** Errors that say nothing of the cluster: other groups can be described. */
const ofTheGroup = new Set(['GROUP_AUTHORIZATION_FAILED', 'UNSUPPORTED', missingSources]);

/** The name that the view suggests, and that of the example. */
const practiceGroups: readonly string[] = ['practice', exampleGroup];

export class GroupsSession implements ViewSession {
  readonly #frame: PanelFrame;
  readonly #to: GroupsDependencies;
  readonly #watcher = new GroupWatcher();
  readonly #pool: PracticePool;
  readonly #listening: Disposable;
  /**
   * Groups that practice consumers may join without asking again: their own, and those that somebody has
   * agreed to.
   */
  readonly #agreed = new Set<string>();
  #watch: Watch = { group: '', topic: '' };
  #support: ProtocolSupport | undefined;

  constructor(frame: PanelFrame, dependencies: GroupsDependencies) {
    this.#frame = frame;
    this.#to = dependencies;
    this.#pool = dependencies.practice;
    this.#listening = this.#pool.onDidChange(() => this.#postPractice());
  }

  receive(arrived: unknown): Promise<void> | undefined {
    const request = groupsRequest.safeParse(arrived).data;
    return request && this.#handle(request);
  }

  greet(): void {
    this.#watcher.resend();
    this.#postPractice();
    this.#postSupport();
  }

  async reconnect(): Promise<void> {
    this.#watcher.forget();
    this.#frame.postChanges({ type: 'group' });
    this.#agreed.clear();
    this.#support = undefined;
    await this.#pool.keepOn(this.#frame.connection?.service.profile);
  }

  async poll(): Promise<void> {
    const { connection, cluster } = this.#frame;
    void this.#learnSupport(connection);
    if (connection === undefined || cluster === undefined || this.#watch.group === '') {
      this.#frame.postChanges({ type: 'group' });
      return;
    }
    const { service } = connection;
    const polled = this.#watcher.poll(
      {
        describeGroup: (id) => this.#to.live.describeGroup(id),
        offsets: (topics) => service.offsets(topics),
        admin: service.admin,
      },
      cluster,
      this.#watch,
      (id) => this.#pool.facts(id),
      this.#to.own()?.events,
      () => this.#frame.now(),
    );
    const told = await polled.catch((error: unknown) => {
      const { name, message } = toKafkaError(error);
      // Its coordinator may be gone while the cluster answers: that is no trouble of other views.
      if (!ofTheGroup.has(name) && this.#frame.view !== 'groups') return;
      if (!ofTheGroup.has(name)) throw error;
      this.#frame.post({ type: 'group', group: null, failure: { name, message } });
    });
    if (told === undefined) return;
    const group = told && withWait(told, this.#to.live.reading?.transactions?.held ?? []);
    this.#frame.post({ type: 'group', group });
    if (group !== null) {
      this.#pool.forgetKilled(new Set(group.consumers.filter((one) => one.practice).map((one) => one.name)));
    }
  }

  /** The practice consumers leave their group. */
  async close(): Promise<void> {
    this.#listening.dispose();
    await this.#pool.closeAll();
  }

  async #handle(request: GroupsRequest): Promise<void> {
    switch (request.type) {
      case 'watch':
        return this.#watchGroup(request.watch);
      case 'practice':
        await this.#practise(request);
        return this.#frame.forgetTrouble();
      case 'practiceRate':
        return this.#pool.setRate(request.name, request.messagesPerSecond);
      case 'groupAction':
        await this.#to.groupAction(request.action, request.group);
        return this.#frame.changed();
      case 'killPractice':
        await this.#pool.kill(request.name);
        return this.#frame.forgetTrouble();
    }
  }

  async #watchGroup(watch: Watch): Promise<void> {
    if (watch.group !== this.#watch.group || watch.topic !== this.#watch.topic) {
      this.#watch = watch;
      await this.#frame.poll();
    }
  }

  async #practise({ watch, count, protocol }: PracticeRequest): Promise<void> {
    const { connection, cluster } = this.#frame;
    const exists = cluster?.topics.some((topic) => topic.name === watch.topic) ?? false;
    if (connection === undefined || !exists || watch.group === '') {
      return;
    }
    this.#watch = watch;
    if (count > 0 && !(await this.#mayJoin(connection.service, watch.group))) {
      this.#frame.post({ type: 'practice', practice: this.#pool.view, refused: true });
      return;
    }
    const starter = { profile: connection.service.profile, start: connection.startPracticeConsumer };
    await this.#pool.set(starter, watch, count, protocol);
    this.#frame.touched();
  }

  /** What they read and commit, an application of the same group never sees. */
  async #mayJoin(service: PracticeCluster, group: string): Promise<boolean> {
    const isForPractice = practiceGroups.includes(group);
    const isOwnCluster = this.#to.own() !== undefined;
    // Nobody is asked about these: in a new cluster no coordinator would answer yet.
    if (this.#agreed.has(group) || (isForPractice && isOwnCluster)) return true;
    const { members, partitions } = await service.describeGroup(group);
    const isOurs = isForPractice || (members.length === 0 && partitions.length === 0);
    const practises = members.length > 0 && members.every(({ clientId }) => isPracticeName(clientId));
    const waiting = partitions.reduce((sum, { lag }) => sum + (lag ?? 0), 0);
    // Where another window practises in such a group, no application is in it.
    const isKnown = (isForPractice && practises) || (isOurs && isOwnCluster);
    const may = isKnown || (await this.#to.mayPractise(group, waiting));
    if (may) this.#agreed.add(group);
    return may;
  }

  /** Asked again until it is there: somebody may be switching it on. */
  async #learnSupport(connection: SessionConnection | undefined): Promise<void> {
    if (connection === undefined || this.#support === 'served') return;
    const level = await connection.service.admin.featureLevel('group.version').catch(() => null);
    if (level === null || connection !== this.#frame.connection) return;
    this.#support = level === undefined ? 'absent' : level === 0 ? 'off' : 'served';
    this.#postSupport();
  }

  #postSupport(): void {
    if (this.#support !== undefined) {
      this.#frame.postChanges({ type: 'newProtocol', support: this.#support });
    }
  }

  #postPractice(): void {
    this.#frame.postChanges({ type: 'practice', practice: this.#pool.view });
  }
}
