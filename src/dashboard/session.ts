/**
 * The panel's conversation: holds the connection, hands each message to the view it is for, and polls them
 * while the panel is visible. It outlives a panel that is closed, and all that goes on in it. It knows VS
 * Code only through `SessionDependencies`, so that it runs in a plain test.
 */
import type { Disposable } from '../base/disposable.ts';
import { toKafkaError } from '../client/errors.ts';
import type { ClusterInfo } from '../client/model.ts';
import type { LiveCluster } from '../clusters/live/liveCluster.ts';
import { withPatience } from '../clusters/live/patience.ts';
import { type ClusterDependencies, ClusterSession } from './cluster/clusterSession.ts';
import { summaryOf } from './clusterSummary.ts';
import { type ComparisonDependencies, ComparisonSession } from './comparison/comparisonSession.ts';
import { ExampleSession, type ExampleSessionDependencies } from './example/exampleSession.ts';
import { type FrameRequest, frameRequest } from './frameRequests.ts';
import { type GroupsDependencies, GroupsSession } from './groups/groupsSession.ts';
import { type FiltersDependencies, FiltersSession } from './messages/filtersSession.ts';
import { type RecordsDependencies, RecordsSession } from './messages/recordsSession.ts';
import type { ClusterChoices, PanelNews, PanelStrings, PanelView, Trouble } from './panelProtocol.ts';
import { type PublishDependencies, PublishSession } from './publish/publishSession.ts';
import type { PanelFrame, SessionConnection, ViewSession } from './viewSession.ts';

interface SessionDependencies
  extends PublishDependencies,
    RecordsDependencies,
    FiltersDependencies,
    GroupsDependencies,
    ClusterDependencies,
    ComparisonDependencies,
    ExampleSessionDependencies {
  readonly strings: PanelStrings;
  /** A BCP 47 tag, for numbers. */
  readonly language: string;
  /** Whether times are shown in UTC: a person may change it at any moment. */
  showsUtc(): boolean;
  /** What is read of the cluster that `connection` leads to. */
  readonly live: LiveCluster;
  /** undefined while no cluster runs. */
  connection(): SessionConnection | undefined;
  post(message: PanelNews): void;
  keepPage(page: unknown): Promise<void>;
  clusters(): ClusterChoices;
  selectCluster(id: string): Promise<unknown>;
  startCluster(): Promise<unknown>;
  /** The tree shows other topics or groups after this. */
  changed(): void;
  now(): number;
}

export class PanelSession implements PanelFrame {
  readonly #to: SessionDependencies;
  readonly #views: readonly ViewSession[];
  readonly #listening: Disposable;
  /** While the panel is visible. */
  #watching: Disposable | undefined;
  #connection: SessionConnection | undefined;
  #view: PanelView = 'publish';
  #visible = true;
  #posted = new Map<string, string>();
  #troubles: { poll?: Trouble; action?: Trouble } = {};
  #polling: Promise<void> | undefined;
  #pollAgain = false;

