/**
 * Translates Spring Boot's `spring.kafka.*` settings to Kafka client properties, for each profile and client.
 */

import {
  expandProfileGroups,
  listProfiles,
  matchesProfiles,
  profileCombinations,
} from '../../../analysis/workspace/settings/profiles.ts';
import { addTo } from '../../../base/collections/multimap.ts';
import { relaxSpelling } from '../../../base/settings/settingKeys.ts';
import { isRegistryKey, registryUrlKey } from './importRegistry.ts';
import { writeJaas } from './jaas.ts';
import { normalizeKeyword } from './oddValues.ts';
import { lookUpPlaceholder, resolvePlaceholders } from './placeholders.ts';
import type { ConfigDocument, SettingValue } from './settings.ts';

/** Spring's clients. Each can override the common settings. */
const roles = ['consumer', 'producer', 'admin', 'streams'] as const;
export type SpringClientRole = (typeof roles)[number];

export interface SpringClient {
  /** The active profiles, separated by commas. Undefined if no profile is active. */
  readonly profile: string | undefined;
  /** Undefined for the common settings. */
  readonly role: SpringClientRole | undefined;
  /**
   * The settings under Kafka's names, with unresolved placeholders. Settings that do not affect the
   * connection keep their Spring names.
   */
  readonly settings: ConfigDocument;
  /** All settings of the file in this profile, which placeholders can refer to. */
  readonly file: ConfigDocument;
}

export function hasSpringKafkaSettings(documents: readonly ConfigDocument[]): boolean {
  return documents.some((document) => [...document.keys()].some((key) => isSpringKafkaKey(key)));
}

/**
 * Returns the clients that have bootstrap servers. Clients with the same connection are listed once. The
 * clients of the file's active profiles come first, followed by the clients without a profile.
 */
export function findSpringClients(documents: readonly ConfigDocument[]): readonly SpringClient[] {
  const normalized = documents.map(normalizeKeys);
  const profiles = normalized.flatMap((document) => {
    const condition = profileCondition(document) ?? '';
    const multiProfileCombinations = profileCombinations(condition).filter(
      (combination) => combination.length > 1,
    );
    return [
      ...listProfiles(condition),
      ...multiProfileCombinations.map((combination) => combination.join(',')),
    ];
  });
  const clients = [...new Set([...activeProfiles(normalized), undefined, ...profiles])].flatMap((profile) => {
    const file = mergeForProfile(normalized, profile);
    return [undefined, ...roles].map((role): SpringClient => {
      return { profile, role, settings: withSharedRegistry(clientSettings(file, role), file), file };
    });
  });
  const seen = new Set<string>();
  return clients.filter(({ settings, file }) => {
    const key = JSON.stringify(connectionFingerprint(settings, file));
    const isNew = settings.has('bootstrap.servers') && !seen.has(key);
    seen.add(key);
    return isNew;
  });
}

const prefix = 'spring.kafka.';

function isSpringKafkaKey(key: string): boolean {
  return key.toLowerCase().startsWith(prefix);
}

/**
 * Applies Spring's relaxed binding: `bootstrapServers`, `bootstrap_servers` and `bootstrapservers` become
 * `bootstrap-servers`, and `a[x.y]` becomes `a.x.y`.
 */
function normalizeKeys(document: ConfigDocument): ConfigDocument {
  const lists = new Map<string, SettingValue[]>();
  const normalized = new Map<string, SettingValue>();
  for (const [key, value] of document) {
    const name = normalizeKey(key.replaceAll(/\.?\[([^\]\d][^\]]*)\]/g, '.$1'));
    const [, list] = /^(.*)\[\d+\]$/.exec(name) ?? [];
    if (list === undefined) normalized.set(name, value);
    else addTo(lists, list, value);
  }
  for (const [key, values] of lists) {
    normalized.set(key, { text: values.map(({ text }) => text).join(','), where: values[0]?.where ?? '' });
  }
  return normalized;
}

function normalizeKey(key: string): string {
  if (!/^spring\.(kafka|config|profiles)(\.|$)/i.test(key)) return key;
  // Relaxed binding does not apply to raw Kafka properties and login options.
  const [, springPart = key, kafkaPart = ''] = /^(.*?\.(?:properties|options)\.)(.*)$/i.exec(key) ?? [];
  const kebab = springPart.replaceAll(/([a-z])([A-Z])/g, '$1-$2').replaceAll('_', '-');
  const parts = kebab.toLowerCase().split('.');
  return parts.map((part) => kebabCaseNames.get(relaxSpelling(part)) ?? part).join('.') + kafkaPart;
}

