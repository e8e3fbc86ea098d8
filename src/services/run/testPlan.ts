/**
 * Plans a Test Explorer request. It decides which `.kafka` files run, up to which line each file runs, and
 * which tests get a result.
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
  /**
   * The line of the last requested expectation. The file runs from the top to this line, because an
   * expectation depends on everything above it.
   */
  readonly lastLine: number;
  /**
   * The test items that receive a result. The item of the file itself is only included if the file has no
   * expectations, because VS Code would count it as an additional test.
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
