/** Sends the requests of one node to the other nodes, through the cluster's network. */
import type { Api, Decoded } from '../../formats/protocol/schema.ts';
import type { ClusterNode } from './clusterNode.ts';
import type { ClusterOptions } from './clusterOptions.ts';
import { type Peers, passThroughSerializer, type Reply } from './peers.ts';
import type { QuotaClient } from './security/quotas.ts';
import type { Timers } from './timers.ts';

interface PeerHost {
  readonly options: Pick<ClusterOptions, 'network' | 'messageSerializer'>;
  readonly timers: Timers;
  now(): number;
  getNode(id: number): ClusterNode;
}

export function createPeers(from: ClusterNode, host: PeerHost): Peers {
  const { network, messageSerializer = passThroughSerializer } = host.options;
  return {
    send: <A extends Api>(
      to: number,
      api: A,
      version: number,
      body: Decoded<A['request']>,
      timeoutMs: number,
      reply: Reply<A>,
      client?: QuotaClient,
    ): void => {
      const sender = from.broker;
      let isComplete = false;
      const complete: Reply<A> = (response) => {
        if (isComplete) return;
        isComplete = true;
        timer.cancel();
        // Drop the response if the sender has stopped or restarted in the meantime.
        if (from.broker === sender) reply(response);
      };
      const timer = host.timers.schedule(host.now() + timeoutMs, () => complete(undefined));
      const transmittedRequest = messageSerializer.request(api, version, body);
      const send: Reply<A> = (response) => {
        const transmittedResponse =
          response === undefined ? undefined : messageSerializer.response(api, version, response);
        network.deliver(to, from.id, () => complete(transmittedResponse));
      };
      network.deliver(from.id, to, () => {
        const { broker, pendingPeerRequests } = host.getNode(to);
        const failRequest = (): void => send(undefined);
        if (broker === undefined) {
          failRequest();
          return;
        }
        pendingPeerRequests.add(failRequest);
        const respond: Reply<A> = (response) => {
          if (pendingPeerRequests.delete(failRequest)) send(response);
        };
        broker.receive(api, version, transmittedRequest, respond, client);
      });
    },
  };
}
