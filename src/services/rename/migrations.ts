/** Recognizes versioned database migrations. Flyway and Liquibase reject one whose checksum has changed. */
import type { NameMatch } from './findNameMatches.ts';
import { readSurroundings } from './renamePlan.ts';

const migrationPaths: readonly RegExp[] = [
  /(?:^|\/)[VB]\d[\d._]*__[^/]*\.sql$/,
  /(?:^|\/)(?:db|liquibase)\/changelog\/.*\.(?:sql|xml|ya?ml|json)$/,
  /(?:^|\/)migrations?\/\d.*\.sql$/,
];

/** Patterns for the text before a stored value. */
const valueStarts: readonly RegExp[] = [
  /'$/,
  // Liquibase's attributes and elements.
  /value"?[:=] *"?(?:[\w.-]+, *)*$|>$/i,
  // JSON in a string of several lines, and MySQL's strings.
  /(?:": *\[?|= |\bdefault |\bvalues\b.*)"$/i,
];

export function isMigrationPath(path: string): boolean {
  return migrationPaths.some((pattern) => pattern.test(path));
}

/** Returns false for comments, and for the names of tables and columns. */
export function mayStoreTopic({ edit, kind, isProse }: NameMatch): boolean {
  if (isProse) return false;
  if (kind === 'topic' || /[.-]/.test(edit.oldName)) return true;
  const { before } = readSurroundings(edit);
  if (/topic/i.test(before)) return true;
  const isInSqlString = before.split("'").length % 2 === 0;
  return isInSqlString || valueStarts.some((pattern) => pattern.test(before));
}
