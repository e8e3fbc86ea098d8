/** A name as reports show it: where it stands, and what is said of it. */
import type { Judgement } from '../../naming/judge.ts';
import type { TopicPlace } from '../../naming/topicMap.ts';
import type { LocatedName } from '../placedName.ts';
import type { SkippedFile } from '../walk.ts';

export interface CheckedName extends Judgement {
  /** As the caller wrote the path, with `/`. */
  readonly file: string;
  readonly location: LocatedName;
  /** A team's config says which convention holds for it, not the default. */
  readonly hasTeamConfig: boolean;
  /** What makes a topic of it in another file. */
  readonly through?: { readonly name: string; readonly file: string } | undefined;
}

/** What a file has to do with a topic, and for which service. */
export interface ReportedUse extends TopicPlace {
  readonly file: string;
  readonly service: string;
}

export interface LintReport {
  readonly names: readonly CheckedName[];
  readonly topics: readonly ReportedUse[];
  /** How many files could have held a name. */
  readonly fileCount: number;
  readonly skipped: readonly SkippedFile[];
  /** What was asked for by its path, and could not be read: the report is silent where it should not be. */
  readonly unreadableTargets: readonly SkippedFile[];
}

/** True for names that depart from something, unless the team wants to hear nothing of it. */
export function isViolation({ verdict, findings }: CheckedName): boolean {
  const breaksRule = verdict === 'illegal' || verdict === 'collision' || verdict === 'convention';
  return breaksRule && findings.length > 0;
}
