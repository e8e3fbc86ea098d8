/**
 * What Spring Boot's `spring.kafka.*` means to a Kafka client, by profile and by client. Pure.
 */
import { addTo } from '../../base/multimap.ts';
import { isOfRegistry, registryUrlKey } from './importRegistry.ts';
import { writeJaas } from './jaas.ts';
import { keyword } from './oddValues.ts';
import { lookUp, resolvePlaceholders } from './placeholders.ts';
import { accepts, profilesIn, waysIn } from './profiles.ts';
import type { Document, Written } from './settings.ts';

/** Spring's clients, each with settings of its own over the common ones. */
const roles = ['consumer', 'producer', 'admin', 'streams'] as const;
export type Role = (typeof roles)[number];

export interface SpringClient {
  /** undefined = what holds without any profile; several at once are separated by commas. */
  readonly profile: string | undefined;
  /** undefined = the common settings. */
  readonly role: Role | undefined;
  /**
   * By Kafka's names, placeholders as they are. Settings of Spring that are none of the connection's keep
   * Spring's names.
   */
  readonly settings: Document;
  /** Everything that the file says in this profile: placeholders may refer to it. */
  readonly file: Document;
}

export function isSpring(documents: readonly Document[]): boolean {
  return documents.some((document) => [...document.keys()].some((key) => isKafka(key)));
}

/**
 * Every client that has servers, those that connect in the same way once. The first are those that Spring
 * starts with: of the profiles that the file itself makes active, or without one.
 */
export function springClients(documents: readonly Document[]): readonly SpringClient[] {
  const normal = documents.map(normalNames);
  const profiles = normal.flatMap((document) => {
    const condition = conditionOf(document) ?? '';
    const together = waysIn(condition).filter((way) => way.length > 1);
    return [...profilesIn(condition), ...together.map((way) => way.join(','))];
  });
  const clients = [...new Set([...activeIn(normal), undefined, ...profiles])].flatMap((profile) => {
    const file = inProfile(normal, profile);
    return [undefined, ...roles].map((role): SpringClient => {
      return { profile, role, settings: withSharedRegistry(clientSettings(file, role), file), file };
    });
  });
  const seen = new Set<string>();
  return clients.filter(({ settings, file }) => {
    const key = JSON.stringify(connectionOf(settings, file));
    const isNew = settings.has('bootstrap.servers') && !seen.has(key);
    seen.add(key);
    return isNew;
  });
}

const prefix = 'spring.kafka.';

function isKafka(key: string): boolean {
  return key.toLowerCase().startsWith(prefix);
}

/**
 * `bootstrapServers`, `bootstrap_servers` and `bootstrapservers` are `bootstrap-servers` (Spring calls it
 * relaxed binding); `a[x.y]` is `a.x.y`.
 */
function normalNames(document: Document): Document {
  const lists = new Map<string, Written[]>();
  const normal = new Map<string, Written>();
  for (const [key, value] of document) {
    const name = normalName(key.replaceAll(/\.?\[([^\]\d][^\]]*)\]/g, '.$1'));
    const [, list] = /^(.*)\[\d+\]$/.exec(name) ?? [];
    if (list === undefined) normal.set(name, value);
    else addTo(lists, list, value);
  }
  for (const [key, values] of lists) {
    normal.set(key, { text: values.map(({ text }) => text).join(','), where: values[0]?.where ?? '' });
  }
  return normal;
}

function normalName(key: string): string {
  if (!/^spring\.(kafka|config|profiles)(\.|$)/i.test(key)) return key;
  // Names of Kafka's own and of login options are not Spring's to change.
  const [, springs = key, kafkas = ''] = /^(.*?\.(?:properties|options)\.)(.*)$/i.exec(key) ?? [];
  const kebab = springs.replaceAll(/([a-z])([A-Z])/g, '$1-$2').replaceAll('_', '-');
  const parts = kebab.toLowerCase().split('.');
  return parts.map((part) => dashed.get(part.replaceAll('-', '')) ?? part).join('.') + kafkas;
}

const activeKey = 'spring.profiles.active';
const profileKeys = ['spring.config.activate.on-profile', 'spring.profiles'] as const;
const platformKey = 'spring.config.activate.on-cloud-platform';

/** In which profiles a document with normal names holds; undefined = always. */
function conditionOf(document: Document): string | undefined {
  const [condition] = profileKeys.flatMap((key) => document.get(key) ?? []);
  return condition?.text;
}

/** The same document, in these profiles only. */
export function heldBy(condition: string | undefined, document: Document): Document {
  if (condition === undefined) return document;
  const normal = normalNames(document);
  const own = conditionOf(normal);
  const text = own === undefined ? condition : `(${condition}) & (${own})`;
  return new Map([...normal, [profileKeys[0], { text, where: '' }]]);
}

