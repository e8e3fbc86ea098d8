/**
 * What the settings of a Kafka client say about its connection, as a cluster to add. Java's names, and those
 * of librdkafka where they differ. What cannot be taken over is told. Pure.
 */
import {
  parseServers,
  type SavedCluster,
  type SecretChanges,
  securityProtocols,
  usesSasl,
  usesTls,
} from '../savedCluster.ts';
import { importLogin } from './importLogin.ts';
import { isRegistryKey } from './importRegistry.ts';
import { importTls } from './importTls.ts';
import { normalizeKeyword, type ValueOddity } from './oddValues.ts';
import type { ClientSettings } from './settings.ts';

/** What could not be taken over, or not as it stands; `key` is the setting that says it. */
export type ImportNote =
  /** Java's key stores cannot be read. */
  | {
      readonly kind: 'store';
      readonly file: string;
      readonly type: 'JKS' | 'PKCS12';
      readonly holds: 'authority' | 'key';
    }
  | { readonly kind: 'mechanism'; readonly mechanism: string; readonly key: string }
  | { readonly kind: 'loginModule'; readonly text: string; readonly key: string }
  | { readonly kind: 'protocol'; readonly text: string; readonly key: string }
  | { readonly kind: 'servers'; readonly text: string; readonly key: string }
  /** The text is not told: it may hold a password. */
  | { readonly kind: 'registryUrl'; readonly key: string }
  | { readonly kind: 'missingFile'; readonly file: string }
  /** Whom to trust is said otherwise than by a file. */
  | { readonly kind: 'authorities'; readonly text: string }
  | { readonly kind: 'endpoint'; readonly text: string }
  /** A user name or a secret, by the name of its field. The value itself is never told. */
  | {
      readonly kind: 'odd';
      readonly field: string;
      readonly oddity: ValueOddity;
      readonly key: string;
    }
  /** What `spring.config.import` names, and cannot be read. */
  | { readonly kind: 'notImported'; readonly location: string; readonly where: string }
  /** A part of Spring's configuration that holds on this cloud platform only. */
  | { readonly kind: 'cloudPlatform'; readonly platform: string; readonly where: string }
  /** They matter to the connection, and there is nothing like them here. */
  | { readonly kind: 'unsupported'; readonly keys: readonly string[] }
  /** They are the application's. */
  | { readonly kind: 'notConnection'; readonly keys: readonly string[] };

type ConnectionSettings = Omit<SavedCluster, 'id' | 'name' | 'readOnly'>;

export interface ImportedCluster {
  readonly connection: ConnectionSettings;
  readonly secrets: SecretChanges;
  readonly notes: readonly ImportNote[];
}

/** A part of a connection, and the settings that it was made of. */
export interface ImportedPart {
  readonly connection: Partial<ConnectionSettings>;
  readonly secrets: SecretChanges;
  readonly notes: readonly ImportNote[];
  readonly used: readonly string[];
}

/** @param settings without placeholders */
export function importCluster(settings: ClientSettings): ImportedCluster {
  const endpoint = importEndpoint(settings);
  const parts = [
    endpoint,
    ...(usesSasl(endpoint.connection) ? [importLogin(settings)] : []),
    ...(usesTls(endpoint.connection) ? [importTls(settings)] : []),
  ];
  const used = new Set(parts.flatMap((part) => part.used));
  return {
    connection: Object.assign({}, ...parts.map(({ connection }) => connection)) as ConnectionSettings,
    secrets: Object.assign({}, ...parts.map(({ secrets }) => secrets)) as SecretChanges,
    notes: [...parts.flatMap(({ notes }) => notes), ...unusedKeyNotes(settings, used)],
  };
}

const serverKeys: readonly string[] = ['bootstrap.servers', 'metadata.broker.list'];

type EndpointPart = Omit<ImportedPart, 'connection'> & {
  readonly connection: Pick<ConnectionSettings, 'bootstrapServers' | 'protocol'>;
};

function importEndpoint(settings: ClientSettings): EndpointPart {
  const [serversKey = 'bootstrap.servers'] = serverKeys.filter((key) => settings.has(key));
  const servers = settings.get(serversKey) ?? '';
  // The protocol of a listener may stand before its address, and quotes around anything.
  const bootstrapServers = parseServers(servers.replaceAll(/[A-Za-z_]+:\/\/|["'“”‘’]/g, ''));
  const protocolKey = 'security.protocol';
  const protocolName = normalizeKeyword(settings.get(protocolKey) ?? 'PLAINTEXT');
  const protocol = securityProtocols.find((candidate) => candidate === protocolName);
  return {
    connection: { bootstrapServers: bootstrapServers ?? [], protocol: protocol ?? 'PLAINTEXT' },
    secrets: {},
    notes: [
      ...(bootstrapServers === undefined
        ? [{ kind: 'servers', text: servers, key: serversKey } as const]
        : []),
      ...(protocol === undefined
        ? [{ kind: 'protocol', text: protocolName, key: protocolKey } as const]
        : []),
    ],
    used: [serversKey, protocolKey],
  };
}

/** They concern every connection, but nothing is lost without them. */
const ignorableKeys =
  /^(client\.dns\.lookup|client\.id|connections\.max\.idle\.ms|request\.timeout\.ms|reconnect\..*|retry\..*)$/;
const connectionKeys =
  /^(sasl\.|ssl\.|security\.|oauth\.|spring\.kafka\.(?:\w+\.)?(?:ssl|security)\.|enable\.ssl\.)/;

/** Whether a setting says where a cluster is or how to get in. */
export function isConnectionKey(key: string): boolean {
  return serverKeys.includes(key) || connectionKeys.test(key);
}

function unusedKeyNotes(settings: ClientSettings, used: ReadonlySet<string>): readonly ImportNote[] {
  const keys = [...settings.keys()].filter(
    (key) => !used.has(key) && !ignorableKeys.test(key) && !isRegistryKey(key),
  );
  const unsupported = keys.filter((key) => connectionKeys.test(key));
  const others = keys.filter((key) => !connectionKeys.test(key));
  return [
    ...(unsupported.length === 0 ? [] : [{ kind: 'unsupported', keys: unsupported } as const]),
    ...(others.length === 0 ? [] : [{ kind: 'notConnection', keys: others } as const]),
  ];
}
