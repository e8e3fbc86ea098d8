/**
 * Recognizes the names that are exempt from the convention: those that frameworks create and those that the
 * team ignores. They are still checked for validity and collisions.
 */
import { matchesPattern } from '../../base/text/wildcard.ts';
import type { NameContext, NamingConvention } from './convention.ts';

const frameworkNames: readonly RegExp[] = [
  // Spring Kafka's retry and dead-letter topics.
  /.-retry(?:-\d+)?$/,
  /.-dlt$/,
  /.\.DLT$/,
  // Kafka Streams' internal topics.
  /.-changelog$/,
  /.-repartition$/,
  // Kafka Connect's storage topics, with any prefix: `my_connect_offsets`, `connect-cluster-status`.
  /(?:^|[._-])connect(?:[._-].+)?[._-](?:configs?|offsets?|status(?:es)?)$/i,
  // MirrorMaker.
  /^mm2-.+\.internal$/,
  /\.checkpoints\.internal$/,
  // Debezium's schema history topics.
  /^(?:schema-?changes|schema-?history|db-?history)(?:[._-]|$)/i,
  /.[._-](?:schema[._-]?(?:changes|history)|db[._-]?history)$/i,
  // The schema registry, Confluent, Kafka itself, Strimzi.
  /^_schemas$/,
  /^_confluent-/,
  /^__/,
  /^strimzi-/,
];

const genericDatabaseWords = 'db|database|dbserver|server|cdc|dbz|debezium';
const databaseProducts = 'mysql|mariadb|postgres|postgresql|pg|oracle|sqlserver|mssql|mongo|mongodb';

/**
 * Debezium's `<prefix>.<schema>.<table>` names, recognized by a default database schema, Oracle's uppercase
 * names or a database-like prefix.
 */
const debeziumNames: readonly RegExp[] = [
  /^[\w-]+(?:\.[\w-]+)?\.(?:public|dbo)\.[\w$]+$/,
  /^[a-z][a-z0-9_-]*\.[A-Z0-9_$]+\.[A-Z0-9_$]+$/,
  new RegExp(
    String.raw`^(?:[\w-]*[_-])?(?:${genericDatabaseWords}|${databaseProducts})\d*\.[\w-]+\.[\w$]+$`,
    'i',
  ),
];

/** Returns true if the name belongs to a framework or matches one of the team's ignore globs. */
export function isIgnored(name: string, convention: NamingConvention, context: NameContext): boolean {
  return (
    context.origin?.isConnectStorage === true ||
    frameworkNames.some((pattern) => pattern.test(name)) ||
    convention.ignore.some((glob) => matchesPattern(glob, name)) ||
    looksLikeDebezium(name, convention, context)
  );
}

/**
 * Returns true if Debezium probably created the name. Teams also use three-part names, so the name must look
 * like a database table. In addition, it must not start with the team's service, types or domains.
 */
function looksLikeDebezium(
  name: string,
  { types, domains }: NamingConvention,
  { service, origin }: NameContext,
): boolean {
  if (!debeziumNames.some((pattern) => pattern.test(name))) return false;
  const [prefix = '', schema = ''] = name.split('.');
  // `public` is also a common visibility segment, so it is no evidence for a topic that the team declares.
  if (schema === 'public' && origin?.isOwn === true) return false;
  return (
    prefix !== service &&
    ![...types, ...domains].some((teamValue) => teamValue === prefix || teamValue === schema)
  );
}
