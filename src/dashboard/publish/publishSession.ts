/** The host's side of the Publish view: what is known of the form's topic, sending, and what was sent. */

import { PublishSchedule } from '../../client/produce/publishSchedule.ts';
import type { Activities } from '../../clusters/live/activities.ts';
import type { ProducerPlan } from '../../kafkaFile/plan.ts';
import {
  isTemplate,
  planProducerText,
  readProducerText,
  writeProducerText,
} from '../../kafkaFile/producerText.ts';
import type { KafkaFileProblem } from '../../kafkaFile/syntax.ts';
import type { TemplateFunctions } from '../../kafkaFile/template.ts';
import { withEncoders } from '../../run/planEncoders.ts';
import type { Draft, DraftProblem, PanelView, Schedule, Send } from '../panelProtocol.ts';
import type { PanelFrame, SessionConnection, ViewSession } from '../viewSession.ts';
import { factsAbout, type NameRules, type TopicShape } from './draftFacts.ts';
import { DraftSchemas, type FormSchemas } from './draftSchemas.ts';
import type { LargeValues } from './largeValueFile.ts';
import { added, publish } from './publishing.ts';
import type { DraftFacts } from './publishProtocol.ts';
import type { PublishRequest } from './publishRequests.ts';
import { publishRequest } from './publishRequests.ts';
import { explained } from './shortage.ts';

export interface PublishDependencies {
  readonly rules: NameRules;
  /** The settings' partitions and replicas of a new topic. */
  topicDefaults(): TopicShape;
  explainNaming(): void;
  readonly formSchemas: FormSchemas;
  /** Functions of templates, loaded when a record first needs them. */
  loadTemplates(): Promise<TemplateFunctions>;
  /** A problem of a template or a format, translated. */
  problemText(problem: KafkaFileProblem): string;
  /** Says that the clipboard holds no PRODUCER block, translated. */
  readonly noProducerText: string;
  readClipboard(): Promise<string>;
  /** Opens a text as a .kafka document that is not saved yet. */
  openKafkaText(text: string): Promise<void>;
  /** undefined = a topic is asked for. */
  publishFile(topic: string | undefined): Promise<void>;
  every(milliseconds: number, tick: () => void): () => void;
  readonly activities: Activities;
  /** What the window before had in its form. */
  readonly largeValues: LargeValues;
}

type Asked = Extract<PublishRequest, { readonly type: 'publish' | 'schedule' }>;

interface Ready {
  readonly id: string;
  /** The cluster that was in view when it was asked for: it goes to no other. */
  readonly connection: SessionConnection;
  readonly draft: Draft;
  readonly plan: ProducerPlan;
  readonly functions: TemplateFunctions | undefined;
}

const keptSends = 100;
const activityId = 'schedule';

export class PublishSession implements ViewSession {
  readonly #frame: PanelFrame;
  readonly #to: PublishDependencies;
  readonly #schemas: DraftSchemas;
  #inspected = { topic: '', key: '', keyFormat: '' };
  #sends: readonly Send[] = [];
  #schedule: { readonly runs: PublishSchedule; readonly shown: Schedule } | undefined;
  /** Whole once it is as long as it is to be; undefined until this window has had one, or none. */
  #largeValue: { readonly text: string; readonly length: number } | undefined;
  #isClosed = false;
  /** By id, of those that are under way. */
  readonly #cancels = new Map<string, AbortController>();

  constructor(frame: PanelFrame, dependencies: PublishDependencies) {
    this.#frame = frame;
    this.#to = dependencies;
    this.#schemas = new DraftSchemas(frame, dependencies.formSchemas, () => dependencies.loadTemplates());
  }

  receive(arrived: unknown): Promise<void> | undefined {
    const request = publishRequest.safeParse(arrived).data;
    return request && this.#handle(request);
  }

  greet(): void {
    void this.#postLargeValue();
    this.#postSends(null);
    this.#postSchedule();
  }

  attend(view: PanelView | null): void {
    if (view === 'publish') void this.#schemas.checkAnew();
  }

