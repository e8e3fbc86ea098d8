/**
 * The judgement of names where they stand: `check`'s findings, as loud as the place deserves. The same for a
 * folder on the command line and for files in the editor. It finds no names and reads no files.
 */
import { evaluateName, type NameVerdict } from './check.ts';
import type {
  FindingSeverity,
  NameContext,
  NamingConvention,
  NamingFinding,
  TopicOrigin,
} from './convention.ts';
import { isIgnored } from './ignored.ts';
import { NameIndex } from './nameIndex.ts';
import { isTestPath } from './topicMap.ts';
import { type TopicUsage, usageFindings } from './usage.ts';

/** A name in use, and where. */
export interface UsedName extends TopicUsage {
  readonly name: string;
  /** The file, relative to the folder, with `/`. */
  readonly path: string;
  /** It stands in documentation. */
  readonly mention: boolean;
}

/** What holds in a folder. */
export interface LintConfig {
  /** The convention for a file of the folder; the same object for files of the same convention. */
  readonly conventionFor: (path: string) => NamingConvention;
  readonly baseline: ReadonlySet<string>;
  readonly service: string | undefined;
  readonly originOf?: ((name: string) => TopicOrigin) | undefined;
  /** A team config says what holds, so departures from it are warnings. */
  readonly hasTeamConfig: boolean;
}

export interface NameEvaluation {
  readonly verdict: NameVerdict;
  /** The gravest first; empty for a name of which there is nothing to say. */
  readonly findings: readonly NamingFinding[];
}

/** How loud a finding is; an index says how grave. */
const severities: readonly FindingSeverity[] = ['hint', 'information', 'warning', 'error'];

export class NameLinter {
  readonly #config: LintConfig;
  readonly #index = new NameIndex();
  /** The convention is in use: agreed on, or followed by some name. */
  #isAdopted: boolean;
  /** What names are by themselves, by convention: of those that were met before one conformed. */
  readonly #standaloneResults = new Map<NamingConvention, Map<string, NameEvaluation>>();
  /** What has been said before, by convention. */
  readonly #cache = new Map<NamingConvention, Map<string, NameEvaluation>>();

  constructor(config: LintConfig) {
    this.#config = config;
    this.#isAdopted = config.hasTeamConfig;
  }

  /** Takes note of a name that is in use. All names are to be known before one of them is judged. */
  add({ name, path, mention }: UsedName): void {
    this.#index.add(name);
    // A document that explains the convention does not adopt it.
    if (this.#isAdopted || mention) return;
    const convention = this.#config.conventionFor(path);
    const standalone = this.#standaloneResults.get(convention) ?? new Map<string, NameEvaluation>();
    if (standalone.has(name)) return;
    const evaluation = evaluateName(name, convention, this.#createContext(name));
    this.#standaloneResults.set(convention, standalone.set(name, evaluation));
    this.#isAdopted = evaluation.verdict === 'conforming';
  }

  evaluate(used: UsedName): NameEvaluation {
    const convention = this.#config.conventionFor(used.path);
    const cache = this.#cache.get(convention) ?? new Map<string, NameEvaluation>();
    this.#cache.set(convention, cache);
    const maxSeverity = this.#maxSeverity(used);
    const key = `${maxSeverity} ${used.name}`;
    const evaluation = cache.get(key) ?? this.#evaluate(used.name, convention, maxSeverity);
    cache.set(key, evaluation);
    const usageNotes = this.#usageFindings(used, convention, evaluation);
    return usageNotes.length === 0
      ? evaluation
      : { ...evaluation, findings: [...evaluation.findings, ...usageNotes] };
  }

  /** Of its use. Names that were there before the convention are used as any others. */
  #usageFindings(
    used: UsedName,
    convention: NamingConvention,
    { verdict }: NameEvaluation,
  ): readonly NamingFinding[] {
    const { name, path, mention } = used;
    if (used.oneSided === undefined && used.configured === undefined) return [];
    const isExempt = mention || isTestPath(path) || verdict === 'illegal' || convention.severity === 'off';
    if (isExempt || isIgnored(name, convention, { service: this.#config.service })) return [];
    return usageFindings(used, convention);
  }

  #evaluate(name: string, convention: NamingConvention, maxSeverity: FindingSeverity): NameEvaluation {
    const existing = this.#index.findRelated(name);
    const standalone = existing.length < 2 ? this.#standaloneResults.get(convention)?.get(name) : undefined;
    const { findings, verdict } =
      standalone ?? evaluateName(name, convention, { ...this.#createContext(name), existing });
    if (!this.#config.baseline.has(name)) {
      return { verdict, findings: findings.map((finding) => capSeverity(finding, maxSeverity)) };
    }
    const nonConvention = findings.filter(({ level }) => level !== 'convention');
    return { verdict: nonConvention.length > 0 ? verdict : 'ignored', findings: nonConvention };
  }

  #createContext(name: string): NameContext {
    return { service: this.#config.service, origin: this.#config.originOf?.(name) };
  }

  /**
   * How loud a departure from the convention may be: in documentation, and before anybody follows it, hardly.
   */
  #maxSeverity({ path, mention }: UsedName): FindingSeverity {
    if (mention) return 'hint';
    return this.#isAdopted || path.endsWith('.kafka') ? 'error' : 'information';
  }
}

function capSeverity(finding: NamingFinding, maxSeverity: FindingSeverity): NamingFinding {
  if (finding.level !== 'convention') return finding;
  const severity =
    severities[Math.min(severities.indexOf(finding.severity), severities.indexOf(maxSeverity))];
  return { ...finding, severity: severity ?? maxSeverity };
}
