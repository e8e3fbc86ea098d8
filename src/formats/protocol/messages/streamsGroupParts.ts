/** The structures that are common to the messages and records of streams groups (KIP-1071). */
import { array, int8, int16, int32, int64, string, struct, uint16 } from '../schema.ts';

export const keyValues = struct({ key: string(), value: string() });

/** The address at which an instance serves interactive queries. */
export const endpoint = { host: string(), port: uint16() };

/**
 * An internal topic that the coordinator creates. A partition count or replication factor of 0 lets the
 * coordinator choose.
 */
export const topicInfo = struct({
  name: string(),
  partitions: int32(),
  replicationFactor: int16(),
  topicConfigs: array(keyValues),
});

/** The tasks of a subtopology, one for each partition that it reads. */
export const taskIds = struct({ subtopologyId: string(), partitions: array(int32()) });

/** A task's restore progress, as the sum of the offsets of its changelogs. */
export const taskOffset = struct({ subtopologyId: string(), partition: int32(), offset: int64() });

/** A subtopology's source, repartition and changelog topics, as the client built it. */
export const subtopology = struct({
  subtopologyId: string(),
  sourceTopics: array(string()),
  sourceTopicRegex: array(string()),
  stateChangelogTopics: array(topicInfo),
  repartitionSinkTopics: array(string()),
  repartitionSourceTopics: array(topicInfo),
  // The topics that must have the same partition count, as indexes into the lists above.
  copartitionGroups: array(
    struct({
      sourceTopics: array(int16()),
      sourceTopicRegex: array(int16()),
      repartitionSourceTopics: array(int16()),
    }),
  ),
});

const node = struct({
  name: string(),
  // 1 source, 2 processor, 3 sink.
  nodeType: int8(),
  sourceTopics: array(string()),
  sinkTopic: string({ nullable: true, default: null }),
  stores: array(string()),
  successors: array(string()),
});

/** The full topology with all its nodes, for display (KIP-1331). */
export const topologyDescription = {
  subtopologies: array(struct({ subtopologyId: string(), nodes: array(node) })),
  globalStores: array(struct({ source: node, processor: node })),
};
