/**
 * Generates the client table in docs/reference/clients.md from results.json, which records the features that each
 * client was tested with. Only the tests write these files.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

/** The columns of the table. */
export const features = ['Messages', 'Compression', 'Groups', 'Transactions', 'Administration'] as const;

export type Feature = (typeof features)[number];

export interface ClientResult {
  readonly version: string;
  /** The tested variants of each feature. */
  readonly works: Readonly<Partial<Record<Feature, readonly string[]>>>;
}

type ClientResults = Readonly<Record<string, ClientResult>>;

const resultsFile = join(import.meta.dirname, 'results.json');
export const clientsPagePath = join(import.meta.dirname, '../../../docs/reference/clients.md');
/** Matches the whole table. No other lines start with a vertical bar. */
const tablePattern = /(^\|.*\n)+/m;

export function readResults(): ClientResults {
  return JSON.parse(readFileSync(resultsFile, 'utf8')) as ClientResults;
}

export function writeResult(client: string, result: ClientResult): void {
  const all = Object.entries({ ...readResults(), [client]: result });
  all.sort(([left], [right]) => left.localeCompare(right, 'en'));
  writeFileSync(resultsFile, `${JSON.stringify(Object.fromEntries(all), undefined, 2)}\n`);
  writeFileSync(clientsPagePath, renderClientsPage(readResults()));
}

/** Returns the current page with its table generated from the results. */
export function renderClientsPage(results: ClientResults): string {
  return readFileSync(clientsPagePath, 'utf8').replace(tablePattern, () => formatTable(results));
}

function formatTable(results: ClientResults): string {
  const rows = Object.entries(results).map(([client, { version, works }]) => [
    client,
    version,
    ...features.map((feature) => formatCell(works[feature])),
  ]);
  const header = ['client', 'version', ...features.map((feature) => feature.toLowerCase())];
  return [header, header.map(() => '---'), ...rows].map((cells) => `| ${cells.join(' | ')} |\n`).join('');
}

function formatCell(variants: readonly string[] | undefined): string {
  if (variants === undefined) return '';
  return variants.length === 0 ? 'yes' : variants.join(', ');
}
