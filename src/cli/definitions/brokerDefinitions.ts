/** Defines `broker` and `token`. */
import { choice, flag, list, text } from '../../base/process/optionTable.ts';
import { controlCommandHelp } from '../../cluster/server/requests/controlCommands.ts';
import type { CommandDefinition } from './commandDefinition.ts';
import { startOptions } from './execDefinition.ts';
import { defaultUiPort } from './toolDefinitions.ts';

export const tokenOptions = {
  'token-keys': {
    ...list('FILE', 'keys that verify signatures: a JWKS, or a public key or certificate (PEM)'),
    heading: 'Tokens, with --sasl oauthbearer. Without keys or a secret, only unsigned tokens are accepted.',
  },
  'token-secret': list('SECRET', 'shared secret that verifies signatures'),
  'token-issuer': text('NAME', 'required issuer (iss)'),
  'token-audience': list('NAME', 'required audience (aud); one match is enough'),
  'token-scope': list('SCOPE', 'required scope; all of them must match'),
  'token-principal-claim': text('CLAIM', 'claim that contains the user', { fallback: 'sub' }),
  'token-scope-claim': text('CLAIM', 'claim that contains the scopes', { fallback: 'scope' }),
};

export const securityOptions = {
  tls: {
    ...text('CERT,KEY', 'enable TLS with this certificate and private key (PEM)'),
    heading: 'Security:',
  },
  'tls-client-ca': text('CA', 'with --tls: require client certificates signed by this CA'),
  sasl: choice(['plain', 'scram-sha-256', 'scram-sha-512', 'oauthbearer'], 'require a login', {
    multiple: true,
  }),
  user: list('name:password', 'with --sasl: a user who can log in with a password'),
  'max-reauth-ms': text('MS', 'with --sasl: time until clients must authenticate again', {
    fallback: '0 (never)',
  }),
  authorizer: flag('enforce ACLs: deny everything that no ACL allows'),
  'super-user': list('NAME', 'with --authorizer: a user with all permissions'),
  'allow-everyone-if-no-acl-found': flag(
    'with --authorizer: allow all users to access resources without ACLs',
  ),
  ...tokenOptions,
};

export const brokerDefinition = {
  summary: 'start a Kafka cluster on 127.0.0.1',
  usage: '[options]',
  description:
    'Starts a Kafka cluster on 127.0.0.1, and prints "ready 127.0.0.1:9092,..." when clients can connect.',
  options: {
    ...startOptions,
    port: text('PORT', 'port of the first broker; the others use the next ports; 0 uses free ports', {
      fallback: '9092',
    }),
    dev: flag('as in the editor: --fast-rejoin, and a client in a debugger does not time out'),
    'hold-paused-clients': flag(
      'for debugging: connected but silent clients never time out; hides slow handlers',
    ),
    'data-dir': text('DIR', 'store data in this directory, and reuse it at the next start', {
      fallback: 'in memory',
    }),
    'disk-limit': text(
      'MIB',
      'limit for the messages in files. Replicas count once, so three replicas need three times this space. With 0, a temporary cluster writes no files',
      { fallback: '10240' },
    ),
    flush: choice(
      ['os', 'always'],
      'with --data-dir: os survives a process crash; always also survives a power failure',
      { fallback: 'os' },
    ),
    'restore-strays': flag('with --data-dir: recreate the topics of directories that were marked as stray'),
    'allow-deletion': flag(
      "with --data-dir: apply the cluster file's changes that can delete stored messages",
    ),
    'enforce-naming': flag('reject new topics whose names break the default naming convention'),
    'schema-registry': text('PORT', 'also run a schema registry, usually on 8081; 0 uses a free port'),
    advertise: text('HOST', 'host name that brokers advertise to clients', { fallback: '127.0.0.1' }),
    'stop-with-stdin': flag(
      'stop when standard input closes, so that the cluster ends with its parent process',
    ),
    ui: flag('also serve the dashboard, print "ui http://...", and open it in the browser'),
    'ui-port': text('PORT', "with --ui: the dashboard's port; 0 uses a free port", {
      fallback: defaultUiPort,
    }),
    'ui-origin': text('URL', 'with --ui: also accept this address of a reverse proxy'),
    'no-open': flag('with --ui: do not open the browser'),
    ...securityOptions,
  },
  notes: `Commands on standard input:\n${controlCommandHelp.trimEnd()}`,
  examples: ['--topic orders:3', '--brokers 1 --data-dir .kafka-data --schema-registry 8081'],
} satisfies CommandDefinition;

export const tokenDefinition = {
  summary: 'create a JSON Web Token for OAUTHBEARER tests',
  usage: '--user NAME [options]',
  description: 'Prints a JSON Web Token, for testing clients that log in with OAUTHBEARER.',
  options: {
    user: text('NAME', 'subject of the token (sub)'),
    secret: text('SECRET', 'sign with this secret (HS256)'),
    key: text('FILE', 'sign with this private key (PEM); without a secret or key, the token is unsigned'),
    'key-id': text('ID', 'ID of the key in a JWKS (kid)'),
    issuer: text('NAME', 'issuer (iss)'),
    audience: list('NAME', 'audience (aud)'),
    scope: list('SCOPE', 'scope'),
    claim: list('name=value', 'any other claim, as JSON or text'),
    lifetime: text('SECONDS', 'time until it expires; --lifetime=-60 is already expired', {
      default: '3600',
    }),
  },
  examples: ['--user anna --secret test --audience kafka'],
} satisfies CommandDefinition;
