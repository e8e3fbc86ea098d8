/**
 * Checks whether a reader's JSON Schema is compatible with a writer's. The verdict is that of Confluent's
 * registry with its default policy, also where Confluent is stricter or more lenient than validation.
 *
 * Schemas can be recursive, so the check works on a graph of pairs instead of a tree. Every pair starts as
 * compatible. When a pair turns out to be incompatible, the pairs that relied on it are compared again.
 */
import type { Incompatibility, TextRange } from '../../schema.ts';
import { StepBudget } from '../budget.ts';
import type { ParsedJsonSchema } from '../parseSchema.ts';
import { PatternMatcher } from '../patterns.ts';
import type { Finding, RuleContext, Violation } from './rule.ts';
import { type Shape, ShapeClassifier } from './shape.ts';
import { compareShapes } from './shapeRules.ts';

const maxIncompatibilities = 100;
const maxPathLength = 100;

export function findJsonIncompatibilities(
  reader: ParsedJsonSchema,
  writer: ParsedJsonSchema,
): readonly Incompatibility[] {
  const graph = new PairGraph();
  const rootShape = ({ dialect, root }: ParsedJsonSchema) =>
    new ShapeClassifier(dialect, graph.budget).shapeOf(root);
  const root = graph.pairOf(rootShape(reader), rootShape(writer));
  graph.solve();
  return explain(graph, root);
}

interface ShapePair {
  readonly reader: Shape;
  readonly writer: Shape;
  /** The violations, and the requirements that are not met. Once it has an entry, it never becomes empty. */
  problems: readonly Finding[];
  /** The pairs whose last comparison assumed that this pair is compatible. */
  readonly dependents: Set<ShapePair>;
}

class PairGraph {
  readonly budget = new StepBudget();
  readonly #patterns = new PatternMatcher(this.budget);
  readonly #pairs = new Map<Shape, Map<Shape, ShapePair>>();
  readonly #pending = new Set<ShapePair>();

  pairOf({ resolved: reader }: Shape, { resolved: writer }: Shape): ShapePair {
    const byWriter = this.#pairs.get(reader) ?? new Map<Shape, ShapePair>();
    let pair = byWriter.get(writer);
    if (pair === undefined) {
      pair = { reader, writer, problems: [], dependents: new Set() };
      this.#pairs.set(reader, byWriter.set(writer, pair));
      this.#pending.add(pair);
    }
    return pair;
  }

  solve(): void {
    // The loop also visits the pairs that are added while it runs.
    for (const pair of this.#pending) {
      this.#pending.delete(pair);
      this.#compare(pair);
      if (pair.problems.length === 0) continue;
      for (const dependent of pair.dependents) this.#pending.add(dependent);
      pair.dependents.clear();
    }
  }

  #compare(pair: ShapePair): void {
    // The rules search the members of both subschemas for each keyword.
    this.budget.spend(4 + (countMembers(pair.reader) + countMembers(pair.writer)) / 4);
    const context: RuleContext = {
      budget: this.budget,
      patterns: this.#patterns,
      countProblems: (reader, writer) => {
        this.budget.spend(1);
        const { problems, dependents } = this.pairOf(reader, writer);
        if (problems.length === 0) dependents.add(pair);
        return problems.length;
      },
    };
    pair.problems = compareShapes(pair.reader, pair.writer, context).filter(
      (finding) => 'message' in finding || context.countProblems(finding.reader, finding.writer) > 0,
    );
  }
}

function countMembers({ schema: { node } }: Shape): number {
  return node.type === 'object' ? node.members.length : 0;
}

interface SchemaLocation {
  /** The last steps only, because a chain of `$ref`s can make a path very long. */
  readonly path: readonly string[];
  readonly range: TextRange | undefined;
}

/** Lists the violations below a pair. A shared schema is reported once, at its shortest path. */
function explain(graph: PairGraph, root: ShapePair): readonly Incompatibility[] {
  const locations = new Map<ShapePair, SchemaLocation>([
    [root, { path: [], range: root.reader.schema.range }],
  ]);
  const byMessage = new Map<string, Incompatibility>();
  for (const [{ problems }, parent] of locations) {
    for (const finding of problems) {
      const path =
        finding.step === undefined ? parent.path : [...parent.path.slice(1 - maxPathLength), finding.step];
      if ('message' in finding) {
        const incompatibility = locate(finding, {
          path,
          range: finding.marked?.schema.range ?? parent.range,
        });
        if (byMessage.size < maxIncompatibilities) byMessage.set(incompatibility.message, incompatibility);
        continue;
      }
      const pair = graph.pairOf(finding.reader, finding.writer);
      const range = pair.reader.schema.range ?? finding.reader.schema.range ?? parent.range;
      if (!locations.has(pair)) locations.set(pair, { path, range });
    }
  }
  if (byMessage.size > 0 || root.problems.length === 0) return [...byMessage.values()];
  // In a recursive schema, the closest branches can lead back to each other without a violation.
  const message =
    'A recursive branch of the writer has no compatible branch in the reader. Add it to the reader.';
  return [locate({ type: 'BRANCH_REMOVED', message }, { path: [], range: root.reader.schema.range })];
}

function locate({ type, message }: Violation, { path, range }: SchemaLocation): Incompatibility {
  return {
    type,
    location: `#/${path.join('/')}`,
    message: path.length === 0 ? message : `Property "${path.join('.')}": ${message}`,
    ...(range && { range }),
  };
}
