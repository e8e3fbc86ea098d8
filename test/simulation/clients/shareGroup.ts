/**
 * A share group whose members join, leave and crash at random. It reads a topic from the start and must
 * process every record. With a dead-letter topic, each record must be processed or have a dead letter.
 */
import { errorCodes } from '../../../src/formats/protocol/errors.ts';
import { incrementalAlterConfigsApi } from '../../../src/formats/protocol/messages/incrementalAlterConfigs.ts';
import type { ClusterInspector } from '../checkers/clusterInspector.ts';
import { DeadLetterChecker } from '../checkers/deadLetterChecker.ts';
import { check } from '../checkers/safetyViolation.ts';
import { ShareChecker } from '../checkers/shareChecker.ts';
import { backoffMs, type ClientHost, randomInt, requestTimeoutMs, schedule } from './clientHost.ts';
import { ShareMember } from './shareMember.ts';
import { WireClient } from './wireClient.ts';

export interface ShareGroupOptions {
  readonly group: string;
  readonly topic: string;
  readonly deadLetterTopic: string | undefined;
}

const groupResource = 32;
const maxMembers = 4;
/** The maximum time between two membership changes. */
const maxChurnIntervalMs = 1_500;
/** The time for a config change to reach all brokers. */
const configPropagationMs = 500;

export class ShareGroup {
  readonly #host: ClientHost;
  readonly #options: ShareGroupOptions;
  readonly #checker = new ShareChecker();
  readonly #deadLetters: DeadLetterChecker | undefined;
  #members: ShareMember[] = [];
  #nextMemberNumber = 0;
  #finishing = false;

  constructor(host: ClientHost, inspector: ClusterInspector, options: ShareGroupOptions) {
    this.#host = host;
    this.#options = options;
    const { deadLetterTopic } = options;
    if (deadLetterTopic !== undefined)
      this.#deadLetters = new DeadLetterChecker(inspector, { ...options, deadLetterTopic });
  }

  /** Sets the group's configs before any member joins. */
  prepare(done: () => void): void {
    const client = new WireClient(this.#host.network, `admin of ${this.#options.group}`);
    const { deadLetterTopic } = this.#options;
    const values = new Map([['share.auto.offset.reset', 'earliest']]);
    if (deadLetterTopic !== undefined) {
      values.set('errors.deadletterqueue.topic.name', deadLetterTopic);
      values.set('errors.deadletterqueue.copy.record.enable', 'true');
      values.set('share.delivery.count.limit', '2');
    }
    const configs = Array.from(values, ([name, value]) => ({ name, configOperation: 0, value }));
    const resource = { resourceType: groupResource, resourceName: this.#options.group, configs };
    const [nodeId = 0] = this.#host.nodeIds;
    client.request(
      nodeId,
      incrementalAlterConfigsApi,
      { resources: [resource] },
      requestTimeoutMs,
      (response) => {
        client.close();
        const isDone = response?.responses[0]?.errorCode === errorCodes.NONE;
        schedule(
          this.#host,
          isDone ? configPropagationMs : backoffMs,
          isDone ? done : () => this.prepare(done),
        );
      },
    );
  }

  start(): void {
    this.#add();
    this.#add();
    this.#churn();
  }

  /** Delays the faults until the group writes dead letters. Otherwise it rarely starts before they end. */
  get isReady(): boolean {
    return this.#deadLetters?.pollProgress() ?? true;
  }

  /** Stops the membership changes. */
  finish(): void {
    this.#finishing = true;
  }

  /** The recovery reads this after every step, so it must not decode the logs. */
  get isConsumed(): boolean {
    if (this.#deadLetters !== undefined) return this.#deadLetters.pollCompletion();
    return this.#firstUnprocessed === undefined;
  }

  checkFinalState(): void {
    check(this.isConsumed, `${this.#options.group} never processed ${this.#firstUnprocessed}`);
    this.#deadLetters?.checkFinalState((value) => this.#checker.isProcessed(value));
  }

  close(): void {
    for (const member of this.#members) member.crash();
  }

  get #firstUnprocessed(): string | undefined {
    return this.#checker.findUnprocessed(this.#host.records.observedValues(this.#options.topic));
  }

  #churn(): void {
    schedule(this.#host, 1 + randomInt(this.#host, maxChurnIntervalMs), () => {
      if (this.#finishing) return;
      const kind = randomInt(this.#host, 4);
      if (kind < 2 && this.#members.length < maxMembers) this.#add();
      else if (this.#members.length > 1) this.#remove(kind === 2);
      this.#churn();
    });
  }

  #add(): void {
    const { group, topic } = this.#options;
    const name = `share member ${this.#nextMemberNumber++}`;
    this.#host.note(`${name} of ${group} starts`);
    const hasFailures = this.#deadLetters !== undefined;
    const member = new ShareMember(this.#host, { group, name, topic, checker: this.#checker, hasFailures });
    this.#members.push(member);
    member.start();
  }

  #remove(isGraceful: boolean): void {
    const [member] = this.#members.splice(randomInt(this.#host, this.#members.length), 1);
    this.#host.note(`a member of ${this.#options.group} ${isGraceful ? 'leaves' : 'dies'}`);
    if (isGraceful) member?.leave();
    else member?.crash();
  }
}
