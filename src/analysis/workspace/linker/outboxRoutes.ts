/** Applies the routes of Debezium's outbox router to the value of an outbox row. */
import { isTestPath } from '../../../base/files/projectPaths.ts';
import { type ConnectorRule, routedValue } from '../../../formats/naming/derivedNames.ts';

const defaultRoute = `outbox.event.${routedValue}`;

export class OutboxRoutes {
  /** The distinct configured routes. `routedValue` is the placeholder for the value from the row. */
  readonly #routes: ReadonlySet<string>;

  constructor(rules: readonly ConnectorRule[]) {
    const all = rules.filter(({ setting }) => setting === 'route.topic.replacement');
    const production = all.filter(({ path }) => !isTestPath(path));
    const selected = production.length > 0 ? production : all;
    this.#routes = new Set(selected.map(({ pattern }) => pattern.replaceAll('\\.', '.')));
  }

  /** Returns the names among `topics` that the row goes to. An empty name is an unknown topic. */
  resolve(value: string, topics: ReadonlySet<string>): readonly string[] {
    const routed = [defaultRoute, ...this.#routes]
      .map((route) => route.replace(routedValue, value))
      .filter((name) => topics.has(name));
    // The code does not show which connector reads this outbox.
    const isAmbiguous = this.#routes.size > 1 && routed.length > 0;
    if (isAmbiguous) return [''];
    return topics.has(value) ? [value, ...routed] : routed;
  }
}
