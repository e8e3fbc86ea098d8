/** Imports a client's SASL login from the `sasl.*` settings and the login module in `sasl.jaas.config`. */
import { endpointProblem } from '../../../client/auth/tokenEndpoint.ts';
import { type SaslMechanism, saslMechanisms } from '../savedCluster.ts';
import type { ImportedPart, ImportNote } from './clientProperties.ts';
import { type LoginModule, readJaas } from './jaas.ts';
import { findOddity, normalizeKeyword } from './oddValues.ts';
import type { ClientSettings } from './settings.ts';

const mechanismsByModule: Readonly<Record<string, readonly SaslMechanism[]>> = {
  PlainLoginModule: ['PLAIN'],
  ScramLoginModule: ['SCRAM-SHA-256', 'SCRAM-SHA-512'],
  OAuthBearerLoginModule: ['OAUTHBEARER', 'AWS_MSK_IAM'],
  IAMLoginModule: ['AWS_MSK_IAM'],
};

export function importLogin(settings: ClientSettings): ImportedPart {
  // Java's default is Kerberos.
  const mechanismName = settings.get('sasl.mechanism') ?? settings.get('sasl.mechanisms') ?? 'GSSAPI';
  const mechanism = usesIamTokens(settings)
    ? 'AWS_MSK_IAM'
    : saslMechanisms.find((candidate) => candidate === normalizeKeyword(mechanismName));
  const mechanismKeys = ['sasl.mechanism', 'sasl.mechanisms'];
  if (mechanism === undefined) {
    const used = [...mechanismKeys, 'sasl.jaas.config'];
    const key = 'sasl.mechanism';
    return {
      connection: {},
      secrets: {},
      notes: [{ kind: 'mechanism', mechanism: mechanismName, key }],
      used,
    };
  }
  const text = settings.get('sasl.jaas.config');
  const login = text === undefined ? undefined : readJaas(text);
  const matchesMechanism =
    login !== undefined && mechanismsByModule[login.name]?.includes(mechanism) === true;
  // The note contains only the name of the login module, because the JAAS text may contain a password.
  const moduleNotes = text === undefined || matchesMechanism ? [] : [unexpectedModuleNote(login)];
  const options = matchesMechanism ? login.options : new Map<string, string>();
  const part = importMechanism(mechanism, settings, options);
  return {
    ...part,
    notes: [...moduleNotes, ...part.notes, ...suspiciousValueNotes(part, matchesMechanism)],
    used: [...part.used, ...mechanismKeys, 'sasl.jaas.config'],
  };
}

function importMechanism(
  mechanism: SaslMechanism,
  settings: ClientSettings,
  options: ClientSettings,
): ImportedPart {
  switch (mechanism) {
    case 'OAUTHBEARER':
      return importOAuth(settings, options);
    case 'AWS_MSK_IAM':
      return importIam(options);
    default:
      return importPassword(settings, options, mechanism);
  }
}

function unexpectedModuleNote(login: LoginModule | undefined): ImportNote {
  return { kind: 'loginModule', text: login?.name ?? 'sasl.jaas.config', key: 'sasl.jaas.config' };
}

function suspiciousValueNotes(
  { connection, secrets }: ImportedPart,
  isFromJaasConfig: boolean,
): readonly ImportNote[] {
  return Object.entries({ ...connection, ...secrets }).flatMap(([field, value]): ImportNote[] => {
    const valueWarning = typeof value === 'string' ? findOddity(value) : undefined;
    const key = isFromJaasConfig ? 'sasl.jaas.config' : `sasl.${field}`;
    return valueWarning === undefined ? [] : [{ kind: 'odd', field, oddity: valueWarning, key }];
  });
}

function importPassword(
  settings: ClientSettings,
  options: ClientSettings,
  mechanism: SaslMechanism,
): ImportedPart {
  const username = options.get('username') ?? settings.get('sasl.username');
  const password = options.get('password') ?? settings.get('sasl.password');
  const unsupportedOptions = [...options.keys()].filter((name) => name !== 'username' && name !== 'password');
  return {
    connection: { mechanism, ...(username === undefined ? {} : { username }) },
    secrets: password === undefined || password === '' ? {} : { password },
    notes: createUnsupportedNotes(unsupportedOptions.map(optionKey)),
    used: ['sasl.username', 'sasl.password'],
  };
}

const loginHandlerKey = 'sasl.login.callback.handler.class';

/** Amazon MSK also accepts an IAM signature as an OAUTHBEARER token, which is equivalent to AWS_MSK_IAM. */
function usesIamTokens(settings: ClientSettings): boolean {
  return settings.get(loginHandlerKey)?.endsWith('.IAMOAuthBearerLoginCallbackHandler') === true;
}

/**
 * Imports the options of Amazon's Java login module. If they name no AWS profile, the default AWS credentials
 * are used.
 */
function importIam(options: ClientSettings): ImportedPart {
  const awsProfile = options.get('awsProfileName');
  const unsupportedOptions = [...options.keys()].filter((name) => name !== 'awsProfileName');
  return {
    connection: { mechanism: 'AWS_MSK_IAM', ...(awsProfile === undefined ? {} : { awsProfile }) },
    secrets: {},
    notes: createUnsupportedNotes(unsupportedOptions.map(optionKey)),
    used: ['sasl.client.callback.handler.class', loginHandlerKey],
  };
}

