/**
 * The host side of the Publish view. Inspects the form, publishes messages, and keeps the publish history.
 */

import type { Disposable } from '../../../base/async/disposable.ts';
import { toKafkaError } from '../../../client/errors.ts';
import { followTopic, type SendSettings } from '../../../client/produce/send/sendSettings.ts';
import { fetchTopicLimits, type TopicLimits } from '../../../client/produce/stages/topicLimits.ts';
import { planProducerText } from '../../../formats/kafkaFile/producerText.ts';
import type { DashboardViewId, Draft, DraftProblem } from '../dashboardProtocol.ts';
import type { DashboardFrame, SessionConnection, ViewSession } from '../viewSession.ts';
import { DraftAdvisor, hasTemplates, type PlannedDraft } from './draftAdvisor.ts';
import { DraftInspector } from './draftInspector.ts';
import { DraftSchemas } from './draftSchemas.ts';
import { appendFileRemedies } from './fileOptions.ts';
import { FormSchedule } from './formSchedule.ts';
import { FormTestMessages } from './formTestMessages.ts';
import { withIsrShortage } from './isrShortage.ts';
import { LargeValue } from './largeValue.ts';
import type { PublishDependencies } from './publishDependencies.ts';
import { type PublishOptions, type PublishOutcome, publish } from './publishing.ts';
import { type PublishRequest, publishRequest, type SendRequest } from './publishRequests.ts';
import { readPastedDraft } from './readPastedDraft.ts';
import { withResentMark } from './withResentMark.ts';

interface PreparedSend extends PlannedDraft {
  readonly id: string;
  /** The connection that was selected at the click on Publish. The send never goes to another cluster. */
  readonly connection: SessionConnection;
  readonly settings: SendSettings;
  readonly limits: Promise<TopicLimits | undefined>;
  /** The warnings about the choice of the schemas. */
  readonly warnings?: readonly string[];
}

export class PublishSession implements ViewSession {
  readonly #frame: DashboardFrame;
  readonly #deps: PublishDependencies;
  readonly #schemas: DraftSchemas;
  readonly #advisor: DraftAdvisor;
  readonly #testMessages: FormTestMessages;
  readonly #inspector: DraftInspector;
  #inspectedFields = { topic: '', key: '', keyFormat: '' };
  readonly #historySubscription: Disposable;
  readonly #schedule: FormSchedule;
  readonly #largeValue: LargeValue;
  #isClosed = false;
  /** The controllers of the sends in progress, by send ID. */
  readonly #abortControllers = new Map<string, AbortController>();

