/**
 * Replaces the broker addresses in a response with those of the listener that the request arrived on.
 * Handlers use the addresses in the cluster metadata, which belong to the first listener. Other listeners are
 * not stored there, so the same data directory opens with or without them.
 */
import { describeClusterApi } from '../../formats/protocol/messages/describeCluster.ts';
import { describeQuorumApi } from '../../formats/protocol/messages/describeQuorum.ts';
import { fetchApi } from '../../formats/protocol/messages/fetch.ts';
import { findCoordinatorApi } from '../../formats/protocol/messages/findCoordinator.ts';
import { metadataApi } from '../../formats/protocol/messages/metadata.ts';
import { produceApi } from '../../formats/protocol/messages/produce.ts';
import { shareAcknowledgeApi } from '../../formats/protocol/messages/shareAcknowledge.ts';
import { shareFetchApi } from '../../formats/protocol/messages/shareFetch.ts';
import type { Api, Encodable } from '../../formats/protocol/schema.ts';
import type { Endpoint } from './controller/metadataImage.ts';

/** The address of each broker on one listener, by node ID. */
export type AdvertisedEndpoints = ReadonlyMap<number, Endpoint>;

type Response<A extends Api = Api> = Encodable<A['response']>;
type Rewrite<A extends Api = Api> = (response: Response<A>, endpoints: AdvertisedEndpoints) => Response<A>;

const rewrites = new Map([
  defineRewrite(metadataApi, (response, endpoints) => rewriteList(response, 'brokers', endpoints)),
  ...[produceApi, fetchApi, shareFetchApi, shareAcknowledgeApi].map((api) =>
    defineRewrite(api, (response, endpoints) => rewriteList(response, 'nodeEndpoints', endpoints)),
  ),
  // Before version 4, the only coordinator is at the top level.
  defineRewrite(findCoordinatorApi, (response, endpoints) => ({
    ...rewriteList(response, 'coordinators', endpoints),
    ...endpoints.get(response.nodeId ?? -1),
  })),
  defineRewrite(describeClusterApi, (response, endpoints) => ({
    ...response,
    brokers: response.brokers.map((broker) => ({ ...broker, ...endpoints.get(broker.brokerId) })),
  })),
  defineRewrite(describeQuorumApi, (response, endpoints) => ({
    ...response,
    nodes: (response.nodes ?? []).map(({ nodeId, listeners = [] }) => ({
      nodeId,
      listeners: listeners.map((listener) => ({ ...listener, ...endpoints.get(nodeId ?? -1) })),
    })),
  })),
]);

/** @param endpoints undefined on the first listener */
export function withAdvertisedEndpoints(
  api: Api,
  response: Response,
  endpoints: AdvertisedEndpoints | undefined,
): Response {
  if (endpoints === undefined) return response;
  return rewrites.get(api)?.(response, endpoints) ?? response;
}

function defineRewrite<A extends Api>(api: A, rewrite: Rewrite<A>): [Api, Rewrite] {
  return [api, rewrite as unknown as Rewrite];
}

function rewriteList<
  Field extends string,
  Body extends { readonly [Key in Field]?: readonly { readonly nodeId?: number | undefined }[] | undefined },
>(response: Body, field: Field, endpoints: AdvertisedEndpoints): Body {
  const nodes = response[field];
  if (nodes === undefined) return response;
  return { ...response, [field]: nodes.map((node) => ({ ...node, ...endpoints.get(node.nodeId ?? -1) })) };
}
