/**
 * The table of clients in docs/clients.md, made of results.json: what each client has shown to work with our
 * cluster. The tests write both, and nobody else does.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

/** The columns of the table. */
export const features = ['Messages', 'Compression', 'Groups', 'Transactions', 'Administration'] as const;

export type Feature = (typeof features)[number];

export interface ClientResult {
  readonly version: string;
  /** By feature, in which ways it works. */
  readonly works: Readonly<Partial<Record<Feature, readonly string[]>>>;
}

type ClientResults = Readonly<Record<string, ClientResult>>;

const resultsFile = join(import.meta.dirname, 'results.json');
export const page = join(import.meta.dirname, '../../../docs/clients.md');
/** The whole table, and only tables have such lines. */
const table = /(^\|.*\n)+/m;

export function readResults(): ClientResults {
  return JSON.parse(readFileSync(resultsFile, 'utf8')) as ClientResults;
}

export function writeResult(client: string, result: ClientResult): void {
  const all = Object.entries({ ...readResults(), [client]: result });
  all.sort(([left], [right]) => left.localeCompare(right, 'en'));
  writeFileSync(resultsFile, `${JSON.stringify(Object.fromEntries(all), undefined, 2)}\n`);
  writeFileSync(page, pageWith(readResults()));
}

/** The page as it is, with the table of these results. */
export function pageWith(results: ClientResults): string {
  return readFileSync(page, 'utf8').replace(table, () => tableOf(results));
}

function tableOf(results: ClientResults): string {
  const rows = Object.entries(results).map(([client, { version, works }]) => [
    client,
    version,
    ...features.map((feature) => cell(works[feature])),
  ]);
  const header = ['client', 'version', ...features.map((feature) => feature.toLowerCase())];
  return [header, header.map(() => '---'), ...rows].map((cells) => `| ${cells.join(' | ')} |\n`).join('');
}

function cell(ways: readonly string[] | undefined): string {
  if (ways === undefined) return '';
  return ways.length === 0 ? 'yes' : ways.join(', ');
}
