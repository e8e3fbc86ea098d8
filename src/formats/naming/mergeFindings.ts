/** Merges the findings of one occurrence of a topic name, so that an editor marks the place only once. */
import type { FindingSeverity, NamingFinding } from './convention.ts';

export interface MergedFinding {
  /** The most important finding, which provides the severity and the code. */
  readonly primary: NamingFinding;
  /** The findings with distinct messages, starting with the primary one. */
  readonly findings: readonly NamingFinding[];
  /** The offsets within the name that cover all findings. `end` is exclusive. */
  readonly start: number;
  readonly end: number;
}

const severityOrder: readonly FindingSeverity[] = ['error', 'warning', 'information', 'hint'];

/** Returns undefined if there are no findings. A finding with an empty span applies to the whole name. */
export function mergeFindings(name: string, findings: readonly NamingFinding[]): MergedFinding | undefined {
  const distinct = [...findings]
    .sort(byImportance)
    .filter(({ message }, index, sorted) => sorted.findIndex((other) => other.message === message) === index);
  const [primary] = distinct;
  if (primary === undefined) return undefined;
  if (findings.some(({ start, end }) => start === end))
    return { primary, findings: distinct, start: 0, end: name.length };
  return {
    primary,
    findings: distinct,
    start: Math.min(...findings.map(({ start }) => start)),
    end: Math.max(...findings.map(({ end }) => end)),
  };
}

/** Within one severity, typos and mismatched topics come first, because their messages never arrive. */
function byImportance(a: NamingFinding, b: NamingFinding): number {
  const difference = severityOrder.indexOf(a.severity) - severityOrder.indexOf(b.severity);
  if (difference !== 0) return difference;
  return Number(losesMessages(b)) - Number(losesMessages(a));
}

function losesMessages({ code, misspelling }: NamingFinding): boolean {
  return code === 'mismatched-topics' || misspelling === 'probable';
}
