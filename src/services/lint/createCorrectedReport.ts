/**
 * A correction may remove a finding, but must not fail a build. Otherwise, a denied name could enable
 * the default convention for all other names, and a denied listener would leave its topic "never read".
 */
import { capSeverity } from '../../formats/naming/nameLinter.ts';
import type { LintTarget } from './baselines.ts';
import type { CheckedName, LintReport } from './report/lintReport.ts';

/** Retains only the findings that also exist without the corrections, and raises no severity. */
export function createCorrectedReport(
  targets: readonly LintTarget[],
  createReport: (targets: readonly LintTarget[]) => LintReport,
): LintReport {
  const report = createReport(targets);
  if (targets.every(({ result }) => result.uncorrected === undefined)) return report;
  const { names } = createReport(
    targets.map((target) => ({ ...target, result: { ...target.result, ...target.result.uncorrected } })),
  );
  const originals = new Map(names.map((name) => [toKey(name), name]));
  return {
    ...report,
    names: report.names.map((name) => limitFindings(name, originals.get(toKey(name)) ?? name)),
  };
}

function limitFindings(name: CheckedName, original: CheckedName): CheckedName {
  const findings = name.findings.flatMap((finding) => {
    const limit = original.findings.find(({ code }) => code === finding.code);
    if (limit === undefined) return [];
    return capSeverity(finding, limit.severity);
  });
  return { ...name, findings, usesConvention: name.usesConvention && original.usesConvention };
}

function toKey({ file, location }: CheckedName): string {
  return `${file}:${location.line}:${location.start} ${location.name}`;
}
