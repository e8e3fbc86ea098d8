/** The options of the listeners that a cluster has in addition to its first one. */

/** The address that clients use for a broker or the registry, and the port at which they arrive. */
export interface ListenerPort {
  /** The advertised host name and port. */
  readonly host: string;
  readonly port: number;
  /** 0 selects a free port. */
  readonly loopbackPort: number;
}

/** An address for containers. A forwarder connects to the loopback port or to the socket. */
export interface ContainerPort extends ListenerPort {
  /** The name of the Unix socket in `socketDirectory`. */
  readonly socketName: string;
}

/** It has the TLS settings and the ACLs of the first listener. */
export interface AdditionalListener<Port = ListenerPort> {
  /** One entry per broker, in order of node ID. */
  readonly brokers: readonly Port[];
  /** If true, clients do not log in, even if the cluster has SASL mechanisms. */
  readonly skipsSasl?: boolean;
}

export interface ContainerListenerOptions {
  readonly listeners: readonly AdditionalListener<ContainerPort>[];
  /** One entry per host name and port. All of them share one loopback port and one socket. */
  readonly schemaRegistry?: readonly ContainerPort[];
  /** Created if needed, and restricted to the user. If omitted, no Unix socket is opened. Linux only. */
  readonly socketDirectory?: string | undefined;
}