/** The cloud platform without which a document does not hold: it never does on a developer's machine. */
export function platformOf(document: Document): Written | undefined {
  const platform = normalNames(document).get(platformKey);
  return platform === undefined || /^(NONE)?$/.test(keyword(platform.text)) ? undefined : platform;
}

/** Other files that a document wants to be read, with the profiles in which it does. */
export function importsOf(document: Document): readonly {
  readonly location: string;
  readonly where: string;
  readonly condition: string | undefined;
}[] {
  const normal = normalNames(document);
  const { text = '', where = '' } = normal.get('spring.config.import') ?? {};
  const locations = text.split(/[,;]/).map((location) => location.trim());
  const condition = conditionOf(normal);
  return locations.filter(Boolean).map((location) => ({ location, where, condition }));
}

/** What Maven or the environment decides is not known here. */
function activeIn(documents: readonly Document[]): readonly string[] {
  const active = documents.findLast((document) => document.has(activeKey))?.get(activeKey)?.text ?? '';
  return active.trim() === '' || /[$@]/.test(active) ? [] : [active.replaceAll(/\s/g, '')];
}

/** Later documents say it better. */
function inProfile(documents: readonly Document[], profile: string | undefined): Document {
  const active = new Set((profile ?? 'default').split(','));
  const holding = documents.filter((document) => accepts(conditionOf(document) ?? '', active));
  return new Map(holding.flatMap((document) => [...document]));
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
const dashed: ReadonlyMap<string, string> = new Map(
  [...Object.keys(kafkaNames), 'login-module', 'on-profile', 'on-cloud-platform']
    .flatMap((name) => name.split('.'))
    .map((part) => [part.replaceAll('-', ''), part]),
);

function clientSettings(file: Document, role: Role | undefined): Document {
  const common = kafkaSettings(file, prefix);
  const own = role === undefined ? [] : kafkaSettings(file, `${prefix}${role}.`);
  return new Map([...jaasOf(file), ...common, ...own]);
}

/**
 * The registry is often set for consumers or producers only, yet it is that of every client of the same
 * servers.
 */
function withSharedRegistry(settings: Document, file: Document): Document {
  if (settings.has(registryUrlKey)) return settings;
  const servers = (one: Document) => one.get('bootstrap.servers')?.text;
  const other = roles
    .map((role) => clientSettings(file, role))
    .find((one) => one.has(registryUrlKey) && servers(one) === servers(settings));
  return new Map([...settings, ...[...(other ?? [])].filter(([key]) => isOfRegistry(key))]);
}

function kafkaSettings(file: Document, before: string): Document {
  const settings = new Map<string, Written>();
  for (const [key, value] of file) {
    if (!key.startsWith(before)) continue;
    const name = key.slice(before.length);
    const isOfRole = before === prefix && roles.some((role) => name.startsWith(`${role}.`));
    if (isOfRole || name.startsWith('jaas.')) continue;
    const isKafkas = name.startsWith('properties.');
    settings.set(isKafkas ? name.slice('properties.'.length) : (kafkaNames[name] ?? key), value);
  }
  return settings;
}

/** `spring.kafka.jaas.*`: the parts of `sasl.jaas.config`. */
function jaasOf(file: Document): Document {
  const module = file.get(`${prefix}jaas.login-module`);
  const isEnabled = /^(TRUE|ON|YES|1)$/.test(keyword(file.get(`${prefix}jaas.enabled`)?.text ?? ''));
  if (!isEnabled || module === undefined) return new Map();
  const before = `${prefix}jaas.options.`;
  const options = [...file].flatMap(([key, { text }]): [string, string][] =>
    key.startsWith(before) ? [[key.slice(before.length), text]] : [],
  );
  const text = writeJaas(module.text, new Map(options));
  return new Map([['sasl.jaas.config', { text, where: module.where }]]);
}

/**
 * What two clients must have in common to be one cluster seen in the same way: also what a profile gives to a
 * placeholder.
 */
function connectionOf(settings: Document, file: Document): readonly string[] {
  const known = (name: string) => lookUp(name, { typed: new Map(), environment: {}, file });
  const values = resolvePlaceholders(settings, known, 'spring').settings;
  const concerned = [...settings].filter(
    ([key]) => /^(bootstrap\.servers$|security\.|sasl\.|ssl\.)/.test(key) || isOfRegistry(key),
  );
  return concerned.map(([key, { text }]) => `${key}=${text}=${values.get(key)}`).sort();
}
