/** The columns that a person has added to a topic's messages, and what stands in them. */
import { compilePart } from '../../messages/expression.ts';
import type { StoredRecord } from '../../messages/message.ts';
import { pathOf, pathsIn } from '../../messages/partPath.ts';
import { type ColumnsRequest, columnPath } from './recordsRequests.ts';
import type { Memory } from './savedFilters.ts';

export interface ColumnsDependencies {
  readonly memory: Memory;
  /** Asks for a column: one of these paths, or any expression; undefined = none. */
  pickColumn(paths: readonly string[]): Promise<string | undefined>;
}

const mostColumns = 20;
const longestCell = 120;
/** Records that are looked at for fields to offer. */
const examined = 50;

export class RecordColumns {
  readonly #to: ColumnsDependencies;
  #topic = '';
  #paths: readonly string[] = [];
  #read: readonly ((record: StoredRecord) => unknown)[] = [];
  /** Rows are told many times over, and most of them are the same. */
  #cells = new WeakMap<StoredRecord, readonly (string | null)[]>();

  constructor(dependencies: ColumnsDependencies) {
    this.#to = dependencies;
  }

  get paths(): readonly string[] {
    return this.#paths;
  }

  set topic(topic: string) {
    if (topic !== this.#topic) {
      this.#topic = topic;
      const stored = this.#to.memory.get(this.#key);
      this.#take(Array.isArray(stored) ? stored.filter((path) => columnPath.safeParse(path).success) : []);
    }
  }

  cells(record: StoredRecord): readonly (string | null)[] {
    const known = this.#cells.get(record);
    const cells = known ?? this.#read.map((read) => cellText(read(record)));
    if (known === undefined) this.#cells.set(record, cells);
    return cells;
  }

  /** @param records where fields may be found */
  async change(request: ColumnsRequest, records: readonly StoredRecord[]): Promise<void> {
    if (request.type === 'removeColumn') {
      return await this.#keep(this.#paths.filter((path) => path !== request.path));
    }
    const path =
      request.type === 'addColumn'
        ? pathOf(request.names)
        : await this.#to.pickColumn(
            pathsIn(records.slice(-examined)).filter((each) => !this.#paths.includes(each)),
          );
    if (path !== undefined && !this.#paths.includes(path)) {
      await this.#keep([...this.#paths, path].slice(-mostColumns));
    }
  }

  get #key(): string {
    return `eddy.messages.columns.${this.#topic}`;
  }

  async #keep(paths: readonly string[]): Promise<void> {
    this.#take(paths);
    await this.#to.memory.update(this.#key, this.#paths);
  }

  #take(paths: readonly string[]): void {
    const compiled = paths.flatMap((path) => {
      const part = compilePart(path);
      return 'read' in part ? [{ path, read: part.read }] : [];
    });
    this.#paths = compiled.map(({ path }) => path);
    this.#read = compiled.map(({ read }) => read);
    this.#cells = new WeakMap();
  }
}

/** null for what is missing. */
function cellText(value: unknown): string | null {
  if (value === null || value === undefined) {
    return null;
  }
  const text = typeof value === 'object' ? JSON.stringify(value, plain) : String(value);
  return text.slice(0, longestCell).replace(/\s+/g, ' ');
}

function plain(_name: string, value: unknown): unknown {
  return typeof value === 'bigint' ? String(value) : value instanceof Map ? Object.fromEntries(value) : value;
}
