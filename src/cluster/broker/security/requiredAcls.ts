/**
 * Each handler uses these types to declare the permissions that it requires. The declared permissions match
 * the checks in Kafka's KafkaApis and ControllerApis.
 */
import { zeroUuid } from '../../../formats/protocol/bytes.ts';
import type { Api, Decoded, Encodable } from '../../../formats/protocol/schema.ts';
import { groupResource, type MetadataImage, topicResource } from '../controller/metadataImage.ts';
import type { ClientPermissions } from './permissions.ts';
import { clusterResourceName, type Operation, type ResourceType } from './resources.ts';

/** An operation on a resource. If `name` is undefined, any resource of the type is sufficient. */
interface ResourcePermission {
  readonly operation: Operation;
  readonly type: ResourceType;
  readonly name: string | undefined;
}

/**
 * A list of alternative permissions. The client needs at least one of them. If it has none, it gets the
 * authorization error for the first one.
 */
export type RequiredAcl = readonly [ResourcePermission, ...ResourcePermission[]];

/** Returns the name of the topic with an ID, or undefined if it does not exist. */
export type TopicNameResolver = (topicId: string) => string | undefined;

type Element<List> = List extends readonly (infer Item)[] ? Item : never;

/**
 * The permission for each item of a list in the request. Unauthorized items are rejected individually, and
 * the handler receives the others.
 */
export type ItemAcl<A extends Api> = {
  [Field in keyof Decoded<A['request']>]: {
    readonly requestField: Field;
    /** The list in the response that holds the results for these items. */
    readonly responseField: keyof Encodable<A['response']>;
    /**
     * Returns undefined if there is nothing to check because the resource does not exist. The handler reports
     * that error.
     */
    required(
      item: Element<Decoded<A['request']>[Field]>,
      resolveTopicName: TopicNameResolver,
      request: Decoded<A['request']>,
    ): RequiredAcl | undefined;
    /** Returns an error that replaces the authorization error of an unauthorized item, or undefined. */
    replaceError?(
      item: Element<Decoded<A['request']>[Field]>,
      permissions: ClientPermissions,
      image: MetadataImage,
    ): number | undefined;
    /** If one item is unauthorized, the others are not attempted. */
    readonly allOrNothing?: true;
    /**
     * Builds the result for an unauthorized item. Needed if the handler's `failed` response does not list the
     * items.
     */
    errorItem?(item: Element<Decoded<A['request']>[Field]>, errorCode: number): object;
  };
}[keyof Decoded<A['request']>];

export interface ApiAcls<A extends Api> {
  /** The permissions for the request as a whole. If any is missing, the request fails. */
  request?(request: Decoded<A['request']>, version: number): readonly RequiredAcl[];
  readonly items?: readonly ItemAcl<A>[];
  /** Removes the parts of the response that the client may not see. */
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

/**
 * Returns the permission that a config resource requires. For a topic or a group, it is a permission on that
 * topic or group. For any other resource type, it is a permission on the cluster. The handler rejects unknown
 * resource types.
 */
export function configResourceAcl(
  operation: Operation,
  { resourceType, resourceName }: { readonly resourceType: number; readonly resourceName: string },
): RequiredAcl {
  if (resourceType === topicResource) return aclOn('topic', operation, resourceName);
  return resourceType === groupResource ? aclOn('group', operation, resourceName) : clusterAcl(operation);
}

/** Returns the permission on a topic that is identified by name or ID. */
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
