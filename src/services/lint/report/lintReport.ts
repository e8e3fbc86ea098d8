/** The data that all report formats share: each topic name with its location and findings. */

import type { LocatedName } from '../../../analysis/workspace/analysis/locatedName.ts';
import type { SkippedFile } from '../../../analysis/workspace/files/walk.ts';
import type { TopicLocation } from '../../../analysis/workspace/model/topicMap.ts';
import type { WorkspaceModel } from '../../../analysis/workspace/model/workspaceModel.ts';
import type { NameEvaluation } from '../../../formats/naming/nameLinter.ts';

export interface CheckedName extends NameEvaluation {
  /** The path for the report, with forward slashes. It starts with the user's command-line argument. */
  readonly file: string;
  readonly location: LocatedName;
  /** True if the convention for this name comes from a team configuration and not from the default. */
  readonly hasTeamConfig: boolean;
  /** False if there is no team configuration, and too few names follow the default convention. */
  readonly usesConvention: boolean;
  /** The reference in another file that uses this name as a topic. */
  readonly through?: { readonly name: string; readonly file: string } | undefined;
}

/** A use of a topic, with its file and service. */
export interface ReportedUse extends TopicLocation {
  readonly file: string;
  readonly service: string;
}

export interface LintReport {
  readonly names: readonly CheckedName[];
  readonly topics: readonly ReportedUse[];
  readonly declaredTopics?: WorkspaceModel['declaredTopics'];
  /** The number of files of a supported type. */
  readonly fileCount: number;
  readonly skipped: readonly SkippedFile[];
  /** The paths from the command line that could not be read. The report is incomplete if there are any. */
  readonly unreadableTargets: readonly SkippedFile[];
}

/** Returns true if the name breaks a rule and the team has not turned that rule off. */
export function isViolation({ verdict, findings }: CheckedName): boolean {
  const breaksRule = verdict === 'illegal' || verdict === 'collision' || verdict === 'convention';
  return breaksRule && findings.length > 0;
}
