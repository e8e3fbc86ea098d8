/** The custom columns that the user added for a topic, and their cell values. */

import type { UntypedStorage } from '../../../base/storedData/stateStorage.ts';
import type { UserZones } from '../../../base/time/timeZone.ts';
import { compileSelector } from '../../../formats/messages/filter/expression.ts';
import { collectFieldPaths, formatFieldPath } from '../../../formats/messages/filter/fieldPath.ts';
import type { StoredRecord } from '../../../formats/messages/message.ts';
import { type ColumnsRequest, columnPath } from './messagesRequests.ts';

export interface ColumnsDependencies {
  readonly workspaceState: UntypedStorage;
  readonly zones: UserZones;
  /** Prompts for one of these paths or for any expression. Returns undefined if the user cancels. */
  pickColumn(paths: readonly string[]): Promise<string | undefined>;
}

const maxColumns = 20;
const maxCellLength = 120;
/** The number of records that are searched for fields to suggest. */
const sampleSize = 50;

export class RecordColumns {
  readonly #deps: ColumnsDependencies;
  #topic = '';
  #paths: readonly string[] = [];
  #accessors: readonly ((record: StoredRecord) => unknown)[] = [];
  /** Cached because the same rows are posted many times. */
  #cells = new WeakMap<StoredRecord, readonly (string | null)[]>();

  constructor(dependencies: ColumnsDependencies) {
    this.#deps = dependencies;
  }

  get paths(): readonly string[] {
    return this.#paths;
  }

  set topic(topic: string) {
    if (topic !== this.#topic) {
      this.#topic = topic;
      const stored = this.#deps.workspaceState.get(this.#storageKey);
      this.#setPaths(
        Array.isArray(stored) ? stored.filter((path) => columnPath.safeParse(path).success) : [],
      );
    }
  }

  cells(record: StoredRecord): readonly (string | null)[] {
    const cached = this.#cells.get(record);
    const cells = cached ?? this.#accessors.map((read) => formatCell(read(record)));
    if (cached === undefined) this.#cells.set(record, cells);
    return cells;
  }

  /** @param records The records whose fields are suggested. */
  async change(request: ColumnsRequest, records: readonly StoredRecord[]): Promise<void> {
    if (request.type === 'removeColumn') {
      return await this.#save(this.#paths.filter((path) => path !== request.path));
    }
    const path =
      request.type === 'addColumn'
        ? formatFieldPath(request.names)
        : await this.#deps.pickColumn(
            collectFieldPaths(records.slice(-sampleSize)).filter(
              (candidate) => !this.#paths.includes(candidate),
            ),
          );
    if (path !== undefined && !this.#paths.includes(path)) {
      await this.#save([...this.#paths, path].slice(-maxColumns));
    }
  }

  get #storageKey(): string {
    return `eddy.messages.columns.${this.#topic}`;
  }

  async #save(paths: readonly string[]): Promise<void> {
    this.#setPaths(paths);
    await this.#deps.workspaceState.update(this.#storageKey, this.#paths);
  }

  #setPaths(paths: readonly string[]): void {
    const compiled = paths.flatMap((path) => {
      const selector = compileSelector(path, this.#deps.zones.getLocalZone());
      return 'read' in selector ? [{ path, read: selector.read }] : [];
    });
    this.#paths = compiled.map(({ path }) => path);
    this.#accessors = compiled.map(({ read }) => read);
    this.#cells = new WeakMap();
  }
}

/** Formats a value for a cell. Returns null for a missing value. */
function formatCell(value: unknown): string | null {
  if (value === null || value === undefined) {
    return null;
  }
  const text = typeof value === 'object' ? JSON.stringify(value, jsonReplacer) : String(value);
  return text.slice(0, maxCellLength).replace(/\s+/g, ' ');
}

function jsonReplacer(_name: string, value: unknown): unknown {
  return typeof value === 'bigint' ? String(value) : value instanceof Map ? Object.fromEntries(value) : value;
}