const activeKey = 'spring.profiles.active';
const profileKeys = ['spring.config.activate.on-profile', 'spring.profiles'] as const;
const platformKey = 'spring.config.activate.on-cloud-platform';

/** Returns the profile condition of a normalized document, or undefined if it is always active. */
function profileCondition(document: ConfigDocument): string | undefined {
  const [condition] = profileKeys.flatMap((key) => document.get(key) ?? []);
  return condition?.text;
}

/** Adds a profile condition to a document. */
export function restrictToProfiles(condition: string | undefined, document: ConfigDocument): ConfigDocument {
  if (condition === undefined) return document;
  const normalized = normalizeKeys(document);
  const existing = profileCondition(normalized);
  const text = existing === undefined ? condition : `(${condition}) & (${existing})`;
  return new Map([...normalized, [profileKeys[0], { text, where: '' }]]);
}

/**
 * Returns the cloud platform that a document requires. Such a document is never active on a developer's
 * machine.
 */
export function requiredCloudPlatform(document: ConfigDocument): SettingValue | undefined {
  const platform = normalizeKeys(document).get(platformKey);
  return platform === undefined || /^(NONE)?$/.test(normalizeKeyword(platform.text)) ? undefined : platform;
}

/** Returns the files that a document imports, with the document's profile condition. */
export function listConfigImports(document: ConfigDocument): readonly {
  readonly location: string;
  readonly where: string;
  readonly condition: string | undefined;
}[] {
  const normalized = normalizeKeys(document);
  const { text = '', where = '' } = normalized.get('spring.config.import') ?? {};
  const locations = text.split(/[,;]/).map((location) => location.trim());
  const condition = profileCondition(normalized);
  return locations.filter(Boolean).map((location) => ({ location, where, condition }));
}

/**
 * Returns the value of `spring.profiles.active`. A value with a placeholder is ignored, because Maven or the
 * environment sets it.
 */
function activeProfiles(documents: readonly ConfigDocument[]): readonly string[] {
  const active = documents.findLast((document) => document.has(activeKey))?.get(activeKey)?.text ?? '';
  return active.trim() === '' || /[$@]/.test(active) ? [] : [active.replaceAll(/\s/g, '')];
}

/** Later documents override earlier ones. */
function mergeForProfile(documents: readonly ConfigDocument[], profile: string | undefined): ConfigDocument {
  const list = (key: string): readonly string[] =>
    documents
      .filter((document) => profileCondition(document) === undefined)
      .flatMap((document) => listProfiles(document.get(normalizeKey(`spring.profiles.${key}`))?.text ?? ''));
  const selected = [...list('include'), ...(profile?.split(',') ?? [])];
  const active = expandProfileGroups(selected, (name) => list(`group.${name}`));
  const matching = documents.filter((document) => matchesProfiles(profileCondition(document) ?? '', active));
  return new Map(matching.flatMap((document) => [...document]));
}

/** Maps Spring's setting names to Kafka's. */
const kafkaNames: Readonly<Record<string, string>> = {
  'bootstrap-servers': 'bootstrap.servers',
  'client-id': 'client.id',
  'security.protocol': 'security.protocol',
  'ssl.trust-store-location': 'ssl.truststore.location',
  'ssl.trust-store-type': 'ssl.truststore.type',
  'ssl.trust-store-password': 'ssl.truststore.password',
  'ssl.trust-store-certificates': 'ssl.truststore.certificates',
  'ssl.key-store-location': 'ssl.keystore.location',
  'ssl.key-store-type': 'ssl.keystore.type',
  'ssl.key-store-password': 'ssl.keystore.password',
  'ssl.key-store-key': 'ssl.keystore.key',
  'ssl.key-store-certificate-chain': 'ssl.keystore.certificate.chain',
  'ssl.key-password': 'ssl.key.password',
  'ssl.protocol': 'ssl.protocol',
};

/** Maps each name without its dashes to its kebab-case form. */
const kebabCaseNames: ReadonlyMap<string, string> = new Map(
  [...Object.keys(kafkaNames), 'login-module', 'on-profile', 'on-cloud-platform']
    .flatMap((name) => name.split('.'))
    .map((part) => [relaxSpelling(part), part]),
);

