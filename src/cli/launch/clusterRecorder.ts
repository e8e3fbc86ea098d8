/**
 * Records the timeline of the cluster of `broker --ui`, and lets the dashboard control it without a socket.
 */
import type { Disposable } from '../../base/async/disposable.ts';
import { Emitter } from '../../base/async/emitter.ts';
import { EventBatcher } from '../../cluster/server/events/eventBatcher.ts';
import { handleClusterRequest } from '../../cluster/server/requests/clusterRequests.ts';
import type { KafkaServer } from '../../cluster/server/server.ts';
import type { ServerHost } from '../../cluster/server/serverHost.ts';
import type { ClusterControl } from '../../services/clusters/embedded/clusterControl.ts';
import { ClusterEvents } from '../../services/clusters/embedded/clusterEvents.ts';
import type { EmbeddedClusterControl } from '../../services/clusters/embedded/embeddedClusterControl.ts';

export interface InProcessControl extends EmbeddedClusterControl, ClusterControl {
  /** Fires after an action on a node, from any source. */
  onDidChange(listener: () => void): Disposable;
}

export class ClusterRecorder {
  readonly #events = new ClusterEvents();
  readonly #changed = new Emitter();
  readonly #batcher = new EventBatcher((events, requests) => {
    this.#events.add(events, requests);
    if (events.some(({ type }) => type === 'nodeAction')) this.#changed.fire();
  });
  /** The dashboard tabs that show requests. */
  readonly #viewers = new Set<object | undefined>();
  #server: KafkaServer | undefined;

  /** The callbacks with which the server must start. */
  readonly host: Pick<ServerHost, 'event' | 'onRequestCompleted' | 'applyChange'> = {
    event: (event) => this.#batcher.addEvent(event),
    onRequestCompleted: (trace) => this.#batcher.addRequest(trace),
    applyChange: (request) => this.#server && handleClusterRequest(this.#server, request, this.#batcher),
  };

  attach(server: KafkaServer): InProcessControl {
    this.#server = server;
    return {
      get nodes() {
        return server.nodes;
      },
      get schemaRegistry() {
        return server.schemaRegistry;
      },
      get memory() {
        return server.memory;
      },
      get clients() {
        return server.clients;
      },
      events: this.#events,
      onDidChange: this.#changed.event,
      changeNode: async (request) => void (await handleClusterRequest(server, request, this.#batcher)),
      refreshNodes: async () => server.requests,
      listClients: async () => server.monitor.listClients(),
      readReplicas: async (topic, partitions) => {
        try {
          return server.inspector.readReplicas(topic, partitions);
        } catch {
          return undefined;
        }
      },
      findPublishers: async (positions) =>
        positions.map((position) => server.monitor.findPublisher(position)),
      traceRequests: async (on, viewer) => {
        if (on) this.#viewers.add(viewer);
        else this.#viewers.delete(viewer);
        server.traceRequests(this.#viewers.size > 0);
      },
    };
  }
}