  constructor(frame: DashboardFrame, dependencies: PublishDependencies) {
    this.#frame = frame;
    this.#deps = dependencies;
    this.#schemas = new DraftSchemas(frame, dependencies.formSchemas, () => dependencies.loadTemplates());
    this.#largeValue = new LargeValue(dependencies.largeValueStore);
    this.#advisor = new DraftAdvisor(frame, dependencies);
    this.#schedule = new FormSchedule(frame, dependencies, () => void this.#advisor.ids.counters.save());
    this.#testMessages = new FormTestMessages(frame, dependencies, this.#advisor);
    this.#inspector = new DraftInspector(frame, dependencies, () => this.#postDraftInfo());
    this.#historySubscription = dependencies.publishHistory.onDidChange((added) => {
      this.#postHistory(added?.isFinished ? added.result.id : null);
      frame.notifyActivity();
    });
  }

  receive(message: unknown): Promise<void> | undefined {
    const request = publishRequest.safeParse(message).data;
    return request && this.#handle(request);
  }

  sendInitialState(): void {
    void this.#largeValue.load((value) => this.#frame.post({ type: 'largeValue', value }));
    this.#postHistory(null);
    this.#schedule.post();
  }

  setActiveView(view: DashboardViewId | null): void {
    this.#advisor.watchSaved(view === 'publish');
    if (view === 'publish') void this.#schemas.recheck();
  }

  /** Stops the schedule, which must not continue on another cluster. */
  reconnect(): void {
    this.#schedule.abandon();
    if (this.#isClosed) return;
    this.#postHistory(null);
    void this.#schemas.recheck();
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    this.#historySubscription.dispose();
    this.#advisor.watchSaved(false);
    this.reconnect();
  }

  async poll(): Promise<void> {
    if (this.#frame.view === 'publish' && !this.#frame.isScheduled)
      void this.#advisor.followTopic(() => this.#schemas.recheck());
  }

  onMetadataUpdate(): void {
    this.#postDraftInfo();
  }

  async #handle(request: PublishRequest): Promise<void> {
    switch (request.type) {
      case 'inspect':
        return this.#inspect(request);
      case 'checkSchema':
        return await this.#schemas.check(request.field);
      case 'schemaAction':
        return await this.#schemas.runAction(request.action, request.field);
      case 'suggest': {
        const { topic, listener, typeName, retainsSource } = request;
        return await this.#advisor.suggest(topic, listener, typeName, retainsSource);
      }
      case 'openSuggestionSource':
        return await this.#advisor.openSource();
      case 'completeValue':
        return await this.#schemas.complete(request, this.#advisor.getKnownValues(request.field.topic));
      case 'checkDraft':
        return await this.#advisor.check(request.id, request.draft);
      case 'renewIds':
        return await this.#advisor.renewIds(request.draft, request.chosenGroup);
      case 'publish':
        if (!(await this.#confirm(request, request.draft.copies))) return;
        if (request.setsUp && !(await this.#setUp(request))) return;
        return await this.#publish(request).finally(() => this.#advisor.ids.counters.save());
      case 'storeLargeValue':
        return await this.#largeValue.addPart(request);
      case 'cancelPublish':
        return this.#abortControllers.get(request.id)?.abort();
      case 'schedule':
        if (!(await this.#confirm(request, Number.POSITIVE_INFINITY))) return;
        return await this.#startSchedule(request);
      case 'stopSchedule':
        return this.#schedule.stop();
      case 'pasteKafka':
        return this.#frame.post(await readPastedDraft(this.#deps));
      case 'keepDraft':
      case 'updateTestMessage':
      case 'renameTestMessage':
      case 'removeTestMessage':
        return await this.#testMessages.handle(request);
      case 'saveKafka':
        return await this.#deps.testMessages.saveSeparately(request.draft);
      case 'publishFile':
        return await this.#deps.publishFile(this.#canSend(request) ? request.topic : undefined);
      case 'clearSends':
        return this.#deps.publishHistory.clear(this.#deps.clusters().selected);
      case 'createTopic':
        return await this.#createTopic(request.topic);
      case 'explainNaming':
        return this.#deps.explainNaming();
    }
  }

  #inspect({ topic, key, keyFormat }: Extract<PublishRequest, { readonly type: 'inspect' }>): void {
    // The error concerned the previous topic.
    if (topic !== this.#inspectedFields.topic) this.#frame.clearActionError();
    this.#inspectedFields = { topic, key, keyFormat };
    this.#inspector.expirePartitioner();
    this.#postDraftInfo();
  }

  async #confirm({ id, draft }: SendRequest, count: number): Promise<boolean> {
    const { connection } = this.#frame;
    if (connection === undefined) return true;
    const isConfirmed = await this.#deps.confirmMany(connection.service.profile, draft.topic, count);
    if (isConfirmed) return this.#checkCurrent({ id, connection });
    this.#postProblems(id, []);
    return false;
  }

  /** Starts the local cluster and creates the topic. Returns false after it has reported a failure. */
  async #setUp({ id, draft: { topic } }: SendRequest): Promise<boolean> {
    const { selected } = this.#deps.clusters();
    const controller = new AbortController();
    this.#abortControllers.set(id, controller);
    controller.signal.addEventListener('abort', () => this.#postProblems(id, []));
    const isWanted = (): boolean => !controller.signal.aborted && this.#deps.clusters().selected === selected;
    let failure: string | undefined;
    try {
      if (this.#frame.connection === undefined && selected === 'embedded') {
        await this.#deps.startCluster();
        await this.#frame.refreshMetadata();
      }
      if (isWanted()) await this.#createTopic(topic);
    } catch (error) {
      const { name, message } = toKafkaError(error);
      // A consumer that waits for the topic can create it first.
      if (name === 'TOPIC_ALREADY_EXISTS') await this.#frame.refreshMetadata();
      else failure = message;
    } finally {
      this.#abortControllers.delete(id);
    }
    if (isWanted() && this.#canSend({ topic })) return true;
    if (controller.signal.aborted) return false;
    if (!isWanted()) return this.#postClusterChange(id);
    const { l10n } = this.#deps.formSchemas;
    const reason =
      failure ??
      this.#inspector.inspect(topic, '', '')?.creationError ??
      l10n.t('The cluster is not ready. Try again.');
    this.#postProblems(id, [{ field: null, message: l10n.t('No message was published. {0}', reason) }]);
    return false;
  }

  async #publish(request: SendRequest): Promise<void> {
    const { id, draft } = request;
    const prepared = await this.#prepare(id, draft);
    if (prepared !== undefined && !this.#checkCurrent(prepared)) return;
    const result = prepared && (await this.#send(prepared, request));
    if (result !== undefined && 'problem' in result) {
      return this.#postProblems(id, [{ field: null, message: result.problem }]);
    }
    this.#inspector.expirePartitioner();
    if (result !== undefined && prepared !== undefined) {
      const { service } = prepared.connection;
      this.#advisor.ids.postNext(prepared);
      this.#deps.publishHistory.add(service.profile, await withIsrShortage(service, result.send));
    } else if (prepared !== undefined || !this.#canSend(draft)) {
      this.#postHistory(id);
    }
  }

  /**
   * Validates the draft and plans its records. Returns undefined if the draft cannot be sent. Problems in the
   * form's fields are posted to the webview here. A deleted topic is reported separately, in a `draftInfo`
   * update.
   */
  async #prepare(id: string, draft: Draft): Promise<PreparedSend | undefined> {
    const { connection } = this.#frame;
    if (connection === undefined || !this.#canSend(draft)) return undefined;
    const functions = hasTemplates(draft) ? await this.#deps.loadTemplates() : undefined;
    const planResult = planProducerText(draft, functions);
    const settings = followTopic(connection.service);
    if ('plan' in planResult) {
      const { plan } = planResult;
      const limits = fetchTopicLimits(connection.service, draft.topic).catch(() => undefined);
      return await this.#withSchemas({ id, connection, settings, limits, draft, plan, functions });
    }
    const problems = planResult.problems.map(({ field, problem }) => ({
      field,
      message: this.#deps.problemText(problem),
    }));
    this.#postProblems(id, problems);
    return undefined;
  }

  /**
   * Loads the current schemas from the registry and refreshes them in the form. The user can cancel while
   * they load.
   */
  async #withSchemas(prepared: PreparedSend): Promise<PreparedSend | undefined> {
    const { id, plan, connection, settings } = prepared;
    const controller = new AbortController();
    this.#abortControllers.set(id, controller);
    controller.signal.addEventListener('abort', () => this.#postProblems(id, []));
    const loading = this.#schemas.loadForSend(plan, connection, settings);
    const loaded = await loading.finally(() => this.#abortControllers.delete(id));
    if (controller.signal.aborted) return undefined;
    if ('plan' in loaded) return { ...prepared, ...loaded };
    if (!this.#checkCurrent(prepared)) return undefined;
    const { l10n } = this.#deps.formSchemas;
    const reason = appendFileRemedies(loaded.failure.message, loaded.failure.remedies, l10n);
    const message = l10n.t('No message was published. {0}', reason);
    this.#postProblems(id, [{ field: null, message }]);
    return undefined;
  }

  #canSend({ topic }: Pick<Draft, 'topic'>): boolean {
    const { connection, cluster } = this.#frame;
    return connection !== undefined && cluster?.topics.some(({ name }) => name === topic) === true;
  }

  async #send(
    prepared: PreparedSend,
    request: SendRequest,
    isRepeat = false,
  ): Promise<PublishOutcome | undefined> {
    const { id, connection, draft, warnings = [] } = prepared;
    const { cluster } = this.#frame;
    const topic = cluster?.topics.find(({ name }) => name === draft.topic);
    if (cluster === undefined || topic === undefined || !this.#isCurrent(prepared)) return undefined;
    const controller = new AbortController();
    this.#abortControllers.set(id, controller);
    const options: PublishOptions = {
      ...prepared,
      l10n: this.#deps.formSchemas.l10n,
      warnings: [...warnings, ...this.#advisor.findWarnings(prepared).map(({ message }) => message)],
      adjust: this.#advisor.ids.createAdjuster(prepared, request, isRepeat),
      partitions: topic.partitions.length,
      signal: controller.signal,
      now: () => this.#frame.now(),
      seed: () => Math.floor(Math.random() * 2 ** 31),
      problemText: (problem) => this.#deps.problemText(problem),
      onProgress: (sent) => this.#frame.post({ type: 'progress', id, sent, total: draft.copies }),
    };
    const outcome = await withResentMark(draft, cluster, this.#deps.workspaceState, () =>
      publish(connection.service, options),
    ).finally(() => this.#abortControllers.delete(id));
    // After a failure, the form retains its IDs, so that the user can retry the same message.
    if ('send' in outcome && outcome.send.error === null) this.#advisor.recordPublished(prepared);
    return outcome;
  }

  /** Returns false if the cluster was switched or the dashboard was closed since the press. */
  #isCurrent({ connection }: Pick<PreparedSend, 'connection'>): boolean {
    return !this.#isClosed && this.#frame.connection === connection;
  }

  /** Like `#isCurrent`, but also reports why nothing is published. */
  #checkCurrent(send: Pick<PreparedSend, 'id' | 'connection'>): boolean {
    return this.#isCurrent(send) || this.#postClusterChange(send.id);
  }

  #postClusterChange(id: string): false {
    const { l10n } = this.#deps.formSchemas;
    const message = l10n.t(
      'No message was published, because the cluster was switched or restarted. Check which cluster is selected, and try again.',
    );
    this.#postProblems(id, [{ field: null, message }]);
    return false;
  }

  async #startSchedule(request: SendRequest): Promise<void> {
    const { id, draft } = request;
    const prepared = await this.#prepare(id, draft);
    const intervalMs = prepared?.plan.intervalMs;
    if (prepared === undefined || intervalMs === undefined || this.#schedule.isRunning) return;
    if (!this.#checkCurrent(prepared)) return;
    const { service } = prepared.connection;
    this.#schedule.start({
      id,
      draft,
      intervalMs,
      profile: service.profile,
      send: async (isRepeat) => {
        const result = await this.#send(prepared, request, isRepeat);
        if (result === undefined) return undefined;
        if ('send' in result) return await withIsrShortage(service, result.send);
        this.#postProblems(id, [{ field: null, message: result.problem }]);
        return undefined;
      },
      onEnded: (total) => {
        this.#advisor.ids.postNext(prepared);
        if (total === undefined) this.#postHistory(id);
        else this.#deps.publishHistory.add(service.profile, total);
      },
    });
  }

  async #createTopic(name: string): Promise<void> {
    const { connection } = this.#frame;
    const info = this.#inspector.inspect(name, '', '');
    if (connection === undefined || info === undefined || info.exists || info.creationError !== null) {
      return;
    }
    const { service } = connection;
    const { l10n } = this.#deps.formSchemas;
    const conflict = await service.profile.projectGuard?.checkTopic({ topic: name, l10n, allowsFix: true });
    if (conflict !== undefined) throw new Error(conflict.text);
    // Apply may have created the topic.
    if ((await service.metadata([name])).topics.every((topic) => topic.name !== name))
      await service.createTopic({ name, partitions: info.partitions, replicationFactor: info.replicas });
    this.#frame.clearActionError();
    await this.#frame.refreshMetadata();
  }

  #postDraftInfo(): void {
    const { topic, key, keyFormat } = this.#inspectedFields;
    const info = this.#inspector.inspect(topic, key, keyFormat);
    if (info === undefined) return;
    const isDenied = !info.exists && topic !== '' && this.#frame.isTopicDenied(topic);
    const access = isDenied ? 'denied' : 'unchecked';
    this.#frame.postIfChanged({ type: 'draftInfo', info: isDenied === false ? info : { ...info, access } });
  }

  #postProblems(id: string, problems: readonly DraftProblem[]): void {
    this.#frame.post({ type: 'draftProblems', id, problems });
  }

  #postHistory(finished: string | null): void {
    const sends = this.#deps.publishHistory.list(this.#deps.clusters().selected);
    this.#frame.post({ type: 'sends', sends, finished });
  }
}
