/** The topics that the project's code creates. */
import type { Fact, SourceLine } from './fact.ts';

/** One declaration in one service. An absent count is the broker's default. Tests declare no topics. */
export interface DeclaredTopic extends SourceLine {
  /** Empty if the name is known only at run time. */
  readonly name: string;
  /** If the name is empty, the topics of the service. The declaration may create any of them. */
  readonly possibleNames?: readonly string[];
  readonly serviceFolder: string;
  /** True if a filter, a profile or a setting may keep the application from creating the topic. */
  readonly isConditional?: true | undefined;
  readonly partitions?: Fact<number> | undefined;
  readonly replicas?: Fact<number> | undefined;
  /** Unknown if any key or value is. */
  readonly configs?: Fact<Readonly<Record<string, string>>> | undefined;
}
