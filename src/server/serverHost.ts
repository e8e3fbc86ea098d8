/** What a `KafkaServer` is given, and what it reports to whoever has started it. */
import type {
  ClusterEvent,
  ListenerSecurity,
  MemoryStatus,
  RequestTrace,
  StorageLoss,
  StorageOptions,
} from './control.ts';
import type { InitialDisks } from './memoryPlace.ts';
import type { RegistryServer } from './registryServer.ts';

export interface ServerHost {
  readonly configs: Readonly<Record<string, string>>;
  readonly memoryLimitBytes: number;
  readonly security?: ListenerSecurity;
  /** What Metadata tells clients to connect to; 127.0.0.1 when left out. */
  readonly advertisedHost?: string;
  /** Where the cluster is kept; in memory only when left out. */
  readonly storage?: StorageOptions;
  /** What a cluster in memory begins with. */
  readonly disks?: InitialDisks | undefined;
  /** It serves once the brokers do, and closes with them. */
  readonly registry?: RegistryServer | undefined;
  /** Why no topic of this name may be created; undefined when one may. */
  createTopicPolicy?(name: string): string | undefined;
  /** A broken invariant: the cluster has stopped and says why. */
  onFailure(error: unknown): void;
  /** Something that a person who looks for a fault wants to read: one line. */
  log(message: string, loss?: StorageLoss): void;
  /** Something has happened that a timeline shows. */
  event?(event: ClusterEvent): void;
  /** A client's request was answered; only while they are traced. */
  onRequestCompleted?(trace: RequestTrace): void;
  /** The use of memory has changed enough to be shown. */
  memoryChanged(memory: MemoryStatus): void;
}