  /** What is sent to one cluster must not go on to another. */
  reconnect(): void {
    this.#schedule?.runs.stop();
    this.#endSchedule();
    if (!this.#isClosed) void this.#schemas.checkAnew();
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    this.reconnect();
  }

  listed(): void {
    this.#postFacts();
  }

  async #handle(request: PublishRequest): Promise<void> {
    switch (request.type) {
      case 'inspect':
        return this.#inspect(request);
      case 'checkSchema':
        return await this.#schemas.check(request.field);
      case 'schemaAction':
        return await this.#schemas.act(request.action, request.field);
      case 'publish':
        return await this.#publish(request);
      case 'keepValue': {
        const { part, from, length } = request;
        const text = (this.#largeValue?.text ?? '').slice(0, from) + part;
        this.#largeValue = { text, length };
        return text.length === length ? await this.#to.largeValues.write(text) : undefined;
      }
      case 'cancelPublish':
        return this.#cancels.get(request.id)?.abort();
      case 'schedule':
        return await this.#startSchedule(request);
      case 'stopSchedule':
        return this.#stopSchedule();
      case 'pasteKafka':
        return await this.#paste();
      case 'saveKafka':
        return await this.#to.openKafkaText(writeProducerText(request.draft));
      case 'publishFile':
        return await this.#to.publishFile(this.#canSend(request) ? request.topic : undefined);
      case 'clearSends':
        this.#sends = [];
        return this.#postSends(null);
      case 'createTopic':
        return await this.#createTopic(request.topic);
      case 'explainNaming':
        return this.#to.explainNaming();
    }
  }

  async #postLargeValue(): Promise<void> {
    const { largeValues } = this.#to;
    const before = this.#largeValue === undefined ? await largeValues.read() : '';
    this.#largeValue ??= { text: before, length: before.length };
    const { text, length } = this.#largeValue;
    if (length > 0 && text.length === length) this.#frame.post({ type: 'largeValue', value: text });
  }

