/** Imports the brokers' SASL users, and reports the security settings that Eddy does not take over. */
import { unquote } from '../../savedClusters/import/jaas.ts';
import { isSasl } from './describeAddresses.ts';
import { harmless } from './harmless.ts';
import { listMountedFiles, readMountedFile } from './mountedFiles.ts';
import type { ImportNotes, ProjectFolder } from './projectFolder.ts';
import { readBrokerListeners } from './serviceListeners.ts';
import type { ClassifiedService } from './serviceRoles.ts';
import { unknownText } from './variables.ts';

type Login = readonly [user: string, password: string];

const maxUsers = 100;
/** An entry of PlainLoginModule. A shell script can escape its quotes. The password is optional. */
const jaasUser =
  /\buser_([\w.@-]{1,100}) ?= ?(?=\\?")(?:(?:("(?:\\.|[^"\\\n]){0,200}")|\\"([^"\\\n]{0,200})\\")(?=[\s;'"\\]|$))?/g;
const scramUser = /\[name=([\w.@-]{1,100}),password=([^\]\n]{0,200})\]/g;

/**
 * Returns the passwords by user name. The cluster file is checked in, so it gets only the passwords that are
 * written in a Compose file or a mounted file, and none from `.env`, `env_file` or an ignored file.
 */
export function importSecurity(
  brokers: readonly ClassifiedService[],
  project: ProjectFolder,
  ignoredFiles: ReadonlySet<string>,
  notes: ImportNotes,
): Readonly<Record<string, string>> {
  const [broker] = brokers;
  if (broker === undefined) return {};
  const listeners = readBrokerListeners(broker);
  const listPorts = (isIncluded: (protocol: string) => boolean) =>
    listeners
      .filter(({ protocol }) => isIncluded(protocol))
      .map(({ port }) => port)
      .join(', ');
  const [tlsPorts, saslPorts] = [listPorts((protocol) => protocol.endsWith('SSL')), listPorts(isSasl)];
  if (tlsPorts !== '')
    notes.add((l10n) =>
      l10n.t(
        '{0}: clients with TLS will fail, because Eddy does not use it on port {1}. Turn off TLS in those clients.',
        broker.name,
        tlsPorts,
      ),
    );
  if (saslPorts === '') return {};
  const logins = brokers.flatMap((service) => listLogins(service, project, ignoredFiles)).slice(0, maxUsers);
  const users = new Map(logins.filter(([user, password]) => isKnown(user) && isKnown(password)));
  const missing = [...new Set(logins.map(([user]) => user))].filter((user) => !users.has(user));
  const mechanisms = [...broker.configs].filter(([name]) => name.endsWith('sasl.enabled.mechanisms')).join();
  if (users.size === 0 || missing.length > 0)
    notes.add((l10n) =>
      l10n.t(
        '{0}: SASL logins on port {1} will fail until you add their passwords to "users" in the cluster file.',
        broker.name,
        missing.length > 0 ? `${saslPorts} (${missing.join(', ')})` : saslPorts,
      ),
    );
  else if (/SCRAM/i.test(mechanisms))
    notes.add((l10n) =>
      l10n.t(
        '{0}: only these users can log in: {1}. Add other SCRAM users to "users" in the cluster file.',
        broker.name,
        [...users.keys()].join(', '),
      ),
    );
  if (users.size > 0)
    notes.add(harmless((l10n) => l10n.t('{0}: its SASL passwords were copied to "users".', broker.name)));
  if (/GSSAPI|OAUTHBEARER/i.test(mechanisms))
    notes.add((l10n) =>
      l10n.t(
        '{0}: logins with Kerberos or OAuth will fail. Use PLAIN or SCRAM with "users" in the cluster file.',
        broker.name,
      ),
    );
  return Object.fromEntries(users);
}

/** A `$` is a reference that the container resolves. */
const isKnown = (text: string) => text !== '' && !text.includes(unknownText) && !text.includes('$');

function listLogins(
  broker: ClassifiedService,
  project: ProjectFolder,
  ignoredFiles: ReadonlySet<string>,
): readonly Login[] {
  const match = (texts: readonly string[]) =>
    texts.flatMap((text) => [
      ...listJaasLogins(text),
      ...Array.from(text.matchAll(scramUser), ([, user = '', password = '']): Login => [user, password]),
    ]);
  // Commands have the values from `.env` filled in, so only their user names are safe to use.
  const secret = broker.commands.flat();
  const written = [...broker.literalEnvironment.values()];
  for (const path of listMountedFiles(broker, project))
    (ignoredFiles.has(path) ? secret : written).push(readMountedFile(path, project));
  const withoutPasswords = match(secret).map(([user]): Login => [user, unknownText]);
  return [...match(written), ...withoutPasswords, ...listBitnamiLogins(broker)];
}

function listJaasLogins(text: string): readonly Login[] {
  const isJaasFile = /\bKafkaServer\s*\{/.test(text);
  return Array.from(text.matchAll(jaasUser), ([, user = '', quoted, plain]): Login => {
    if (quoted === undefined) return [user, plain ?? unknownText];
    // Outside a JAAS file, a shell or a properties file may consume one level of backslashes.
    const isAmbiguous = !isJaasFile && /\\[^"]/.test(quoted);
    return [user, isAmbiguous ? unknownText : unquote(quoted)];
  });
}

function listBitnamiLogins({ environment, literalEnvironment }: ClassifiedService): readonly Login[] {
  const passwords = literalEnvironment.get('KAFKA_CLIENT_PASSWORDS')?.split(/[,;]/) ?? [];
  const users = environment.get('KAFKA_CLIENT_USERS')?.split(/[,;]/) ?? [];
  return users.map((user, index) => [user.trim(), passwords[index]?.trim() ?? unknownText]);
}