  constructor(dependencies: SessionDependencies) {
    this.#to = dependencies;
    this.#views = [
      new RecordsSession(this, dependencies),
      new FiltersSession(this, dependencies),
      new PublishSession(this, dependencies),
      new GroupsSession(this, dependencies),
      new ClusterSession(this, dependencies),
      new ComparisonSession(this, dependencies),
      new ExampleSession(this, dependencies),
    ];
    this.#listening = dependencies.live.onDidChange(() => this.#tellCluster());
  }

  get connection(): SessionConnection | undefined {
    return this.#connection;
  }

  get cluster(): ClusterInfo | undefined {
    return this.#isCurrent ? this.#to.live.cluster : undefined;
  }

  get view(): PanelView {
    return this.#view;
  }

  now(): number {
    return this.#to.now();
  }

  /** Takes one message of the webview; what is not a message of ours is dropped. */
  async receive(arrived: unknown): Promise<void> {
    try {
      const request = frameRequest.safeParse(arrived).data;
      if (request !== undefined) {
        return await this.#handle(request);
      }
      for (const view of this.#views) {
        const handling = view.receive(arrived);
        if (handling !== undefined) {
          return await handling;
        }
      }
    } catch (error) {
      this.#trouble('action', error);
    }
  }

  /**
   * Asks the cluster once and posts what has changed. Failures are shown, not thrown. Calls during a poll
   * make one more after it, so samples never cross each other.
   */
  poll(): Promise<void> {
    this.#pollAgain = this.#polling !== undefined;
    this.#polling ??= this.#pollUntilQuiet().finally(() => {
      this.#polling = undefined;
    });
    return this.#polling;
  }

  /** Posts what is known without asking the cluster: during an election it may not answer for seconds. */
  async glance(): Promise<void> {
    await Promise.all(this.#views.map((view) => view.glance?.()));
  }

  /** Opens a view, e.g. because a command asked for it. */
  show(message: Extract<PanelNews, { readonly type: 'show' }>): void {
    this.#open(message.view);
    this.post(message);
  }

  /** The panel is hidden or closed, or is seen again. */
  setVisible(visible: boolean): void {
    this.#visible = visible;
    this.#attend();
  }

  /** Another cluster may be worked with: what goes on without a panel ends with its cluster, too. */
  async follow(): Promise<void> {
    await this.#polling;
    await this.#reconnect();
  }

  /** Ends it: nothing that a view has started goes on. */
  async close(): Promise<void> {
    this.#listening.dispose();
    this.#watching?.dispose();
    this.#to.shown.view = undefined;
    await Promise.all(this.#views.map((view) => view.close?.()));
  }

  post(message: PanelNews): void {
    this.#posted.delete(message.type);
    this.#to.post(message);
  }

  postChanges(message: PanelNews): void {
    const said = JSON.stringify(message);
    if (this.#posted.get(message.type) !== said) {
      this.#to.post(message);
      this.#posted.set(message.type, said);
    }
  }

  forgetTrouble(): void {
    this.#trouble('action', undefined);
  }

  touched(): void {
    // Whoever else shows the cluster looks at it again and again by himself.
    if (this.#visible) this.#to.changed();
  }

  async changed(): Promise<void> {
    this.#to.changed();
    await this.#to.live.now();
    await this.poll();
  }

  /** The connection that the views know is still the one. */
  get #isCurrent(): boolean {
    return this.#connection !== undefined && this.#connection === this.#to.connection();
  }

  async #pollUntilQuiet(): Promise<void> {
    do {
      this.#pollAgain = false;
      await this.#pollOnce();
    } while (this.#pollAgain);
  }

  async #pollOnce(): Promise<void> {
    await this.#reconnect();
    const connection = this.#connection;
    this.#tellZone();
    this.postChanges({ type: 'clusters', clusters: this.#to.clusters() });
    if (connection === undefined) {
      this.postChanges({ type: 'cluster', cluster: summaryOf(undefined) });
      this.#trouble('poll', undefined);
      return;
    }
    try {
      await withPatience(this.#read(), (silence) => this.#trouble('poll', silence));
      this.#trouble('poll', this.#to.live.failure);
    } catch (error) {
      this.#trouble('poll', error);
    }
  }

  async #read(): Promise<void> {
    const { live } = this.#to;
    // Somebody looks at a failure: he is not to wait longer for its end than it takes.
    if (live.reading === undefined || live.failure !== undefined) await live.now();
    this.#tellCluster();
    await Promise.all(this.#views.map((view) => view.poll?.()));
  }

  async #handle(request: FrameRequest): Promise<void> {
    switch (request.type) {
      case 'ready':
        return this.#greet(request.view);
      case 'openView':
        this.#open(request.view);
        return this.poll();
      case 'keepPage':
        return await this.#to.keepPage(request.page);
      case 'selectCluster':
        await this.#to.selectCluster(request.id);
        return this.poll();
      case 'startCluster':
        await this.#to.startCluster();
        return this.poll();
      case 'retry':
        this.forgetTrouble();
        return this.poll();
    }
  }

  /** A new webview knows nothing: everything is posted again. */
  #greet(view: PanelView): Promise<void> {
    this.#posted.clear();
    this.#open(view);
    this.post({ type: 'init', strings: this.#to.strings, language: this.#to.language });
    this.#tellZone();
    for (const one of this.#views) {
      one.greet?.();
    }
    return this.poll();
  }

  #tellZone(): void {
    this.postChanges({ type: 'timeZone', utc: this.#to.showsUtc() });
  }

  #open(view: PanelView): void {
    this.#view = view;
    this.#attend();
  }

  #attend(): void {
    if (!this.#visible) this.#watching?.dispose();
    this.#watching = this.#visible ? (this.#watching ?? this.#to.live.watch()) : undefined;
    this.#to.shown.view = this.#visible ? this.#view : undefined;
    for (const view of this.#views) {
      view.attend?.(this.#visible ? this.#view : null);
    }
  }

  async #reconnect(): Promise<void> {
    const connection = this.#to.connection();
    if (connection === this.#connection) return;
    this.#connection = connection;
    await Promise.all(this.#views.map((view) => view.reconnect?.()));
  }

  #tellCluster(): void {
    const { reading } = this.#to.live;
    if (reading === undefined || this.#connection === undefined || !this.#isCurrent) return;
    const known = { name: this.#connection.service.profile.name, ...reading };
    this.postChanges({ type: 'cluster', cluster: summaryOf(known) });
    for (const view of this.#views) {
      view.listed?.();
    }
  }

  /** Polling and actions fail apart: a poll that works must not hide that a topic could not be created. */
  #trouble(of: 'poll' | 'action', thrown: unknown): void {
    if (thrown === undefined) {
      delete this.#troubles[of];
    } else {
      const { name, message } = toKafkaError(thrown);
      const since = this.#troubles[of]?.since ?? this.now();
      this.#troubles[of] = { of, name, message, since };
    }
    this.postChanges({ type: 'trouble', trouble: this.#troubles.poll ?? this.#troubles.action ?? null });
  }
}