function clientSettings(file: ConfigDocument, role: SpringClientRole | undefined): ConfigDocument {
  const common = kafkaSettings(file, prefix);
  const roleSettings = role === undefined ? [] : kafkaSettings(file, `${prefix}${role}.`);
  return expandSslBundle(new Map([...jaasSettings(file), ...common, ...roleSettings]), file);
}

/** Maps the settings of a JKS or PKCS12 bundle to Kafka's. */
const bundleNames: Readonly<Record<string, string>> = {
  'truststore.location': 'ssl.truststore.location',
  'truststore.password': 'ssl.truststore.password',
  'keystore.location': 'ssl.keystore.location',
  'keystore.password': 'ssl.keystore.password',
  'key.password': 'ssl.key.password',
};

/** Replaces `ssl.bundle` with the stores of `spring.ssl.bundle.jks.NAME`. Other bundles stay unresolved. */
function expandSslBundle(settings: ConfigDocument, file: ConfigDocument): ConfigDocument {
  const isBundleKey = (key: string): boolean => /^spring\.kafka\.(\w+\.)?ssl\.bundle$/.test(key);
  const name = [...settings].findLast(([key]) => isBundleKey(key))?.[1].text;
  if (name === undefined) return settings;
  const stores = Object.entries(bundleNames).flatMap(([bundleKey, key]): [string, SettingValue][] => {
    const value = file.get(`spring.ssl.bundle.jks.${name}.${bundleKey}`);
    return value === undefined ? [] : [[key, value]];
  });
  return stores.length === 0
    ? settings
    : new Map([...[...settings].filter(([key]) => !isBundleKey(key)), ...stores]);
}

/**
 * Copies the schema registry settings from another client of the same cluster, if this client has none.
 * Applications often configure the registry only for consumers or only for producers.
 */
function withSharedRegistry(settings: ConfigDocument, file: ConfigDocument): ConfigDocument {
  if (settings.has(registryUrlKey)) return settings;
  const servers = (client: ConfigDocument) => client.get('bootstrap.servers')?.text;
  const clientWithRegistry = roles
    .map((role) => clientSettings(file, role))
    .find((client) => client.has(registryUrlKey) && servers(client) === servers(settings));
  return new Map([...settings, ...[...(clientWithRegistry ?? [])].filter(([key]) => isRegistryKey(key))]);
}

function kafkaSettings(file: ConfigDocument, keyPrefix: string): ConfigDocument {
  const settings = new Map<string, SettingValue>();
  for (const [key, value] of file) {
    if (!key.startsWith(keyPrefix)) continue;
    const name = key.slice(keyPrefix.length);
    const isRoleKey = keyPrefix === prefix && roles.some((role) => name.startsWith(`${role}.`));
    if (isRoleKey || name.startsWith('jaas.')) continue;
    const isRawProperty = name.startsWith('properties.');
    settings.set(isRawProperty ? name.slice('properties.'.length) : (kafkaNames[name] ?? key), value);
  }
  return settings;
}

/** Builds `sasl.jaas.config` from `spring.kafka.jaas.*`. */
function jaasSettings(file: ConfigDocument): ConfigDocument {
  const module = file.get(`${prefix}jaas.login-module`);
  const isEnabled = /^(TRUE|ON|YES|1)$/.test(normalizeKeyword(file.get(`${prefix}jaas.enabled`)?.text ?? ''));
  if (!isEnabled || module === undefined) return new Map();
  const keyPrefix = `${prefix}jaas.options.`;
  const options = [...file].flatMap(([key, { text }]): [string, string][] =>
    key.startsWith(keyPrefix) ? [[key.slice(keyPrefix.length), text]] : [],
  );
  const text = writeJaas(module.text, new Map(options));
  return new Map([['sasl.jaas.config', { text, where: module.where }]]);
}

/**
 * Returns the connection settings with their resolved values. Two clients have the same connection if their
 * results are equal.
 */
function connectionFingerprint(settings: ConfigDocument, file: ConfigDocument): readonly string[] {
  const lookUp = (name: string) => lookUpPlaceholder(name, { typed: new Map(), environment: {}, file });
  const values = resolvePlaceholders(settings, lookUp, 'spring').settings;
  const relevant = [...settings].filter(
    ([key]) => /^(bootstrap\.servers$|security\.|sasl\.|ssl\.)/.test(key) || isRegistryKey(key),
  );
  return relevant.map(([key, { text }]) => `${key}=${text}=${values.get(key)}`).sort();
}
