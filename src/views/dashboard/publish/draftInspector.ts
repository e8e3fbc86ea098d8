/** Inspects the Publish form, and detects the topic's hash in the background for the key's partition. */

import { isDeepStrictEqual } from 'node:util';
import type { ClusterService } from '../../../client/clusterService.ts';
import type { ClusterInfo } from '../../../client/model.ts';
import { detectPartitioner } from '../../../client/produce/send/detectPartitioner.ts';
import type { KeyRouting } from '../../../client/produce/send/partitioner.ts';
import { RecentEncoders } from '../../../client/schemas/recentEncoders.ts';
import type { DashboardFrame } from '../viewSession.ts';
import { inspectDraft, type TopicDefaults, type TopicNameRules } from './inspectDraft.ts';
import type { DraftInfo } from './publishProtocol.ts';

interface InspectorDependencies {
  readonly rules: TopicNameRules;
  topicDefaults(): TopicDefaults;
}

export class DraftInspector {
  readonly #frame: DashboardFrame;
  readonly #deps: InspectorDependencies;
  readonly #onChange: () => void;
  /** Limits the reads while the user types a key. */
  readonly #cache = new RecentEncoders<KeyRouting>();
  #target: { readonly service: ClusterService; readonly topic: string } | undefined;
  #detected: KeyRouting | undefined;
  #isExpired = false;

  constructor(frame: DashboardFrame, dependencies: InspectorDependencies, onChange: () => void) {
    this.#frame = frame;
    this.#deps = dependencies;
    this.#onChange = onChange;
  }

  inspect(topic: string, key: string, keyFormat: string): DraftInfo | undefined {
    const { cluster } = this.#frame;
    if (cluster === undefined) return undefined;
    const fields = { topic, key, keyFormat, rules: this.#deps.rules, defaults: this.#deps.topicDefaults() };
    const routing = key === '' ? undefined : this.#findPartitioner(cluster, topic);
    return inspectDraft({ ...fields, cluster, routing });
  }

  /** Lets the next `inspect` sample the topic again. An idle form reads nothing. */
  expirePartitioner(): void {
    this.#isExpired = true;
  }

  /** Returns the last detected hash of the topic. */
  #findPartitioner(cluster: ClusterInfo, topic: string): KeyRouting | undefined {
    const service = this.#frame.connection?.service;
    const partitionCount = cluster.topics.find(({ name }) => name === topic)?.partitions.length ?? 0;
    if (service === undefined || partitionCount < 2) return undefined;
    const isNew = this.#target?.service !== service || this.#target.topic !== topic;
    if (isNew) this.#detected = undefined;
    if (isNew || this.#isExpired) void this.#detect(service, topic, partitionCount);
    return this.#detected;
  }

  async #detect(service: ClusterService, topic: string, partitionCount: number): Promise<void> {
    this.#isExpired = false;
    const target = { service, topic };
    this.#target = target;
    const detected = await this.#cache.get(
      [service.profile.id, topic, partitionCount],
      this.#frame.now(),
      () => detectPartitioner(service, topic, partitionCount),
    );
    if (this.#target !== target || isDeepStrictEqual(detected, this.#detected)) return;
    this.#detected = detected;
    this.#onChange();
  }
}
