/** The static configs that differ between nodes: the ID, the listeners and the log directory. */
import type { Endpoint } from '../controller/metadataImage.ts';

/** One listener of a node. The addresses have the form `host:port`. */
export interface ListenerDescription {
  readonly name: string;
  /** Kafka's security protocol, such as `SASL_PLAINTEXT`. */
  readonly protocol: string;
  readonly bound: string;
  readonly advertised: string;
}

interface NodeAddresses {
  readonly nodeId: number;
  readonly endpoint: Endpoint;
  /** If omitted, the node has one plaintext listener at `endpoint`. */
  readonly listeners?: readonly ListenerDescription[] | undefined;
}

export function nodeConfigs(node: NodeAddresses, logDir: string): Readonly<Record<string, string>> {
  return {
    'node.id': String(node.nodeId),
    'broker.id': String(node.nodeId),
    'process.roles': 'broker,controller',
    ...listenerConfigs(node),
    'log.dirs': logDir,
  };
}

function listenerConfigs({ endpoint, listeners }: NodeAddresses): Readonly<Record<string, string>> {
  if (listeners === undefined) {
    const listener = `PLAINTEXT://${endpoint.host}:${endpoint.port}`;
    return { listeners: listener, 'advertised.listeners': listener };
  }
  return {
    listeners: listeners.map(({ name, bound }) => `${name}://${bound}`).join(),
    'advertised.listeners': listeners.map(({ name, advertised }) => `${name}://${advertised}`).join(),
    'listener.security.protocol.map': listeners.map(({ name, protocol }) => `${name}:${protocol}`).join(),
  };
}
