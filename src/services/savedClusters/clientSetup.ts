/**
 * Generates ready-to-paste connection settings for Java, Spring Boot, Node.js and Python. It is the reverse
 * of `import/`.
 */

export const setupFormats = ['java', 'spring', 'node', 'python'] as const;
export type SetupFormat = (typeof setupFormats)[number];

export interface ClientAccess {
  readonly bootstrapServers: readonly string[];
  /** Paths of PEM files. `clientFile` holds the client certificate and key, if the cluster requires one. */
  readonly tls?: { readonly caFile: string; readonly clientFile?: string };
  readonly login?: PasswordLogin | TokenLogin;
  /**
   * Used only for Java, whose serializers read it from the client settings. Other languages have a separate
   * registry client.
   */
  readonly schemaRegistryUrl?: string | undefined;
}

interface PasswordLogin {
  readonly mechanism: 'PLAIN' | 'SCRAM-SHA-256' | 'SCRAM-SHA-512';
  readonly username: string;
  readonly password: string;
}

/** The client creates unsigned tokens. */
interface TokenLogin {
  readonly mechanism: 'OAUTHBEARER';
  readonly username: string;
}

export function generateClientSetup(format: SetupFormat, access: ClientAccess): string {
  const lines = writers[format](access);
  return `${lines.join('\n')}\n`;
}

const writers: Readonly<Record<SetupFormat, (access: ClientAccess) => readonly string[]>> = {
  java: (access) => [
    ...javaNotes(access),
    ...javaSettings(access).map(([name, value]) => `${name}=${escapeProperty(value)}`),
  ],
  spring: springLines,
  node: nodeLines,
  python: pythonLines,
};

type Setting = readonly [name: string, value: string];

function securityProtocol({ tls, login }: ClientAccess): string {
  return `${login === undefined ? '' : 'SASL_'}${tls === undefined ? 'PLAINTEXT' : 'SSL'}`;
}

function javaSettings(access: ClientAccess): readonly Setting[] {
  const { bootstrapServers, tls, login, schemaRegistryUrl } = access;
  const clientFile = tls?.clientFile;
  return [
    ['bootstrap.servers', bootstrapServers.join(',')],
    ['security.protocol', securityProtocol(access)],
    ...(login === undefined
      ? []
      : ([
          ['sasl.mechanism', login.mechanism],
          ['sasl.jaas.config', jaasConfig(login)],
        ] as const)),
    ...(tls === undefined
      ? []
      : ([
          ['ssl.truststore.type', 'PEM'],
          ['ssl.truststore.location', tls.caFile],
        ] as const)),
    ...(clientFile === undefined
      ? []
      : ([
          ['ssl.keystore.type', 'PEM'],
          ['ssl.keystore.location', clientFile],
        ] as const)),
    ...(schemaRegistryUrl === undefined ? [] : [['schema.registry.url', schemaRegistryUrl] as const]),
  ];
}

/**
 * Returns a note about Jackson, which OAUTHBEARER needs. Kafka's Java client declares Jackson as an optional
 * dependency, so build tools do not add it automatically.
 */
function javaNotes({ login }: ClientAccess): readonly string[] {
  return login?.mechanism === 'OAUTHBEARER'
    ? ['# OAUTHBEARER needs com.fasterxml.jackson.core:jackson-databind on the class path.']
    : [];
}

function jaasConfig(login: PasswordLogin | TokenLogin): string {
  const module = (name: string, options: string): string =>
    `org.apache.kafka.common.security.${name}LoginModule required ${options};`;
  const user = quoteForJaas(login.username);
  if (login.mechanism === 'OAUTHBEARER')
    return module('oauthbearer.OAuthBearer', `unsecuredLoginStringClaim_sub=${user}`);
  const options = `username=${user} password=${quoteForJaas(login.password)}`;
  return module(login.mechanism === 'PLAIN' ? 'plain.Plain' : 'scram.Scram', options);
}

/**
 * Uses the octal escapes of JAAS for control characters, and for the `$` of `${`. Spring would replace that
 * as a placeholder, and has no escape for it before version 6.2.
 */
function quoteForJaas(text: string): string {
  const toOctal = (character: string): string => `\\${character.charCodeAt(0).toString(8).padStart(3, '0')}`;
  return `"${text.replace(/["\\]/g, '\\$&').replace(/\p{Cc}|\$(?=\{)/gu, toOctal)}"`;
}

