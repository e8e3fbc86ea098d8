/**
 * Converts Kafka client properties to a cluster connection. It accepts the Java and librdkafka names, and
 * returns a note for everything that it cannot import.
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

/** A setting that could not be imported, or that looks suspicious. `key` is the name of that setting. */
export type ImportNote =
  | { readonly kind: 'mechanism'; readonly mechanism: string; readonly key: string }
  | { readonly kind: 'loginModule'; readonly text: string; readonly key: string }
  | { readonly kind: 'protocol'; readonly text: string; readonly key: string }
  | { readonly kind: 'servers'; readonly text: string; readonly key: string }
  /** The registry URL is invalid. The note omits the URL, because it may contain a password. */
  | { readonly kind: 'registryUrl'; readonly key: string }
  | { readonly kind: 'missingFile'; readonly file: string }
  /**
   * The trusted CAs are specified as a folder, or with librdkafka's `ssl.ca.location=probe`, instead of as a
   * file.
   */
  | { readonly kind: 'authorities'; readonly text: string }
  | { readonly kind: 'endpoint'; readonly text: string }
  /** A suspicious user name or secret. Only the field name is reported, never the value. */
  | {
      readonly kind: 'odd';
      readonly field: string;
      readonly oddity: ValueOddity;
      readonly key: string;
    }
  /** A `spring.config.import` location that cannot be read. */
  | { readonly kind: 'notImported'; readonly location: string; readonly where: string }
  /** A Spring document that is active only on this cloud platform. */
  | { readonly kind: 'cloudPlatform'; readonly platform: string; readonly where: string }
  /** Connection settings that Eddy does not support. */
  | { readonly kind: 'unsupported'; readonly keys: readonly string[] }
  /** Application settings that do not affect the connection. */
  | { readonly kind: 'notConnection'; readonly keys: readonly string[] };

type ConnectionSettings = Omit<SavedCluster, 'id' | 'name' | 'readOnly'>;

export interface ImportedCluster {
  readonly connection: ConnectionSettings;
  readonly secrets: SecretChanges;
  readonly notes: readonly ImportNote[];
}

/** A part of a connection. `used` lists the settings that it was built from. */
export interface ImportedPart {
  readonly connection: Partial<ConnectionSettings>;
  readonly secrets: SecretChanges;
  readonly notes: readonly ImportNote[];
  readonly used: readonly string[];
}

/** @param settings with all placeholders resolved */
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
  // Removes quotes and listener prefixes such as `SASL_SSL://`.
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

/** Connection settings that can be dropped without a note. */
const ignorableKeys =
  /^(client\.dns\.lookup|client\.id|config\.providers(\..*)?|connections\.max\.idle\.ms|request\.timeout\.ms|reconnect\..*|retry\..*)$/;
const connectionKeys =
  /^(sasl\.|ssl\.|security\.|oauth\.|spring\.kafka\.(?:\w+\.)?(?:ssl|security)\.|enable\.ssl\.)/;

/** Returns true for settings of the cluster's address or security. */
export function isConnectionKey(key: string): boolean {
  return serverKeys.includes(key) || connectionKeys.test(key);
}

function unusedKeyNotes(settings: ClientSettings, used: ReadonlySet<string>): readonly ImportNote[] {
  const keys = [...settings.keys()].filter(
    (key) => !used.has(key) && !ignorableKeys.test(key) && !isRegistryKey(key),
  );
  const unsupported = keys.filter((key) => connectionKeys.test(key));
  const otherKeys = keys.filter((key) => !connectionKeys.test(key));
  return [
    ...(unsupported.length === 0 ? [] : [{ kind: 'unsupported', keys: unsupported } as const]),
    ...(otherKeys.length === 0 ? [] : [{ kind: 'notConnection', keys: otherKeys } as const]),
  ];
}
