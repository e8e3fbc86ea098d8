/**
 * Evaluates topic names in the context of their files. It lowers the severity of findings in some places,
 * such as documentation. The command line and the editor both use it. It does not read files or search them
 * for names.
 */

import { isTestPath, keptMessagesPath } from '../../base/files/projectPaths.ts';
import { evaluateName, type NameVerdict } from './check.ts';
import type {
  FindingSeverity,
  NameContext,
  NamingConvention,
  NamingFinding,
  TopicOrigin,
} from './convention.ts';
import { isIgnored } from './ignored.ts';
import { isMisspellingOf } from './misspellings.ts';
import { NameIndex } from './nameIndex.ts';
import { SuggestionIndex } from './suggestionIndex.ts';
import { type TopicUsage, usageFindings } from './usage.ts';

/** An occurrence of a topic name. */
export interface UsedName extends TopicUsage {
  readonly name: string;
  /** The file path relative to the folder, with `/` as separator. */
  readonly path: string;
  /** True if the name appears in documentation. */
  readonly mention: boolean;
}

/** The naming rules of a folder. */
export interface LintConfig {
  /** Returns the convention for a file. Files with the same convention must get the same object. */
  readonly conventionFor: (path: string) => NamingConvention;
  readonly baseline: ReadonlySet<string>;
  readonly service: string | undefined;
  readonly originOf?: ((name: string) => TopicOrigin) | undefined;
  /** True if a team config exists. Violations are then reported with their full severity. */
  readonly hasTeamConfig: boolean;
  /** If true, one conforming name enables the convention, however many names violate it. */
  readonly isStrict?: boolean;
  /**
   * True if the project did not use the convention at its previous check. It then starts to use it only when
   * no violation is left, so that fixing one name does not raise the severity of the others.
   */
  readonly isMigrating?: boolean;
}

export interface NameEvaluation {
  readonly verdict: NameVerdict;
  /** The findings, with the most severe first. */
  readonly findings: readonly NamingFinding[];
}

interface StandaloneResult {
  readonly evaluation: NameEvaluation;
  /** True once the name was seen outside of documentation. */
  isCounted: boolean;
}

/** The severities in ascending order. */
const severities: readonly FindingSeverity[] = ['hint', 'information', 'warning', 'error'];

/** A few conforming names show that a project uses the convention only if at most this many violate it. */
const maxViolationsInSmallProject = 20;

export class NameLinter {
  readonly #config: LintConfig;
  readonly #index = new NameIndex();
  readonly #suggestions = new SuggestionIndex((name) => this.#createContext(name));
  /** The numbers of distinct names outside of documentation. */
  #conformingCount = 0;
  #violationCount = 0;
  /** The results of checking each name on its own, by convention. */
  readonly #standaloneResults = new Map<NamingConvention, Map<string, StandaloneResult>>();
  /** Cached results by convention. */
  readonly #cache = new Map<NamingConvention, Map<string, NameEvaluation>>();

  constructor(config: LintConfig) {
    this.#config = config;
  }