/** Escapes non-ASCII characters, because Java reads the file as ISO 8859-1. */
function escapeProperty(text: string): string {
  const escaped = text.replaceAll('\\', '\\\\').replace(/^ /, '\\ ');
  return escaped.replace(
    /[^ -~]/g,
    (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );
}

function springLines(access: ClientAccess): readonly string[] {
  const [servers, ...others] = javaSettings(access);
  return [
    ...javaNotes(access),
    'spring:',
    '  kafka:',
    `    bootstrap-servers: ${servers?.[1]}`,
    '    properties:',
    ...others.map(([name, value]) => `      ${name}: ${/^[\w-]+$/.test(value) ? value : yamlString(value)}`),
  ];
}

function yamlString(text: string): string {
  return `'${text.replaceAll("'", "''")}'`;
}

function nodeLines({ bootstrapServers, tls, login }: ClientAccess): readonly string[] {
  const read = (file: string): string => `readFileSync(${stringLiteral(file)})`;
  const clientFile = tls?.clientFile;
  return [
    ...(tls === undefined ? [] : ["import { readFileSync } from 'node:fs';"]),
    "import { Kafka } from 'kafkajs';",
    '',
    'export const kafka = new Kafka({',
    `  brokers: [${bootstrapServers.map(stringLiteral).join(', ')}],`,
    ...(tls === undefined ? [] : ['  ssl: {', `    ca: ${read(tls.caFile)},`]),
    ...(clientFile === undefined ? [] : [`    cert: ${read(clientFile)},`, `    key: ${read(clientFile)},`]),
    ...(tls === undefined ? [] : ['  },']),
    ...(login === undefined ? [] : nodeLogin(login)),
    '});',
  ];
}

function nodeLogin(login: PasswordLogin | TokenLogin): readonly string[] {
  const username = stringLiteral(login.username);
  if (login.mechanism !== 'OAUTHBEARER')
    return [
      '  sasl: {',
      `    mechanism: ${stringLiteral(login.mechanism.toLowerCase())},`,
      `    username: ${username},`,
      `    password: ${stringLiteral(login.password)},`,
      '  },',
    ];
  return [
    '  sasl: {',
    "    mechanism: 'oauthbearer',",
    '    // A token without a signature that expires in an hour.',
    '    oauthBearerProvider: async () => {',
    "      const encode = (part) => Buffer.from(JSON.stringify(part)).toString('base64url');",
    `      const claims = { sub: ${username}, exp: Math.floor(Date.now() / 1000) + 3600 };`,
    "      return { value: [encode({ alg: 'none' }), encode(claims), ''].join('.') };",
    '    },',
    '  },',
  ];
}

/** Generates librdkafka settings for confluent-kafka. */
function pythonLines(access: ClientAccess): readonly string[] {
  const { bootstrapServers, tls, login } = access;
  const clientFile = tls?.clientFile;
  const settings: readonly Setting[] = [
    ['bootstrap.servers', bootstrapServers.join(',')],
    ['security.protocol', securityProtocol(access)],
    ...(login === undefined ? [] : pythonLogin(login)),
    ...(tls === undefined ? [] : ([['ssl.ca.location', tls.caFile]] as const)),
    ...(clientFile === undefined
      ? []
      : ([
          ['ssl.certificate.location', clientFile],
          ['ssl.key.location', clientFile],
        ] as const)),
  ];
  return ['config = {', ...settings.map(([name, value]) => `    '${name}': ${stringLiteral(value)},`), '}'];
}

function pythonLogin(login: PasswordLogin | TokenLogin): readonly Setting[] {
  const mechanism = ['sasl.mechanism', login.mechanism] as const;
  if (login.mechanism === 'OAUTHBEARER')
    return [
      mechanism,
      ['enable.sasl.oauthbearer.unsecure.jwt', 'true'],
      ['sasl.oauthbearer.config', `principal=${login.username}`],
    ];
  return [mechanism, ['sasl.username', login.username], ['sasl.password', login.password]];
}

/** Returns a single-quoted string that is valid in JavaScript and Python. */
function stringLiteral(text: string): string {
  const escaped = JSON.stringify(text).slice(1, -1).replaceAll('\\"', '"').replaceAll("'", "\\'");
  return `'${escaped}'`;
}
