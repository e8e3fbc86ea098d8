/**
 * Audits all topic names of a cluster. Each name is checked against the naming rules and compared with the
 * other names. The audit runs in small steps, so the caller can stay responsive even with ten thousand names.
 */
import type { NameVerdict } from './check.ts';
import { type LintConfig, type NameEvaluation, NameLinter } from './nameLinter.ts';
import type { NamingPolicy } from './policy.ts';
import { versionStem } from './similarNames.ts';
import { toMetricName } from './validity.ts';

export interface AuditedName extends NameEvaluation {
  readonly name: string;
}

export interface NamingAudit {
  /** Sorted by verdict with the worst first, and then by name. */
  readonly names: readonly AuditedName[];
  readonly counts: Readonly<Record<NameVerdict, number>>;
  /** Groups of names that collide in metrics. */
  readonly collisions: readonly (readonly string[])[];
  /** Groups of names that differ only in their version. */
  readonly versions: readonly (readonly string[])[];
  /** Pairs of names that differ by a typo, or only in separators or case. */
  readonly nearDuplicates: readonly (readonly [string, string])[];
}

const worstFirst: readonly NameVerdict[] = ['illegal', 'collision', 'convention', 'conforming', 'ignored'];
/** Topic names from a cluster have no file location. */
const noFile = { path: '', mention: false };

/**
 * Audits the names and yields after each step. An audit reports violations even if the convention's severity
 * is `off`.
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
  const distinctNames = [...new Set(names)].sort();
  for (const name of distinctNames) {
    linter.add({ name, ...noFile });
    yield;
  }
  const auditedNames: AuditedName[] = [];
  for (const name of distinctNames) {
    auditedNames.push({ name, ...linter.evaluate({ name, ...noFile }) });
    yield;
  }
  const counts: Record<NameVerdict, number> = {
    illegal: 0,
    collision: 0,
    convention: 0,
    conforming: 0,
    ignored: 0,
  };
  for (const { verdict } of auditedNames) counts[verdict] += 1;
  return {
    names: worstFirst.flatMap((verdict) => auditedNames.filter((item) => item.verdict === verdict)),
    counts,
    collisions: groupNames(namesWithFinding(auditedNames, 'collision'), toMetricName),
    versions: groupNames(
      namesWithFinding(auditedNames, 'several-versions'),
      (name) => versionStem(name) ?? name,
    ),
    nearDuplicates: nearDuplicatePairs(auditedNames),
  };
}

function namesWithFinding(auditedNames: readonly AuditedName[], code: string): readonly string[] {
  return auditedNames
    .filter(({ findings }) => findings.some((item) => item.code === code))
    .map(({ name }) => name);
}

/**
 * Groups names by key, and drops groups with only one name. That happens when a topic has two versions and
 * the convention ignores one of them.
 */
function groupNames(
  names: readonly string[],
  toKey: (name: string) => string,
): readonly (readonly string[])[] {
  const groups = Map.groupBy(names, (name) => toKey(name));
  return [...groups.values()].filter(({ length }) => length > 1);
}

/** Returns each pair once, regardless of which of the two names has the finding. */
function nearDuplicatePairs(auditedNames: readonly AuditedName[]): readonly (readonly [string, string])[] {
  const pairsByKey = new Map<string, readonly [string, string]>();
  for (const { name, findings } of auditedNames) {
    for (const { code, existingName: other } of findings) {
      if (code !== 'near-duplicate' || other === undefined) continue;
      const pair = name < other ? ([name, other] as const) : ([other, name] as const);
      pairsByKey.set(pair.join(' '), pair);
    }
  }
  return [...pairsByKey.values()];
}
