/**
 * All names of a cluster judged at once: each by the same `check` as everywhere, with all the others beside
 * it, and what they are to one another. It works name by name, so that whoever waits for ten thousand can do
 * something else between.
 */
import type { NameVerdict } from './check.ts';
import { type LintConfig, type NameEvaluation, NameLinter } from './judge.ts';
import { toMetricName } from './legality.ts';
import { versionStem } from './neighbours.ts';
import type { NamingPolicy } from './policy.ts';

export interface AuditedName extends NameEvaluation {
  readonly name: string;
}

export interface NamingAudit {
  /** The worst first, then by name. */
  readonly names: readonly AuditedName[];
  readonly counts: Readonly<Record<NameVerdict, number>>;
  /** Names that are one in metrics. */
  readonly collisions: readonly (readonly string[])[];
  /** Versions of one name. */
  readonly versions: readonly (readonly string[])[];
  /** Names one letter apart. */
  readonly nearDuplicates: readonly (readonly [string, string])[];
}

const worstFirst: readonly NameVerdict[] = ['illegal', 'collision', 'convention', 'conforming', 'ignored'];
/** The names of a cluster stand in no file. */
const noFile = { path: '', mention: false };

/**
 * Yields after each step of the work. Who asks for an audit wants to hear of departures, also where nobody
 * else does.
 */
export function* auditNames(
  names: readonly string[],
  rules: NamingPolicy & Pick<LintConfig, 'originOf'>,
): Generator<void, NamingAudit, void> {
  const { service, originOf, baseline = new Set() } = rules;
  const isOff = rules.convention.severity === 'off';
  const convention = isOff ? { ...rules.convention, severity: 'warning' as const } : rules.convention;
  const linter = new NameLinter({
    conventionFor: () => convention,
    baseline,
    service,
    originOf,
    hasTeamConfig: true,
  });
  const distinct = [...new Set(names)].sort();
  for (const name of distinct) {
    linter.add({ name, ...noFile });
    yield;
  }
  const audited: AuditedName[] = [];
  for (const name of distinct) {
    audited.push({ name, ...linter.evaluate({ name, ...noFile }) });
    yield;
  }
  const counts: Record<NameVerdict, number> = {
    illegal: 0,
    collision: 0,
    convention: 0,
    conforming: 0,
    ignored: 0,
  };
  for (const { verdict } of audited) counts[verdict] += 1;
  return {
    names: worstFirst.flatMap((verdict) => audited.filter((item) => item.verdict === verdict)),
    counts,
    collisions: groupNames(namesWithFinding(audited, 'collision'), toMetricName),
    versions: groupNames(namesWithFinding(audited, 'several-versions'), (name) => versionStem(name) ?? name),
    nearDuplicates: nearDuplicatePairs(audited),
  };
}

function namesWithFinding(audited: readonly AuditedName[], code: string): readonly string[] {
  return audited
    .filter(({ findings }) => findings.some((item) => item.code === code))
    .map(({ name }) => name);
}

/**
 * A name may have no companion left: one that the convention says nothing about is not told of as a version.
 */
function groupNames(
  names: readonly string[],
  toKey: (name: string) => string,
): readonly (readonly string[])[] {
  const groups = new Map<string, string[]>();
  for (const name of names) {
    const key = toKey(name);
    const group = groups.get(key);
    if (group === undefined) groups.set(key, [name]);
    else group.push(name);
  }
  return [...groups.values()].filter(({ length }) => length > 1);
}

/** Each pair once, whichever of the two names the other. */
function nearDuplicatePairs(audited: readonly AuditedName[]): readonly (readonly [string, string])[] {
  const pairsByKey = new Map<string, readonly [string, string]>();
  for (const { name, findings } of audited) {
    for (const { code, suggestion } of findings) {
      if (code !== 'near-duplicate' || suggestion === undefined) continue;
      const pair = name < suggestion ? ([name, suggestion] as const) : ([suggestion, name] as const);
      pairsByKey.set(pair.join(' '), pair);
    }
  }
  return [...pairsByKey.values()];
}