  /**
   * True if the project uses the convention. Without a team config, the names decide. One conforming name is
   * not enough in a large project, where it would turn every existing name into a warning.
   */
  get usesConvention(): boolean {
    if (this.#config.hasTeamConfig) return true;
    if (this.#conformingCount === 0) return false;
    if (this.#config.isStrict) return true;
    if (this.#config.isMigrating) return this.#violationCount === 0;
    return this.#violationCount <= Math.max(this.#conformingCount, maxViolationsInSmallProject);
  }

  /** Like `usesConvention`, but undefined if there is neither a team config nor a name that could decide. */
  get conventionUse(): boolean | undefined {
    if (this.usesConvention) return true;
    return this.#violationCount > 0 ? false : undefined;
  }

  /** Registers a name. Add all names before evaluating any of them. */
  add({ name, path, mention }: UsedName): void {
    this.#index.add(name);
    const convention = this.#config.conventionFor(path);
    const results = this.#standaloneResults.get(convention) ?? new Map<string, StandaloneResult>();
    let result = results.get(name);
    if (result === undefined) {
      result = { evaluation: evaluateName(name, convention, this.#createContext(name)), isCounted: false };
      this.#standaloneResults.set(convention, results.set(name, result));
      this.#suggestions.add(name, convention, result.evaluation.findings);
    }
    // A conforming name in documentation does not mean that the project has adopted the convention.
    if (mention || result.isCounted) return;
    result.isCounted = true;
    if (result.evaluation.verdict === 'conforming') this.#conformingCount += 1;
    if (result.evaluation.verdict === 'convention') this.#violationCount += 1;
  }

  evaluate(usedName: UsedName): NameEvaluation {
    const convention = this.#config.conventionFor(usedName.path);
    const cache = this.#cache.get(convention) ?? new Map<string, NameEvaluation>();
    this.#cache.set(convention, cache);
    const maxSeverity = this.#maxSeverity(usedName);
    const key = `${maxSeverity} ${usedName.name}`;
    const evaluation = cache.get(key) ?? this.#evaluate(usedName.name, convention, maxSeverity);
    cache.set(key, evaluation);
    const usageNotes = this.#usageFindings(usedName, convention, evaluation);
    return usageNotes.length === 0
      ? evaluation
      : { ...evaluation, findings: [...evaluation.findings, ...usageNotes] };
  }

  /**
   * Returns the findings about how a topic is used. They are reported even for names in the baseline, which
   * are exempt from the convention.
   */
  #usageFindings(
    usedName: UsedName,
    convention: NamingConvention,
    { verdict }: NameEvaluation,
  ): readonly NamingFinding[] {
    const { name, path, mention } = usedName;
    if (usedName.oneSided === undefined && usedName.configured === undefined) return [];
    const isExempt = mention || isTestPath(path) || verdict === 'illegal' || convention.severity === 'off';
    if (isExempt || isIgnored(name, convention, { service: this.#config.service })) return [];
    return usageFindings(usedName, convention).filter(
      ({ counterpart }) =>
        counterpart === undefined || !isMisspellingOf(counterpart.name, name, this.#config),
    );
  }

  #evaluate(name: string, convention: NamingConvention, maxSeverity: FindingSeverity): NameEvaluation {
    const existing = this.#index.findRelated(name);
    const standalone = existing.length < 2 ? this.#standaloneResults.get(convention)?.get(name) : undefined;
    const { findings, verdict } =
      standalone?.evaluation ?? evaluateName(name, convention, { ...this.#createContext(name), existing });
    const uniqueFindings = this.#suggestions.makeUnique(name, findings, convention);
    if (!this.#config.baseline.has(name)) {
      return { verdict, findings: uniqueFindings.map((finding) => capSeverity(finding, maxSeverity)) };
    }
    const nonConvention = uniqueFindings.filter(({ level }) => level !== 'convention');
    return { verdict: nonConvention.length > 0 ? verdict : 'ignored', findings: nonConvention };
  }

  #createContext(name: string): NameContext {
    const { service, originOf } = this.#config;
    return { service, origin: originOf?.(name), originOf };
  }

  /**
   * Returns the maximum severity of a violation. It is `hint` in documentation. Outside of `.kafka` files, it
   * is `information` until the project uses the convention.
   */
  #maxSeverity({ path, mention }: UsedName): FindingSeverity {
    if (mention) return 'hint';
    if (this.usesConvention) return 'error';
    // A kept message repeats an existing name, so it must not fail a build that passed before.
    if (path.split('/').at(-1) === keptMessagesPath) return 'information';
    return path.endsWith('.kafka') ? 'error' : 'information';
  }
}

export function capSeverity(finding: NamingFinding, maxSeverity: FindingSeverity): NamingFinding {
  if (finding.level !== 'convention') return finding;
  const severity =
    severities[Math.min(severities.indexOf(finding.severity), severities.indexOf(maxSeverity))];
  return { ...finding, severity: severity ?? maxSeverity };
}
