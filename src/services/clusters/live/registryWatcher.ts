/**
 * Caches the selected cluster's schema registry for the tree. The registry is not polled. It is read once per
 * connection, when the topic `_schemas` grows, and on request.
 */
import { hasElapsed } from '../../../base/time/clock.ts';
import { inBackground } from '../../../client/connection/inBackground.ts';
import {
  type RegistryAdmin,
  RegistryError,
  type SubjectVersion,
} from '../../../client/schemas/registryService.ts';

export interface RegistrySnapshot {
  readonly url: string;
  /** Undefined until the first read. It is retained while the registry does not respond. */
  readonly list?: SubjectList;
  readonly failure?: Error | undefined;
  readonly details: ReadonlyMap<string, SubjectDetail | Error>;
}

interface SubjectList {
  readonly subjects: readonly string[];
  /** The soft-deleted subjects. */
  readonly deleted: readonly string[];
  /** The default compatibility level. */
  readonly level: string | undefined;
}

export interface SubjectDetail {
  /** Newest first. */
  readonly versions: readonly VersionSnapshot[];
  /** The subject's own compatibility level, if it has one. */
  readonly level: string | undefined;
}

export interface VersionSnapshot {
  readonly version: number;
  readonly isDeleted: boolean;
  /** Loaded only for the newest versions. */
  readonly schema: SubjectVersion | undefined;
}

export const schemasTopic = '_schemas';

/** Each subject and schema costs extra requests, and hosted registries have rate limits. */
const maxPrefetchedSubjects = 20;
const maxSchemasPerSubject = 20;
/** The time before an unreachable registry is tried again. */
const retryDelayMs = 10_000;

export class RegistryWatcher {
  readonly #onChange: () => void;
  /**
   * The subjects whose tree rows are expanded. `undefined` represents their parent row, "Schemas". The rows
   * stay expanded when the connection changes.
   */
  readonly #expanded = new Set<string | undefined>();
  #registry: RegistryAdmin | undefined;
  #snapshot: RegistrySnapshot | undefined;
  /** The latest refresh. The results of earlier ones are dropped. */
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

  /**
   * Refreshes on first use, after `_schemas` has changed, or to retry an unreachable registry.
   * @param endOffset the end offset of `_schemas`, if the cluster has that topic
   */
  async refreshIfNeeded(endOffset: number | undefined, now = Date.now()): Promise<void> {
    const lastRefresh = this.#lastRefresh;
    if (lastRefresh?.isDone === false) return;
    const failure = this.#snapshot?.failure;
    const isUnreachable = failure instanceof RegistryError && failure.failure === 'unreachable';
    const isDue =
      lastRefresh === undefined ||
      endOffset !== this.#endOffset ||
      (isUnreachable && hasElapsed(retryDelayMs, lastRefresh.at, now));
    this.#endOffset = endOffset;
    if (isDue) await inBackground(() => this.refresh());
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

  /**
   * Marks a row as expanded, so that its details are loaded from now on. Without a subject, it marks the
   * Schemas row.
   */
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
      // If the row was expanded in the meantime, a request for more versions is in flight, so this result is
      // dropped.
      if (isExpanded === this.#expanded.has(subject))
        this.#update({ details: new Map(this.#snapshot?.details).set(subject, detail) });
    }
  }

  #update(change: Partial<RegistrySnapshot>): void {
    this.#snapshot &&= { ...this.#snapshot, ...change };
    this.#onChange();
  }
}

/**
 * Reads the subjects. Ignores errors from reading the compatibility level and the deleted subjects, because
 * many accounts have permission to read only the schemas.
 */
async function readList(registry: RegistryAdmin): Promise<SubjectList> {
  const subjects = await registry.subjects();
  const [allSubjects, level] = await Promise.all([
    registry.subjects(true).catch(() => []),
    registry.level().catch(() => undefined),
  ]);
  // List again, so that a subject registered between the two requests is not reported as deleted.
  const activeSubjects = new Set(allSubjects.length > subjects.length ? await registry.subjects() : subjects);
  return {
    subjects: [...activeSubjects].sort(),
    deleted: allSubjects.filter((subject) => !activeSubjects.has(subject)).sort(),
    level,
  };
}

async function readDetail(
  registry: RegistryAdmin,
  subject: string,
  maxSchemas: number,
): Promise<SubjectDetail> {
  const [allVersions, level] = await Promise.all([
    registry.versions(subject, true).catch(() => []),
    registry.level(subject).catch(() => undefined),
  ]);
  const activeVersions = (await registry.versions(subject)).toSorted(newestFirst);
  const schemas = await Promise.all(
    activeVersions.slice(0, maxSchemas).map((version) => registry.version(subject, version)),
  );
  const versions = [...new Set([...activeVersions, ...allVersions])].sort(newestFirst).map((version) => ({
    version,
    isDeleted: !activeVersions.includes(version),
    schema: schemas.find((schema) => schema?.version === version),
  }));
  return { versions, level };
}

function newestFirst(a: number, b: number): number {
  return b - a;
}
