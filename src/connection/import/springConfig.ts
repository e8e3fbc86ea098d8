/**
 * What Spring Boot's `spring.kafka.*` means to a Kafka client, by profile and by client. Pure.
 */
import { addTo } from '../../base/multimap.ts';
import { isRegistryKey, registryUrlKey } from './importRegistry.ts';
import { writeJaas } from './jaas.ts';
import { normalizeKeyword } from './oddValues.ts';
import { lookUpPlaceholder, resolvePlaceholders } from './placeholders.ts';
import { listProfiles, matchesProfiles, profileCombinations } from './profiles.ts';
import type { ConfigDocument, SettingValue } from './settings.ts';

/** Spring's clients, each with settings of its own over the common ones. */
const roles = ['consumer', 'producer', 'admin', 'streams'] as const;
export type SpringClientRole = (typeof roles)[number];

export interface SpringClient {
  /** undefined = what holds without any profile; several at once are separated by commas. */
  readonly profile: string | undefined;
  /** undefined = the common settings. */
  readonly role: SpringClientRole | undefined;
  /**
   * By Kafka's names, placeholders as they are. Settings of Spring that are none of the connection's keep
   * Spring's names.
   */
  readonly settings: ConfigDocument;
  /** Everything that the file says in this profile: placeholders may refer to it. */
  readonly file: ConfigDocument;
}

export function hasSpringKafkaSettings(documents: readonly ConfigDocument[]): boolean {
  return documents.some((document) => [...document.keys()].some((key) => isSpringKafkaKey(key)));
}

/**
 * Every client that has servers, those that connect in the same way once. The first are those that Spring
 * starts with: of the profiles that the file itself makes active, or without one.
 */
export function findSpringClients(documents: readonly ConfigDocument[]): readonly SpringClient[] {
  const normalized = documents.map(normalizeKeys);
  const profiles = normalized.flatMap((document) => {
    const condition = profileCondition(document) ?? '';
    const together = profileCombinations(condition).filter((combination) => combination.length > 1);
    return [...listProfiles(condition), ...together.map((combination) => combination.join(','))];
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
 * `bootstrapServers`, `bootstrap_servers` and `bootstrapservers` are `bootstrap-servers` (Spring calls it
 * relaxed binding); `a[x.y]` is `a.x.y`.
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
  // Names of Kafka's own and of login options are not Spring's to change.
  const [, springPart = key, kafkaPart = ''] = /^(.*?\.(?:properties|options)\.)(.*)$/i.exec(key) ?? [];
  const kebab = springPart.replaceAll(/([a-z])([A-Z])/g, '$1-$2').replaceAll('_', '-');
  const parts = kebab.toLowerCase().split('.');
  return parts.map((part) => kebabCaseNames.get(part.replaceAll('-', '')) ?? part).join('.') + kafkaPart;
}

const activeKey = 'spring.profiles.active';
const profileKeys = ['spring.config.activate.on-profile', 'spring.profiles'] as const;
const platformKey = 'spring.config.activate.on-cloud-platform';

/** In which profiles a document with normal names holds; undefined = always. */
function profileCondition(document: ConfigDocument): string | undefined {
  const [condition] = profileKeys.flatMap((key) => document.get(key) ?? []);
  return condition?.text;
}

/** The same document, in these profiles only. */
export function restrictToProfiles(condition: string | undefined, document: ConfigDocument): ConfigDocument {
  if (condition === undefined) return document;
  const normalized = normalizeKeys(document);
  const existing = profileCondition(normalized);
  const text = existing === undefined ? condition : `(${condition}) & (${existing})`;
  return new Map([...normalized, [profileKeys[0], { text, where: '' }]]);
}

/** The cloud platform without which a document does not hold: it never does on a developer's machine. */
export function requiredCloudPlatform(document: ConfigDocument): SettingValue | undefined {
  const platform = normalizeKeys(document).get(platformKey);
  return platform === undefined || /^(NONE)?$/.test(normalizeKeyword(platform.text)) ? undefined : platform;
}

/** Other files that a document wants to be read, with the profiles in which it does. */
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

/** What Maven or the environment decides is not known here. */
function activeProfiles(documents: readonly ConfigDocument[]): readonly string[] {
  const active = documents.findLast((document) => document.has(activeKey))?.get(activeKey)?.text ?? '';
  return active.trim() === '' || /[$@]/.test(active) ? [] : [active.replaceAll(/\s/g, '')];
}

/** Later documents say it better. */
function mergeForProfile(documents: readonly ConfigDocument[], profile: string | undefined): ConfigDocument {
  const active = new Set((profile ?? 'default').split(','));
  const matching = documents.filter((document) => matchesProfiles(profileCondition(document) ?? '', active));
  return new Map(matching.flatMap((document) => [...document]));
}

/** Spring's names of what Kafka calls otherwise. */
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

/** Names with dashes by what they are without. */
const kebabCaseNames: ReadonlyMap<string, string> = new Map(
  [...Object.keys(kafkaNames), 'login-module', 'on-profile', 'on-cloud-platform']
    .flatMap((name) => name.split('.'))
    .map((part) => [part.replaceAll('-', ''), part]),
);

function clientSettings(file: ConfigDocument, role: SpringClientRole | undefined): ConfigDocument {
  const common = kafkaSettings(file, prefix);
  const roleSettings = role === undefined ? [] : kafkaSettings(file, `${prefix}${role}.`);
  return new Map([...jaasSettings(file), ...common, ...roleSettings]);
}

/**
 * The registry is often set for consumers or producers only, yet it is that of every client of the same
 * servers.
 */
function withSharedRegistry(settings: ConfigDocument, file: ConfigDocument): ConfigDocument {
  if (settings.has(registryUrlKey)) return settings;
  const servers = (client: ConfigDocument) => client.get('bootstrap.servers')?.text;
  const other = roles
    .map((role) => clientSettings(file, role))
    .find((client) => client.has(registryUrlKey) && servers(client) === servers(settings));
  return new Map([...settings, ...[...(other ?? [])].filter(([key]) => isRegistryKey(key))]);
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

/** `spring.kafka.jaas.*`: the parts of `sasl.jaas.config`. */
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
 * What two clients must have in common to be one cluster seen in the same way: also what a profile gives to a
 * placeholder.
 */
function connectionFingerprint(settings: ConfigDocument, file: ConfigDocument): readonly string[] {
  const known = (name: string) => lookUpPlaceholder(name, { typed: new Map(), environment: {}, file });
  const values = resolvePlaceholders(settings, known, 'spring').settings;
  const relevant = [...settings].filter(
    ([key]) => /^(bootstrap\.servers$|security\.|sasl\.|ssl\.)/.test(key) || isRegistryKey(key),
  );
  return relevant.map(([key, { text }]) => `${key}=${text}=${values.get(key)}`).sort();
}
