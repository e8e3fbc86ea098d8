/**
 * Decides which `.kafka` files a Test Explorer request runs, up to which line, and which tests it reports.
 */

/** The part of `vscode.TestItem` that matters here: a file, or an expectation in it. */
export interface TestNode<Item> {
  readonly parent: Item | undefined;
  readonly children: Iterable<readonly [id: string, item: Item]>;
  readonly range: { readonly start: { readonly line: number } } | undefined;
}

/** The part of `vscode.TestRunRequest` that matters here. */
export interface TestRequest<Item> {
  /** Undefined means all files. */
  readonly include: readonly Item[] | undefined;
  readonly exclude: readonly Item[] | undefined;
}

export interface FilePlan<Item> {
  /** An expectation depends on everything above it, so the file runs down to the last requested one. */
  readonly lastLine: number;
  /**
   * The items that receive a result. VS Code counts each of them, so the file itself is only included if it
   * has no expectations.
   */
  readonly tests: readonly Item[];
}

export function filesToRun<Item extends TestNode<Item>>(
  request: TestRequest<Item>,
  allFiles: readonly Item[],
): readonly Item[] {
  const requested = (request.include ?? allFiles).filter((item) => !isExcluded(item, request));
  const files = new Set(requested.map((item) => item.parent ?? item));
  return [...files].filter((file) => planFile(file, request).tests.length > 0);
}

export function planFile<Item extends TestNode<Item>>(
  file: Item,
  request: TestRequest<Item>,
): FilePlan<Item> {
  const lastLine = lastRequestedLine(file, request);
  const children = [...file.children].map(([, child]) => child);
  const tests = (children.length === 0 ? [file] : children).filter(
    (test) => (test.range?.start.line ?? 0) <= lastLine && !isExcluded(test, request),
  );
  return { lastLine, tests };
}

function lastRequestedLine<Item extends TestNode<Item>>(file: Item, request: TestRequest<Item>): number {
  const { include } = request;
  if (include === undefined || include.includes(file)) return Number.POSITIVE_INFINITY;
  const lines = include
    .filter((item) => item.parent === file && !isExcluded(item, request))
    .flatMap(({ range }) => range?.start.line ?? []);
  return lines.length === 0 ? Number.POSITIVE_INFINITY : Math.max(...lines);
}

function isExcluded<Item extends TestNode<Item>>(item: Item, { exclude = [] }: TestRequest<Item>): boolean {
  return exclude.some((excluded) => excluded === item || excluded === item.parent);
}
