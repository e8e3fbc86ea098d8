/**
 * What the tree knows of the selected cluster's schema registry. The registry is not polled: it is read once
 * for each connection, when its topic `_schemas` has grown, and on request. It knows no VS Code.
 */
import {
  type RegistryAdmin,
  RegistryError,
  type SubjectVersion,
} from '../../client/schemas/registryService.ts';

export interface RegistrySnapshot {
  readonly url: string;
  /** Undefined until it was read; it stays while the registry does not answer. */
  readonly list?: SubjectList;
  readonly failure?: Error | undefined;
  readonly details: ReadonlyMap<string, SubjectDetail | Error>;
}

interface SubjectList {
  readonly subjects: readonly string[];
  /** Softly. */
  readonly deleted: readonly string[];
  /** The default compatibility level. */
  readonly level: string | undefined;
}

export interface SubjectDetail {
  /** The newest first. */
  readonly versions: readonly VersionSnapshot[];
  /** Its own compatibility level. */
  readonly level: string | undefined;
}

export interface VersionSnapshot {
  readonly version: number;
  readonly isDeleted: boolean;
  /** Of the newest versions only. */
  readonly schema: SubjectVersion | undefined;
}

export const schemasTopic = '_schemas';

/** Each takes requests of its own, and hosted registries limit their rate. */
const maxPrefetchedSubjects = 20;
const maxSchemasPerSubject = 20;
/** Milliseconds until a registry that could not be reached is tried again. */
const retryDelayMs = 10_000;

export class RegistryWatcher {
  readonly #onChange: () => void;
  /** Rows stay open when the connection changes; undefined is the list itself. */
  readonly #expanded = new Set<string | undefined>();
  #registry: RegistryAdmin | undefined;
  #snapshot: RegistrySnapshot | undefined;
  /** The newest reading: what an older one brings is dropped. */
  #lastRefresh: { isDone: boolean; readonly at: number } | undefined;
  #endOffset: number | undefined;

  constructor(onChange: () => void) {
    this.#onChange = onChange;
  }

  get snapshot(): RegistrySnapshot | undefined {
    return this.#snapshot;
  }

  connect(registry: RegistryAdmin | undefined): void {
    if (registry === this.#registry) return;
    this.#registry = registry;
    this.#snapshot = registry && { url: registry.url, details: new Map() };
    this.#lastRefresh = undefined;
  }

  /** Reads if there is a reason to. @param endOffset of `_schemas`, where the cluster has that topic */
  async refreshIfNeeded(endOffset: number | undefined, now = Date.now()): Promise<void> {
    const last = this.#lastRefresh;
    if (last?.isDone === false) return;
    const failure = this.#snapshot?.failure;
    const isUnreachable = failure instanceof RegistryError && failure.failure === 'unreachable';
    const isDue =
      last === undefined || endOffset !== this.#endOffset || (isUnreachable && now - last.at >= retryDelayMs);
    this.#endOffset = endOffset;
    if (isDue) await this.refresh();
  }

  async refresh(): Promise<void> {
    if (this.#registry === undefined) return;
    const refresh = { isDone: false, at: Date.now() };
    this.#lastRefresh = refresh;
    const list = await readList(this.#registry).catch((error: Error) => error);
    if (refresh !== this.#lastRefresh) return;
    if (list instanceof Error) this.#update({ failure: list });
    else {
      const subjects = this.#selectSubjects(list);
      const details = new Map(
        [...(this.#snapshot?.details ?? [])].filter(([subject]) => subjects.includes(subject)),
      );
      this.#update({ list, details, failure: undefined });
      await this.#readDetails(subjects);
    }
    refresh.isDone = true;
  }

  /** The row of a subject is open, or that of the list: from now on it is read. */
  async expand(subject?: string): Promise<void> {
    if (this.#expanded.has(subject)) return;
    this.#expanded.add(subject);
    await (subject === undefined ? this.refresh() : this.#readDetails([subject]));
  }

  #selectSubjects({ subjects }: SubjectList): readonly string[] {
    const prefetchesAll = this.#expanded.has(undefined) && subjects.length <= maxPrefetchedSubjects;
    return subjects.filter((subject) => prefetchesAll || this.#expanded.has(subject));
  }

  async #readDetails(subjects: readonly string[]): Promise<void> {
    const [registry, refresh] = [this.#registry, this.#lastRefresh];
    if (registry === undefined) return;
    for (const subject of subjects) {
      const isExpanded = this.#expanded.has(subject);
      const detail = await readDetail(registry, subject, isExpanded ? maxSchemasPerSubject : 1).catch(
        (error: Error) => error,
      );
      if (refresh !== this.#lastRefresh) return;
      // Opened since: more of it is on its way.
      if (isExpanded === this.#expanded.has(subject))
        this.#update({ details: new Map(this.#snapshot?.details).set(subject, detail) });
    }
  }

  #update(change: Partial<RegistrySnapshot>): void {
    this.#snapshot &&= { ...this.#snapshot, ...change };
    this.#onChange();
  }
}

/** Many a login may read schemas, but no levels and nothing deleted. */
async function readList(registry: RegistryAdmin): Promise<SubjectList> {
  const subjects = await registry.subjects();
  const [all, level] = await Promise.all([
    registry.subjects(true).catch(() => []),
    registry.level().catch(() => undefined),
  ]);
  // One that was registered between the two requests is not deleted.
  const present = new Set(all.length > subjects.length ? await registry.subjects() : subjects);
  return {
    subjects: [...present].sort(),
    deleted: all.filter((subject) => !present.has(subject)).sort(),
    level,
  };
}

async function readDetail(
  registry: RegistryAdmin,
  subject: string,
  maxSchemas: number,
): Promise<SubjectDetail> {
  const [all, level] = await Promise.all([
    registry.versions(subject, true).catch(() => []),
    registry.level(subject).catch(() => undefined),
  ]);
  const present = (await registry.versions(subject)).toSorted(newestFirst);
  const schemas = await Promise.all(
    present.slice(0, maxSchemas).map((version) => registry.version(subject, version)),
  );
  const versions = [...new Set([...present, ...all])].sort(newestFirst).map((version) => ({
    version,
    isDeleted: !present.includes(version),
    schema: schemas.find((schema) => schema?.version === version),
  }));
  return { versions, level };
}

function newestFirst(a: number, b: number): number {
  return b - a;
}
