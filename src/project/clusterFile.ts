/** The content of `.eddy/cluster.json`, which describes the cluster of a project. */

export const clusterFilePath = '.eddy/cluster.json';

/** Paths are written as in the file: relative to the folder that contains `.eddy`, with forward slashes. */
export interface ClusterFile {
  readonly brokers?: number;
  /** The first broker's port. The other brokers use the following ports. */
  readonly port?: number;
  /** Kafka's broker configs. */
  readonly configs?: ConfigValues;
  readonly topics?: Readonly<Record<string, ClusterFileTopic>>;
  /** By default, the registry runs only if there are schemas. */
  readonly schemaRegistry?: boolean | ClusterFileRegistry;
  /** The schema files by subject. A list holds the versions of a subject, oldest first. */
  readonly schemas?: Readonly<Record<string, string | readonly string[]>>;
  /** The `.kafka` files that publish the initial messages, in order. */
  readonly seed?: readonly string[];
  /** Passwords by user name. If there are users, clients must log in with SASL. */
  readonly users?: Readonly<Record<string, string>>;
  /** If there are ACLs, they are enforced. */
  readonly acls?: readonly ClusterFileAcl[];
  /** The names of the users that need no ACL. */
  readonly superUsers?: readonly string[];
  readonly containers?: ClusterFileContainers;
  /** If true, the editor's new terminals get the cluster's addresses as environment variables. */
  readonly terminalVariables?: boolean;
  /** The IDs of the diagnosis rules that do not run. */
  readonly disabledRules?: readonly string[];
}

export type ConfigValues = Readonly<Record<string, string | number | boolean>>;

export interface ClusterFileTopic {
  readonly partitions?: number;
  readonly replicationFactor?: number;
  readonly configs?: ConfigValues;
}

export interface ClusterFileRegistry {
  readonly port?: number;
  /** The default compatibility level, such as `BACKWARD`. */
  readonly compatibility?: string;
}

/** Exactly one resource is set. A name that ends with `*` is a prefix. */
export interface ClusterFileAcl {
  readonly user: string;
  /** Kafka's operations, such as `Read` and `Write`. */
  readonly operations: readonly string[];
  readonly topic?: string;
  readonly group?: string;
  readonly transactionalId?: string;
  readonly cluster?: true;
  readonly deny?: boolean;
}

/** The addresses that the project's containers use. */
export interface ClusterFileContainers {
  readonly host: string;
  /** The first broker's port. The other brokers use the following ports. */
  readonly port: number;
  readonly schemaRegistry?: { readonly host: string; readonly port: number };
}
