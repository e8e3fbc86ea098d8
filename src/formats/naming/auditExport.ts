/** Exports an audit as CSV or JSON. The export contains every name and is always in English. */
import type { Completeness } from '../../base/kafka/completeness.ts';
import { toCsvCell } from '../messages/csv/csvRow.ts';
import type { AuditedName, NamingAudit } from './audit.ts';
import type { NamingConvention } from './convention.ts';

export type AuditFormat = 'csv' | 'json';

export interface AuditSource {
  readonly cluster: string;
  /** The time of the audit, in ISO 8601 format. */
  readonly at: string;
  readonly convention: NamingConvention;
  /** Unless it is `complete`, the cluster may have topics that were not audited. */
  readonly completeness: Completeness;
}

export function exportAudit(audit: NamingAudit, source: AuditSource, format: AuditFormat): string {
  switch (format) {
    case 'csv':
      return auditCsv(audit);
    case 'json':
      return auditJson(audit, source);
  }
}

/** Writes one row per finding, and one row for each name without findings. */
function auditCsv({ names }: NamingAudit): string {
  const lines = names.flatMap(({ name, verdict, findings }) => {
    if (findings.length === 0) return [[toCsvCell(name), verdict, '', '', '', '', ''].join(',')];
    return findings.map(({ code, severity, segment, message, suggestion }) =>
      [
        toCsvCell(name),
        verdict,
        code,
        severity,
        optionalCell(segment),
        toCsvCell(message),
        optionalCell(suggestion),
      ].join(','),
    );
  });
  return ['name,verdict,code,severity,segment,message,suggestion', ...lines]
    .map((line) => `${line}\r\n`)
    .join('');
}

function auditJson(
  { counts, names, collisions, versions, nearDuplicates }: NamingAudit,
  source: AuditSource,
): string {
  const report = { ...source, counts, collisions, versions, nearDuplicates, names: names.map(jsonName) };
  return `${JSON.stringify(report, undefined, 2)}\n`;
}

function jsonName({ name, verdict, findings }: AuditedName): unknown {
  return {
    name,
    verdict,
    findings: findings.map(({ code, severity, segment, message, suggestion, existingName }) => ({
      code,
      severity,
      segment,
      message,
      suggestion,
      existingName,
    })),
  };
}

function optionalCell(text: string | undefined): string {
  return text === undefined ? '' : toCsvCell(text);
}
