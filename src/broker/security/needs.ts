/**
 * The rights that an API takes: each handler says its own, as Kafka's KafkaApis and ControllerApis ask for
 * them.
 */
import { zeroUuid } from '../../protocol/bytes.ts';
import type { Api, Decoded, Encodable } from '../../protocol/schema.ts';
import { groupResource, topicResource } from '../controller/metadataImage.ts';
import { clusterResourceName, type Operation, type ResourceType } from './resources.ts';
import type { ClientPermissions } from './rights.ts';

/** `name` undefined = any resource of the type will do. */
interface ResourcePermission {
  readonly operation: Operation;
  readonly type: ResourceType;
  readonly name: string | undefined;
}

/** One of them is enough. Who has none is refused with the error of the first. */
export type RequiredAcl = readonly [ResourcePermission, ...ResourcePermission[]];

/** The name of the topic with an id; undefined when there is none. */
export type TopicNameResolver = (topicId: string) => string | undefined;

type Element<List> = List extends readonly (infer Item)[] ? Item : never;

/**
 * A list in the request: the items that may not be touched are refused one by one, and the handler sees the
 * others.
 */
export type ItemAcl<A extends Api> = {
  [Field in keyof Decoded<A['request']>]: {
    readonly requestField: Field;
    /** The list of the answer in which they are told. */
    readonly responseField: keyof Encodable<A['response']>;
    /** undefined where nothing is needed: the handler will say that there is no such thing. */
    required(
      item: Element<Decoded<A['request']>[Field]>,
      resolveTopicName: TopicNameResolver,
      request: Decoded<A['request']>,
    ): RequiredAcl | undefined;
    /** All or nothing: with one that is refused no other is tried. */
    readonly allOrNothing?: true;
    /** What is told of one, where the answer to a request that fails as a whole does not name it. */
    errorItem?(item: Element<Decoded<A['request']>[Field]>, errorCode: number): object;
  };
}[keyof Decoded<A['request']>];

export interface ApiAcls<A extends Api> {
  /** Without one of them the request fails as a whole. */
  request?(request: Decoded<A['request']>, version: number): readonly RequiredAcl[];
  readonly items?: readonly ItemAcl<A>[];
  /** The answer without what the client may not see. */
  filterResponse?(
    response: Encodable<A['response']>,
    permissions: ClientPermissions,
    request: Decoded<A['request']>,
    resolveTopicName: TopicNameResolver,
  ): Encodable<A['response']>;
}

export function aclOn(type: ResourceType, operation: Operation, name: string): RequiredAcl {
  return [{ operation, type, name }];
}

export function clusterAcl(operation: Operation): RequiredAcl {
  return aclOn('cluster', operation, clusterResourceName);
}

/** On what a config resource belongs to; what has another type is the handler's to refuse. */
export function configResourceAcl(
  operation: Operation,
  { resourceType, resourceName }: { readonly resourceType: number; readonly resourceName: string },
): RequiredAcl {
  if (resourceType === topicResource) return aclOn('topic', operation, resourceName);
  return resourceType === groupResource ? aclOn('group', operation, resourceName) : clusterAcl(operation);
}

/** On a topic that is named, or given by its id where the version has ids. */
export function topicAcl(
  operation: Operation,
  { name, topicId }: { readonly name: string | null; readonly topicId: string },
  resolveTopicName: TopicNameResolver,
): RequiredAcl | undefined {
  const resolvedName = topicId === zeroUuid ? name : resolveTopicName(topicId);
  return resolvedName === null || resolvedName === undefined
    ? undefined
    : aclOn('topic', operation, resolvedName);
}
