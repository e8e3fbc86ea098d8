/**
 * Formats run results as JUnit XML. Each file is a suite. Each expectation, and each error that ended a run,
 * is a test case.
 */
import { type ActionResult, countTests, isTestResult, resultLines, resultText } from './outcome.ts';

export interface FileResults {
  readonly path: string;
  readonly results: readonly ActionResult[];
}

const elementByState = { failed: 'failure', errored: 'error', skipped: 'skipped' } as const;

export function formatJunitXml(files: readonly FileResults[]): string {
  const allResults = files.flatMap(({ results }) => results);
  return [
    '<?xml version="1.0" encoding="UTF-8"?>',
    `<testsuites ${attributes({ name: 'eddy', ...totals(allResults) })}>`,
    ...files.flatMap(({ path, results }) => [
      `  <testsuite ${attributes({ name: path, ...totals(results), skipped: countTests(results, 'skipped') })}>`,
      ...results.filter(isTestResult).map((result) => testCase(path, result)),
      `    <system-out>${escapeXml(results.flatMap(resultLines).join('\n'))}</system-out>`,
      '  </testsuite>',
    ]),
    '</testsuites>\n',
  ].join('\n');
}

function testCase(path: string, result: ActionResult): string {
  const { state, title, line, ms, text, warnings = [] } = result;
  const openingTag = `    <testcase ${attributes({ name: title, classname: path, file: path, line: line + 1, time: formatSeconds(ms) })}`;
  if (state === 'passed') {
    if (warnings.length === 0) return `${openingTag}/>`;
    return `${openingTag}>\n      <system-out>${escapeXml(warnings.join('\n'))}</system-out>\n    </testcase>`;
  }
  const element = elementByState[state];
  const message = attributes({ message: text.split('\n')[0] ?? '' });
  return `${openingTag}>\n      <${element} ${message}>${escapeXml(resultText(result))}</${element}>\n    </testcase>`;
}

type Attributes = Readonly<Record<string, string | number>>;

function totals(results: readonly ActionResult[]): Attributes {
  return {
    tests: results.filter(isTestResult).length,
    failures: countTests(results, 'failed'),
    errors: countTests(results, 'errored'),
    time: formatSeconds(results.reduce((sum, { ms }) => sum + ms, 0)),
  };
}

function formatSeconds(ms: number): string {
  return (ms / 1000).toFixed(3);
}

function attributes(values: Attributes): string {
  return Object.entries(values)
    .map(([name, value]) => `${name}="${escapeXml(String(value))}"`)
    .join(' ');
}

const entities: Readonly<Record<string, string>> = { '&': '&amp;', '<': '&lt;', '>': '&gt;', '"': '&quot;' };

/** Escapes text for XML. Most control characters are replaced, because XML 1.0 cannot represent them. */
function escapeXml(text: string): string {
  return text.replace(
    /[&<>"]|[^\t\n\r -\ud7ff\ue000-\ufffd\u{10000}-\u{10ffff}]/gu,
    (character) => entities[character] ?? '\ufffd',
  );
}
