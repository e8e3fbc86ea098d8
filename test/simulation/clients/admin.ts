/**
 * An admin client that creates, alters and deletes topics during faults. Every change that the controller
 * acknowledged must persist.
 */
import { topicResource } from '../../../src/cluster/broker/controller/metadataImage.ts';
import { errorByCode, errorCodes } from '../../../src/formats/protocol/errors.ts';
import { createTopicsApi } from '../../../src/formats/protocol/messages/createTopics.ts';
import { deleteTopicsApi } from '../../../src/formats/protocol/messages/deleteTopics.ts';
import { incrementalAlterConfigsApi } from '../../../src/formats/protocol/messages/incrementalAlterConfigs.ts';
import { zeroUuid } from '../../../src/formats/protocol/schema.ts';
import type { ClusterInspector } from '../checkers/clusterInspector.ts';
import { check } from '../checkers/safetyViolation.ts';
import { backoffMs, type ClientHost, randomInt, schedule } from './clientHost.ts';
import { WireClient } from './wireClient.ts';

export interface NewTopic {
  readonly name: string;
  readonly partitions: number;
  readonly replicas: number;
  readonly minInsyncReplicas: number;
  readonly configs?: Readonly<Record<string, string>>;
}

const timeoutMs = 5_000;
const choices = ['create', 'delete', 'alter'] as const;

export class Admin {
  readonly #host: ClientHost;
  readonly #client: WireClient;
  readonly #replicas: number;
  /**
   * Whether each topic exists, according to acknowledged requests. Topics in an unknown state are omitted.
   */
  readonly #topics = new Map<string, boolean>();
  /** The acknowledged `segment.ms` of each existing topic. */
  readonly #segmentMsByTopic = new Map<string, string>();
  /** Topics with an unacknowledged config change, which can take effect at any later time. */
  readonly #inDoubt = new Set<string>();
  /** Topics that are never deleted. */
  readonly #permanentTopics = new Set<string>();
  #isRunning = true;
  #count = 0;

  /** @param replicas The replication factor of the temporary topics. */
  constructor(host: ClientHost, replicas: number) {
    this.#host = host;
    this.#replicas = replicas;
    this.#client = new WireClient(host.network, 'admin');
  }

  /** Creates a topic, and retries until it exists. */
  ensureTopic(topic: NewTopic, done: () => void): void {
    this.#create(topic, (error) => {
      if (error === errorCodes.NONE || error === errorCodes.TOPIC_ALREADY_EXISTS) {
        this.#permanentTopics.add(topic.name);
        this.#topics.set(topic.name, true);
        done();
      } else schedule(this.#host, backoffMs, () => this.ensureTopic(topic, done));
    });
  }

  /** Creates, alters or deletes a topic at random intervals of up to `intervalMs`. */
  startRandomChanges(intervalMs: number): void {
    schedule(this.#host, 1 + randomInt(this.#host, intervalMs), () => {
      if (!this.#isRunning) return;
      const present = [...this.#topics].filter(([, exists]) => exists).map(([name]) => name);
      const choice = choices[randomInt(this.#host, choices.length)];
      const chosen = present[randomInt(this.#host, present.length)];
      if (chosen !== undefined && choice === 'alter') this.#alter(chosen);
      else if (chosen !== undefined && choice === 'delete' && !this.#permanentTopics.has(chosen))
        this.#delete(chosen);
      else {
        const name = `extra${this.#count++}`;
        this.#create({ name, partitions: 2, replicas: this.#replicas, minInsyncReplicas: 1 }, (error) => {
          if (error === errorCodes.NONE) this.#topics.set(name, true);
        });
      }
      this.startRandomChanges(intervalMs);
    });
  }

  finish(): void {
    this.#isRunning = false;
  }

  close(): void {
    this.#client.close();
  }

  /** Checks that all acknowledged changes are in the metadata. */
  checkFinalState(inspector: ClusterInspector): void {
    for (const [name, exists] of this.#topics) {
      const actual = inspector.image?.topicsByName.has(name) === true;
      check(
        actual === exists,
        `topic ${name} was ${exists ? 'created and is not there' : 'deleted and is there'}`,
      );
    }
    for (const [name, value] of this.#segmentMsByTopic) {
      const actual = inspector.image?.getConfigs(topicResource, name).get('segment.ms');
      check(actual === value, `segment.ms of ${name} was set to ${value} and is ${actual}`);
    }
  }

  /** Changes `segment.ms`. Segments then roll at other times, which must not affect clients. */
  #alter(name: string): void {
    if (this.#inDoubt.has(name)) return;
    this.#inDoubt.add(name);
    this.#segmentMsByTopic.delete(name);
    const value = String(1 + randomInt(this.#host, 2_000));
    const configs = [{ name: 'segment.ms', configOperation: 0, value }];
    const body = { resources: [{ resourceType: topicResource, resourceName: name, configs }] };
    this.#client.request(this.#randomNode(), incrementalAlterConfigsApi, body, timeoutMs, (response) => {
      const error = response?.responses[0]?.errorCode;
      this.#host.note(`alter ${name}: ${error === undefined ? 'no response' : errorByCode(error).name}`);
      if (error !== errorCodes.NONE) return;
      this.#inDoubt.delete(name);
      if (this.#topics.get(name) === true) this.#segmentMsByTopic.set(name, value);
    });
  }

  #create(topic: NewTopic, done: (error: number | undefined) => void): void {
    const allConfigs = { 'min.insync.replicas': String(topic.minInsyncReplicas), ...topic.configs };
    const configs = Object.entries(allConfigs).map(([name, value]) => ({ name, value }));
    const { name, partitions: numPartitions, replicas: replicationFactor } = topic;
    const body = { topics: [{ name, numPartitions, replicationFactor, configs }] };
    this.#client.request(this.#randomNode(), createTopicsApi, body, timeoutMs, (response) => {
      const error = response?.topics[0]?.errorCode;
      this.#host.note(`create ${name}: ${error === undefined ? 'no response' : errorByCode(error).name}`);
      done(error);
    });
  }

  #delete(name: string): void {
    // The topic's state is unknown until the deletion is acknowledged.
    this.#topics.delete(name);
    this.#segmentMsByTopic.delete(name);
    const usesTopicList = this.#client.version(deleteTopicsApi) >= 6;
    const body = usesTopicList
      ? { topics: [{ name, topicId: zeroUuid }], timeoutMs }
      : { topicNames: [name], timeoutMs };
    this.#client.request(this.#randomNode(), deleteTopicsApi, body, timeoutMs, (response) => {
      const error = response?.responses[0]?.errorCode;
      this.#host.note(`delete ${name}: ${error === undefined ? 'no response' : errorByCode(error).name}`);
      if (error === errorCodes.NONE) this.#topics.set(name, false);
    });
  }

  #randomNode(): number {
    return this.#host.nodeIds[randomInt(this.#host, this.#host.nodeIds.length)] as number;
  }
}