/**
 * The names under which each OAuth field can be set: first the login module options (Kafka's and Strimzi's),
 * then the client settings.
 */
const oauthKeysByField = {
  tokenEndpoint: [['oauth.token.endpoint.uri'], ['sasl.oauthbearer.token.endpoint.url']],
  clientId: [
    ['clientId', 'oauth.client.id'],
    ['sasl.oauthbearer.client.credentials.client.id', 'sasl.oauthbearer.client.id'],
  ],
  clientSecret: [
    ['clientSecret', 'oauth.client.secret'],
    ['sasl.oauthbearer.client.credentials.client.secret', 'sasl.oauthbearer.client.secret'],
  ],
  scope: [['scope', 'oauth.scope'], ['sasl.oauthbearer.scope']],
  token: [['oauth.access.token'], []],
} as const;

const urlencodeKey = 'sasl.oauthbearer.header.urlencode';
/** The librdkafka setting, in the format `logicalCluster=lkc-1,identityPoolId=pool-1`. */
const extensionsKey = 'sasl.oauthbearer.extensions';
/** The prefix of SASL extensions in Java, where each extension is an option of the login module. */
const extensionPrefix = 'extension_';
/**
 * Other clients use these settings to select how tokens are fetched. Eddy ignores them, because it fetches
 * tokens itself.
 */
const tokenHandlerKeys = [loginHandlerKey, 'sasl.oauthbearer.method'];

function importOAuth(settings: ClientSettings, options: ClientSettings): ImportedPart {
  const find = (field: keyof typeof oauthKeysByField): string | undefined => {
    const [inOptions, inSettings] = oauthKeysByField[field];
    const values = [
      ...inSettings.map((name) => settings.get(name)),
      ...inOptions.map((name) => options.get(name)),
    ];
    return values.find((value) => value !== undefined && value !== '');
  };
  const endpoint = find('tokenEndpoint');
  const isUsable = endpoint === undefined || endpointProblem(endpoint) === undefined;
  const publicFields = {
    tokenEndpoint: isUsable ? endpoint : undefined,
    clientId: find('clientId'),
    scope: find('scope'),
  };
  const secretFields = { clientSecret: find('clientSecret'), token: find('token') };
  const knownOptions = new Set<string>(Object.values(oauthKeysByField).flatMap(([inOptions]) => inOptions));
  const unsupportedOptions = [...options.keys()].filter(
    (name) => !knownOptions.has(name) && !name.startsWith(extensionPrefix),
  );
  const declaredExtensions = readExtensions(settings, options);
  const extensions = declaredExtensions.filter(isValidExtension);
  const invalidExtensions = declaredExtensions.filter((extension) => !isValidExtension(extension));
  return {
    connection: {
      mechanism: 'OAUTHBEARER',
      ...omitUndefined(publicFields),
      headerUrlencode: normalizeKeyword(settings.get(urlencodeKey) ?? '') === 'TRUE',
      ...(extensions.length === 0
        ? {}
        : { extensions: Object.fromEntries(extensions.map(({ name, value }) => [name, value])) }),
    },
    secrets: omitUndefined(secretFields),
    notes: [
      ...(isUsable ? [] : [{ kind: 'endpoint', text: endpoint } as const]),
      ...createUnsupportedNotes([
        ...unsupportedOptions.map(optionKey),
        ...invalidExtensions.map(({ key }) => key),
      ]),
    ],
    used: [
      ...[...tokenHandlerKeys, urlencodeKey, extensionsKey],
      ...Object.values(oauthKeysByField).flatMap(([, inSettings]) => inSettings),
    ],
  };
}

interface Extension {
  readonly name: string;
  readonly value: string;
  /** The setting that defines the extension. */
  readonly key: string;
}

function readExtensions(settings: ClientSettings, options: ClientSettings): readonly Extension[] {
  const pairs = (settings.get(extensionsKey) ?? '').split(',').flatMap((pair) => pair.trim() || []);
  const inSettings = pairs.map((pair): Extension => {
    const [name = '', ...value] = pair.split('=');
    return { name, value: value.join('='), key: `${extensionsKey}: ${name}` };
  });
  const inOptions = [...options].flatMap(([option, value]): Extension[] =>
    option.startsWith(extensionPrefix)
      ? [{ name: option.slice(extensionPrefix.length), value, key: optionKey(option) }]
      : [],
  );
  return [...inSettings, ...inOptions];
}

/** Checks the syntax of RFC 7628, 3.1. One invalid extension makes the broker reject the whole login. */
function isValidExtension({ name, value }: Extension): boolean {
  return /^[A-Za-z]+$/.test(name) && name !== 'auth' && /^[\x20-\x7e\t\r\n]+$/.test(value);
}

function createUnsupportedNotes(keys: readonly string[]): readonly ImportNote[] {
  return keys.length === 0 ? [] : [{ kind: 'unsupported', keys }];
}

function optionKey(name: string): string {
  return `sasl.jaas.config: ${name}`;
}

function omitUndefined<Values extends Readonly<Record<string, string | undefined>>>(
  values: Values,
): { readonly [Key in keyof Values]?: string } {
  const defined = Object.entries(values).filter(([, value]) => value !== undefined);
  return Object.fromEntries(defined) as { readonly [Key in keyof Values]?: string };
}
