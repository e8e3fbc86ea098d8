/** The configuration of a node, and the services that its cluster provides. */

import type { ClusterObserver } from './clusterObserver.ts';
import type { BrokerConfigs } from './config/configs.ts';
import type { ListenerDescription } from './config/nodeConfigs.ts';
import type { CreateTopicPolicy } from './controller/controller.ts';
import type { Endpoint } from './controller/metadataImage.ts';
import type { Disk } from './disk.ts';
import type { ControlHandler } from './handlers/eddyControl.ts';
import type { ClientHold } from './hold/clientHold.ts';
import type { ClusterLimit } from './limit/clusterLimit.ts';
import type { MessageReset } from './messageReset.ts';
import type { Peers } from './peers.ts';
import type { ScramHashes } from './sasl/scram.ts';
import type { AuthorizerOptions } from './security/authorizer.ts';

export interface BrokerOptions {
  readonly nodeId: number;
  readonly voters: readonly number[];
  readonly clusterId: string;
  readonly endpoint: Endpoint;
  readonly listeners?: readonly ListenerDescription[] | undefined;
  readonly configs: BrokerConfigs;
  readonly disk: Disk;
  readonly restoredAtMs?: number | undefined;
  readonly peers: Peers;
  /** Shared by all nodes in the process. */
  readonly limit: ClusterLimit;
  /** Shared by all nodes in the process. */
  readonly messageReset: MessageReset;
  readonly hold: ClientHold;
  readonly createTopicPolicy: CreateTopicPolicy;
  /** If omitted, all operations are allowed. */
  readonly authorizer?: AuthorizerOptions | undefined;
  readonly scramHashes?: ScramHashes | undefined;
  readonly now: number;
  random(): number;
  newUuid(): string;
  readonly observer: ClusterObserver;
  readonly controlHandler?: ControlHandler | undefined;
}
