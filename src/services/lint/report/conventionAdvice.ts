/** Explains that the default convention was used, and how a team can set its own. */
import { defaultConvention } from '../../../formats/naming/convention.ts';
import { teamConfigPath } from '../../../formats/naming/teamConfig.ts';
import type { LintReport } from './lintReport.ts';

/** Returns no lines if every name has a team configuration. */
export function formatConventionAdvice({ names }: LintReport): readonly string[] {
  const namesWithoutConfig = names.filter(({ hasTeamConfig }) => !hasTeamConfig);
  if (namesWithoutConfig.length === 0) return [];
  const isInUse = namesWithoutConfig.some(({ usesConvention }) => usesConvention);
  return [
    `Naming convention: ${defaultConvention.template} (default)`,
    ...(isInUse ? [] : ['Too few names follow it, so it causes no warnings in source files.']),
    'To accept the existing names and check only new ones, run',
    '"eddy lint --write-baseline", or "Eddy Kafka: Adopt Naming Convention…" in VS Code.',
    'To use the convention that your names follow, add --suggest-convention.',
    `To set your own convention, first create ${teamConfigPath}, for example:`,
    '{ "template": "{domain}.{entity}.{event}" }',
  ];
}

/** Returns the advice for standard error, or undefined if no name violates the default convention. */
export function formatPipedAdvice(report: LintReport): string | undefined {
  const isNeeded = report.names.some(
    ({ hasTeamConfig, verdict }) => !hasTeamConfig && verdict === 'convention',
  );
  return isNeeded ? `${formatConventionAdvice(report).join('\n')}\n` : undefined;
}

/**
 * Returns a note if violations were reported only as information, with the way to enforce the convention.
 * @param hasAdvice true if the output contains the advice above, which already names the team configuration
 */
export function describeUnenforcedConvention({ names }: LintReport, hasAdvice: boolean): string | undefined {
  const unenforced = names.filter(({ usesConvention, location }) => !usesConvention && !location.mention);
  if (!unenforced.some(({ verdict }) => verdict === 'convention')) return undefined;
  const reason = 'the naming convention is not enforced in source files, because too few names follow it';
  if (unenforced.some(({ verdict }) => verdict === 'conforming'))
    return `${reason}. To enforce it, pass --fail-on warning`;
  return hasAdvice ? undefined : `${reason}. To enforce it, create ${teamConfigPath}`;
}
