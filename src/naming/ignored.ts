/**
 * Names the convention says nothing about: those that frameworks make by themselves, and those the team
 * has excused. Kafka's own rule and collisions hold for them all the same.
 */
import type { NameContext, NamingConvention } from './convention.ts';

const frameworkNames: readonly RegExp[] = [
  // Spring Kafka's retry and dead-letter topics.
  /.-retry(?:-\d+)?$/,
  /.-dlt$/,
  /.\.DLT$/,
  // Kafka Streams' internal topics.
  /.-changelog$/,
  /.-repartition$/,
  // What Kafka Connect stores, with any prefix: `my_connect_offsets`, `connect-cluster-status`.
  /(?:^|[._-])connect(?:[._-].+)?[._-](?:configs?|offsets?|status(?:es)?)$/i,
  // MirrorMaker.
  /^mm2-.+\.internal$/,
  /\.checkpoints\.internal$/,
  // The history of a database's schema that Debezium keeps.
  /^(?:schema-?changes|schema-?history|db-?history)(?:[._-]|$)/i,
  /.[._-](?:schema[._-]?(?:changes|history)|db[._-]?history)$/i,
  // The schema registry, Confluent, Kafka itself, Strimzi.
  /^_schemas$/,
  /^_confluent-/,
  /^__/,
  /^strimzi-/,
];

/**
 * `<prefix>.<schema>.<table>` with a schema that databases have from the start, Oracle's capitals, or a
 * database's prefix.
 */
const debeziumNames: readonly RegExp[] = [
  /^[\w-]+(?:\.[\w-]+)?\.(?:public|dbo)\.[\w$]+$/,
  /^[a-z][a-z0-9_-]*\.[A-Z0-9_$]+\.[A-Z0-9_$]+$/,
  /^(?:[\w-]*[_-])?(?:db|database|dbserver|server|cdc|dbz|debezium|mysql|mariadb|postgres|postgresql|pg|oracle|sqlserver|mssql|mongo|mongodb)\d*\.[\w-]+\.[\w$]+$/i,
];

/** True when no convention finding is due: a framework's name, or one the team's globs excuse. */
export function isIgnored(name: string, convention: NamingConvention, context: NameContext): boolean {
  return (
    frameworkNames.some((pattern) => pattern.test(name)) ||
    convention.ignore.some((glob) => globPattern(glob).test(name)) ||
    looksLikeDebezium(name, convention, context)
  );
}

/**
 * Teams, too, have names of three parts: without a sign of a database, or with a part that the team uses,
 * they are its own.
 */
function looksLikeDebezium(
  name: string,
  { types, domains }: NamingConvention,
  { service }: NameContext,
): boolean {
  if (!debeziumNames.some((pattern) => pattern.test(name))) return false;
  const [prefix = '', schema = ''] = name.split('.');
  return (
    prefix !== service &&
    ![...types, ...domains].some((teamValue) => teamValue === prefix || teamValue === schema)
  );
}

function globPattern(glob: string): RegExp {
  const source = glob
    .replace(/[.+^${}()|[\]\\]/g, '\\$&')
    .replaceAll('*', '.*')
    .replaceAll('?', '.');
  return new RegExp(`^${source}$`);
}
