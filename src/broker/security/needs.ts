/**
 * The rights that an API takes: each handler says its own, as Kafka's KafkaApis and ControllerApis ask for
 * them.
 */
import { zeroUuid } from '../../protocol/bytes.ts';
import type { Api, Decoded, Encodable } from '../../protocol/schema.ts';
import { groupResource, topicResource } from '../controller/metadataImage.ts';
import { clusterName, type Operation, type ResourceType } from './resources.ts';
import type { Rights } from './rights.ts';

/** `name` undefined = any resource of the type will do. */
interface Right {
  readonly operation: Operation;
  readonly type: ResourceType;
  readonly name: string | undefined;
}

/** One of them is enough. Who has none is refused with the error of the first. */
export type Need = readonly [Right, ...Right[]];

/** The name of the topic with an id; undefined when there is none. */
export type TopicName = (topicId: string) => string | undefined;

type Element<List> = List extends readonly (infer Item)[] ? Item : never;

/**
 * A list in the request: the items that may not be touched are refused one by one, and the handler sees the
 * others.
 */
export type Each<A extends Api> = {
  [Asked in keyof Decoded<A['request']>]: {
    readonly asked: Asked;
    /** The list of the answer in which they are told. */
    readonly answered: keyof Encodable<A['response']>;
    /** undefined where nothing is needed: the handler will say that there is no such thing. */
    need(
      item: Element<Decoded<A['request']>[Asked]>,
      topicName: TopicName,
      request: Decoded<A['request']>,
    ): Need | undefined;
    /** All or nothing: with one that is refused no other is tried. */
    readonly together?: true;
    /** What is told of one, where the answer to a request that fails as a whole does not name it. */
    refused?(item: Element<Decoded<A['request']>[Asked]>, errorCode: number): object;
  };
}[keyof Decoded<A['request']>];

export interface Needs<A extends Api> {
  /** Without one of them the request fails as a whole. */
  whole?(request: Decoded<A['request']>, version: number): readonly Need[];
  readonly each?: readonly Each<A>[];
  /** The answer without what the client may not see. */
  shown?(
    response: Encodable<A['response']>,
    rights: Rights,
    request: Decoded<A['request']>,
    topicName: TopicName,
  ): Encodable<A['response']>;
}

export function on(type: ResourceType, operation: Operation, name: string): Need {
  return [{ operation, type, name }];
}

export function onCluster(operation: Operation): Need {
  return on('cluster', operation, clusterName);
}

/** On what a config resource belongs to; what has another type is the handler's to refuse. */
export function onConfigs(
  operation: Operation,
  { resourceType, resourceName }: { readonly resourceType: number; readonly resourceName: string },
): Need {
  if (resourceType === topicResource) return on('topic', operation, resourceName);
  return resourceType === groupResource ? on('group', operation, resourceName) : onCluster(operation);
}

/** On a topic that is named, or given by its id where the version has ids. */
export function onTopic(
  operation: Operation,
  { name, topicId }: { readonly name: string | null; readonly topicId: string },
  topicName: TopicName,
): Need | undefined {
  const known = topicId === zeroUuid ? name : topicName(topicId);
  return known === null || known === undefined ? undefined : on('topic', operation, known);
}