  #inspect({ topic, key, keyFormat }: Extract<PublishRequest, { readonly type: 'inspect' }>): void {
    if (topic !== this.#inspected.topic) {
      this.#frame.forgetTrouble(); // What failed was about the topic before.
    }
    this.#inspected = { topic, key, keyFormat };
    this.#postFacts();
  }

  async #publish({ id, draft }: Asked): Promise<void> {
    const ready = await this.#prepare(id, draft);
    const outcome = ready && (await this.#send(ready));
    if (outcome !== undefined && 'problem' in outcome) {
      return this.#postProblems(id, [{ field: null, message: this.#to.problemText(outcome.problem) }]);
    }
    if (outcome !== undefined && ready !== undefined) {
      this.#keep(await explained(ready.connection.service, outcome.send));
    }
    if (ready !== undefined || !this.#canSend(draft)) this.#postSends(id);
    this.#frame.touched();
  }

  /**
   * undefined when it cannot be sent: what is wrong with the form is posted, and the facts say when the topic
   * has gone.
   */
  async #prepare(id: string, draft: Draft): Promise<Ready | undefined> {
    const { connection } = this.#frame;
    if (connection === undefined || !this.#canSend(draft)) return undefined;
    const texts = [draft.key, draft.value, ...draft.headers.map(({ value }) => value)];
    const functions = texts.some(isTemplate) ? await this.#to.loadTemplates() : undefined;
    const planned = planProducerText(draft, functions);
    if ('plan' in planned)
      return await this.#withSchemas({ id, connection, draft, plan: planned.plan, functions });
    const problems = planned.problems.map(({ field, problem }) => ({
      field,
      message: this.#to.problemText(problem),
    }));
    this.#postProblems(id, problems);
    return undefined;
  }

  /** As the registry has them now, which the form then shows, too. Cancel holds while it is asked. */
  async #withSchemas(ready: Ready): Promise<Ready | undefined> {
    const { id, plan, connection } = ready;
    if (plan.keyFormat.name !== 'schema' && plan.valueFormat.name !== 'schema') return ready;
    const cancel = new AbortController();
    this.#cancels.set(id, cancel);
    cancel.signal.addEventListener('abort', () => this.#postProblems(id, []));
    const loaded = await withEncoders(plan, (request) =>
      this.#to.formSchemas.load(request, connection.registry),
    ).finally(() => this.#cancels.delete(id));
    if (cancel.signal.aborted) return undefined;
    void this.#schemas.checkAnew();
    if ('plan' in loaded) return { ...ready, plan: loaded.plan };
    const message = this.#to.formSchemas.l10n.t('No message was published. {0}', loaded.failure.message);
    this.#postProblems(id, [{ field: null, message }]);
    return undefined;
  }

  #canSend({ topic }: Pick<Draft, 'topic'>): boolean {
    const { connection, cluster } = this.#frame;
    return connection !== undefined && cluster?.topics.some(({ name }) => name === topic) === true;
  }

  async #send(ready: Ready): Promise<Awaited<ReturnType<typeof publish>> | undefined> {
    const { id, connection, draft } = ready;
    const topic = this.#frame.cluster?.topics.find(({ name }) => name === draft.topic);
    if (topic === undefined || !this.#isCurrent(ready)) return undefined;
    const cancel = new AbortController();
    this.#cancels.set(id, cancel);
    return await publish(connection.service, {
      ...ready,
      partitions: topic.partitions.length,
      signal: cancel.signal,
      now: () => this.#frame.now(),
      seed: () => Math.floor(Math.random() * 2 ** 31),
      problemText: (problem) => this.#to.problemText(problem),
      onProgress: (sent) => this.#frame.post({ type: 'progress', id, sent, total: draft.copies }),
    }).finally(() => this.#cancels.delete(id));
  }

  /** Loading templates takes a while, in which the cluster may become another one and the panel may close. */
  #isCurrent({ connection }: Ready): boolean {
    return !this.#isClosed && this.#frame.connection === connection;
  }

  /** The same send, later, takes its own place. */
  #keep(send: Send): void {
    const others = this.#sends.filter(({ id }) => id !== send.id);
    const isNew = others.length === this.#sends.length;
    this.#sends = isNew
      ? [send, ...others].slice(0, keptSends)
      : this.#sends.map((one) => (one.id === send.id ? send : one));
  }

  async #startSchedule({ id, draft }: Asked): Promise<void> {
    const ready = await this.#prepare(id, draft);
    const interval = ready?.plan.intervalMs;
    if (ready === undefined || interval === undefined || this.#schedule !== undefined) return;
    if (!this.#isCurrent(ready)) return;
    let total: Send | undefined;
    const runs: PublishSchedule = new PublishSchedule({
      intervalMs: interval,
      stopAfter: draft.stopAfter,
      send: async () => {
        const outcome = await this.#send(ready);
        if (outcome === undefined) return undefined;
        if ('problem' in outcome) {
          this.#postProblems(id, [{ field: null, message: this.#to.problemText(outcome.problem) }]);
          return undefined;
        }
        const send = await explained(ready.connection.service, outcome.send);
        total = total === undefined ? send : added(total, send);
        this.#keep(total);
        this.#postSends(null);
        const sent = total.partitions.reduce((sum, { count }) => sum + count, 0);
        if (this.#schedule?.runs === runs) {
          this.#schedule = { runs, shown: { ...this.#schedule.shown, sent } };
          this.#postSchedule();
        }
        this.#frame.touched();
        return send;
      },
      ended: () => {
        if (this.#schedule?.runs !== runs) return;
        // While it is still the schedule in view, so that the form shows what it came to, and why it ended.
        this.#postSends(id);
        this.#endSchedule();
      },
      every: this.#to.every,
    });
    this.#schedule = { runs, shown: { id, topic: draft.topic, interval, sent: 0, isStopping: false } };
    this.#postSchedule();
    const activity = { kind: 'schedule', topic: draft.topic, interval } as const;
    this.#to.activities.begin(activityId, activity, () => this.#stopSchedule());
    runs.start();
  }

  /** It is over when its last send is. */
  #stopSchedule(): void {
    this.#schedule?.runs.stop();
    if (this.#schedule === undefined) return;
    const { runs, shown } = this.#schedule;
    this.#schedule = { runs, shown: { ...shown, isStopping: true } };
    this.#postSchedule();
  }

  #endSchedule(): void {
    if (this.#schedule === undefined) return;
    this.#schedule = undefined;
    this.#to.activities.end(activityId);
    this.#postSchedule();
  }

  async #paste(): Promise<void> {
    const text = readProducerText(await this.#to.readClipboard());
    if (text === undefined)
      return this.#postProblems('', [{ field: null, message: this.#to.noProducerText }]);
    this.#frame.post({ type: 'draft', draft: { ...text, copies: 1, stopAfter: null } });
  }

  async #createTopic(name: string): Promise<void> {
    const { connection } = this.#frame;
    const facts = this.#facts(name, '', '');
    if (connection === undefined || facts === undefined || facts.exists || facts.refusal !== null) {
      return;
    }
    const { partitions, replicas } = facts;
    await connection.service.createTopic({ name, partitions, replicationFactor: replicas });
    this.#frame.forgetTrouble();
    await this.#frame.changed();
  }

  #postFacts(): void {
    const { topic, key, keyFormat } = this.#inspected;
    const facts = this.#facts(topic, key, keyFormat);
    if (facts !== undefined) {
      this.#frame.postChanges({ type: 'facts', facts });
    }
  }

  #facts(topic: string, key: string, keyFormat: string): DraftFacts | undefined {
    const { cluster } = this.#frame;
    const { rules } = this.#to;
    return (
      cluster && factsAbout({ topic, key, keyFormat, cluster, rules, defaults: this.#to.topicDefaults() })
    );
  }

  #postProblems(id: string, problems: readonly DraftProblem[]): void {
    this.#frame.post({ type: 'draftProblems', id, problems });
  }

  #postSchedule(): void {
    this.#frame.post({ type: 'schedule', schedule: this.#schedule?.shown ?? null });
  }

  #postSends(finished: string | null): void {
    this.#frame.post({ type: 'sends', sends: this.#sends, finished });
  }
}
